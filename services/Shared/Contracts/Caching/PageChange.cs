namespace Broadsheet.Contracts;

/// <summary>A change of an article, for open pages.</summary>
public sealed record PageChange
{
    /// <summary>Id of the article.</summary>
    public required string ArticleId { get; init; }

    /// <summary>The current version.</summary>
    public required int Version { get; init; }

    /// <summary>Kind of the change.</summary>
    public required PageChangeKind Kind { get; init; }

    /// <summary>Its headline, plain text.</summary>
    public required string Headline { get; init; }

    /// <summary>Address of its page below the site, percent-encoded.</summary>
    public required string Path { get; init; }

    /// <summary>Language of the headline, BCP 47.</summary>
    public required string Language { get; init; }

    /// <summary>
    /// The note for readers that came with this version, in the language of the headline, cut to 200 characters; null
    /// if there is none.
    /// </summary>
    public string? Note { get; init; }

    /// <summary>
    /// The topics under which open pages are notified: the event's tags that concern it, and <c>urgent</c> for urgent
    /// news.
    /// </summary>
    public IReadOnlyList<string> Tags { get; init; } = [];
}
