namespace Broadsheet.Webhooks;

/// <summary>The <c>data</c> of a webhook's message about an article.</summary>
internal sealed record WebhookArticle
{
    /// <summary>Names the article in <c>/api/articles/{id}</c>.</summary>
    public required string Id { get; init; }

    /// <summary>The version that caused this message, from 1. The versions of one article arrive in order.</summary>
    public required int Version { get; init; }

    /// <summary>The headline of this version, as plain text.</summary>
    public required string Headline { get; init; }

    /// <summary>Language of the headline, BCP 47.</summary>
    public required string Language { get; init; }

    /// <summary>Section and subsections, outermost first.</summary>
    public required IReadOnlyList<string> Section { get; init; }

    /// <summary>Absolute URL of its page.</summary>
    public required string Address { get; init; }

    /// <summary>URL of the whole article in ninjs. Fetch the text from there.</summary>
    public required string Ninjs { get; init; }

    /// <summary>The time of publication that readers see.</summary>
    public required DateTimeOffset FirstPublished { get; init; }

    /// <summary>Time of the article's last change.</summary>
    public required DateTimeOffset Updated { get; init; }

    /// <summary>Note for readers on this version: a correction, or a kill's public note, never its reason.</summary>
    public string? Note { get; init; }

    /// <summary>True if a note retracts the article; otherwise absent.</summary>
    public bool? IsRetracted { get; init; }
}
