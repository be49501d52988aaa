namespace Broadsheet.Contracts;

/// <summary>
/// An article in search results. Fields that end in <c>Html</c> hold escaped text with <c>&lt;mark&gt;</c> around
/// matches, and no other markup.
/// </summary>
public sealed record ArticleHit
{
    /// <summary>Names the article in <c>/api/articles/{id}</c> and <c>/api/search/related/{id}</c>.</summary>
    public required string Id { get; init; }

    /// <summary>
    /// The path of its page, percent-encoded. If the extract is from a post of a live blog, it leads to that post.
    /// </summary>
    public required string Path { get; init; }

    /// <summary>The headline as plain text.</summary>
    public required string Headline { get; init; }

    /// <summary>The headline as escaped HTML, with <c>&lt;mark&gt;</c> around matches.</summary>
    public required string HeadlineHtml { get; init; }

    /// <summary>An extract of one or two sentences as escaped HTML, with <c>&lt;mark&gt;</c> around matches.</summary>
    public required string ExtractHtml { get; init; }

    /// <summary>The names of its section and subsections, outermost first.</summary>
    public required IReadOnlyList<string> Section { get; init; }

    /// <summary>The language as a BCP 47 tag.</summary>
    public required string Language { get; init; }

    /// <summary>Time of first publication.</summary>
    public required DateTimeOffset FirstPublished { get; init; }

    /// <summary>Time of the last change.</summary>
    public required DateTimeOffset Updated { get; init; }

    /// <summary>The name of its source.</summary>
    public required string Source { get; init; }

    /// <summary>Name of the sponsor who paid for the article; absent for editorial content.</summary>
    public string? SponsoredBy { get; init; }

    /// <summary>True if a note retracts the article; otherwise absent.</summary>
    public bool? IsRetracted { get; init; }
}
