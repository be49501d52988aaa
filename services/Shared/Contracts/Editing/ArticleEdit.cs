using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>A change by the desk, which Ingestion asks Storage to make over HTTP.</summary>
public sealed record ArticleEdit
{
    /// <summary>The version that was changed. Storage refuses the edit if a newer one exists.</summary>
    public required int Version { get; init; }

    /// <summary>The whole article after the change.</summary>
    [JsonConverter(typeof(SplitArticleConverter))]
    public required Article Article { get; init; }

    /// <summary>Name of the key or person that makes the change.</summary>
    public string? By { get; init; }

    /// <summary>The reason, for the desk.</summary>
    public string? Note { get; init; }

    /// <summary>Time for the change; null for at once.</summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>
    /// The fields that the change sets, even to their present value: an earlier plan may change them first. Null from
    /// an earlier release, for all that differ.
    /// </summary>
    public IReadOnlyList<string>? Fields { get; init; }

    /// <summary>Whether scheduled changes of other paragraphs take this change in, instead of being stopped.</summary>
    public bool MergesPlans { get; init; }

    /// <summary>Id of a plan that the change replaces. If the change is a plan, it gets this id.</summary>
    public string? Replaces { get; init; }

    /// <summary>The sender's name for the change, see <see cref="ArticleState.ChangeIds"/>.</summary>
    public string? ChangeId { get; init; }

    /// <summary>Whether the client sent a whole article, so that fields may be cleared by omission.</summary>
    public bool IsWhole { get; init; }

    /// <summary>True if a whole article says nothing of an embargo, not even that it has none.</summary>
    public bool? OmitsEmbargo { get; init; }

    /// <summary>The sections to which the sender's key is limited, with spaces between them; null for all.</summary>
    public string? Sections { get; init; }
}
