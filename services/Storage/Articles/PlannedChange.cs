using System.Globalization;
using System.Text.Json.Serialization;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>A change of an article that is to be made at a time.</summary>
internal sealed record PlannedChange : ExtensibleRecord
{
    /// <summary>Identifies the plan within the article.</summary>
    public required string Id { get; init; }

    /// <summary>Time of the change.</summary>
    public required DateTimeOffset Time { get; init; }

    /// <summary>The key, person or source that planned it.</summary>
    public string? By { get; init; }

    /// <summary>The reason, for the desk.</summary>
    public string? Note { get; init; }

    /// <summary>The article on which the plan was made.</summary>
    [JsonConverter(typeof(SplitArticleConverter))]
    public required Article From { get; init; }

    /// <summary>The article as planned. Only its <see cref="Fields"/> count.</summary>
    [JsonConverter(typeof(SplitArticleConverter))]
    public required Article To { get; init; }

    /// <summary>The fields that the plan sets. Null if an earlier release made it.</summary>
    public IReadOnlyList<string>? Fields { get; init; }

    /// <summary>The fields that the plan sets, whichever release made it.</summary>
    public IReadOnlyList<string> GetFields() => Fields ?? ArticleMerge.FindChanges(From, To);

    public ListedPlan ToListed()
    {
        var added = To.Notes.Where(note => !From.Notes.Any(note.IsSameAs)).ToList();
        return new(Id, Time, By, Note, GetFields(), To.Headline, Problem) { Notes = added is [] ? null : added };
    }

    /// <summary>
    /// An id for a new plan. Every write has its own revision, so no two plans of an article share one.
    /// </summary>
    public static string CreateId(StoredArticle current, DateTimeOffset now) =>
        string.Create(CultureInfo.InvariantCulture, $"{now.ToUnixTimeMilliseconds():x16}{current.Revision:x16}");

    /// <summary>Whether the desk planned it, and not a source.</summary>
    public bool IsDesk { get; init; }

    /// <summary>Why the change was not made; null while it waits.</summary>
    public string? Problem { get; init; }
}
