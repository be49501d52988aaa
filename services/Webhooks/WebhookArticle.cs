namespace Broadsheet.Webhooks;

/// <summary>An article in a webhook's message.</summary>
internal sealed record WebhookArticle
{
    public required string Id { get; init; }

    public required int Version { get; init; }

    public required string Headline { get; init; }

    /// <summary>Language of the headline, BCP 47.</summary>
    public required string Language { get; init; }

    /// <summary>Section and subsections, outermost first.</summary>
    public required IReadOnlyList<string> Section { get; init; }

    /// <summary>Address of its page.</summary>
    public required string Address { get; init; }

    /// <summary>Address of the whole article in ninjs.</summary>
    public required string Ninjs { get; init; }

    public required DateTimeOffset FirstPublished { get; init; }

    public required DateTimeOffset Updated { get; init; }

    /// <summary>Note for readers on this version: a correction, or the reason of a kill.</summary>
    public string? Note { get; init; }

    /// <summary>True if a note retracts the article; otherwise null.</summary>
    public bool? IsRetracted { get; init; }
}
