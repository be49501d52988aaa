using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>A static page as a client sends it. A change keeps the fields that are left out.</summary>
[SentBack(typeof(StaticPageReport))]
public sealed record PageRequest
{
    /// <summary>
    /// Up to 8 slugs, like <c>about/team</c>; derived from the title if left out. The page's id is this path with dots.
    /// A new path renames the page.
    /// </summary>
    public string? Path { get; init; }

    /// <summary>The heading, as plain text of at most 300 characters.</summary>
    public string? Title { get; init; }

    /// <summary>One or two sentences under the title, as plain text of at most 2,000 characters.</summary>
    public string? Standfirst { get; init; }

    /// <summary>The text as HTML of at most 500,000 characters. It is sanitised like that of an article.</summary>
    public string? Body { get; init; }

    /// <summary>
    /// A BCP 47 tag; by default that of the path's edition. A new page in the language of another edition goes below
    /// it: <c>fa/about</c>.
    /// </summary>
    public string? Language { get; init; }

    /// <summary>
    /// Pictures as in an article, which the site copies. The first that is not in the body is the lead picture.
    /// </summary>
    public IReadOnlyList<Picture>? Pictures { get; init; }

    /// <summary>
    /// Whether it is unpublished: readers get 404, and no footer or sitemap names it. A new page is published if this
    /// is left out.
    /// </summary>
    public bool? IsDraft { get; init; }

    /// <summary>Whether the footer leaves it out. The page is still public.</summary>
    public bool? IsHidden { get; init; }

    /// <summary>
    /// Its place in the footer, which lists up to 50 pages of its edition. Lower numbers come first, and a new page is
    /// the last.
    /// </summary>
    public int? Order { get; init; }

    /// <summary>
    /// The title for search engines and link previews, if it is not the heading. An empty string clears it.
    /// </summary>
    public string? MetaTitle { get; init; }

    /// <summary>
    /// The description for search engines and link previews, if it is not the standfirst. An empty string clears it.
    /// </summary>
    public string? MetaDescription { get; init; }

    /// <summary>The URL that search engines should prefer to its own. An empty string clears it.</summary>
    public string? CanonicalUrl { get; init; }

    /// <summary>The key of one of the theme's templates. An empty or unknown one gives the default.</summary>
    public string? Template { get; init; }

    /// <summary>Whether search engines should leave it out.</summary>
    public bool? NoIndex { get; init; }

    /// <summary>Old URLs. Those without a redirect get one to the page, as soon as it is published.</summary>
    public IReadOnlyList<string>? FormerUrls { get; init; }

    /// <summary>
    /// Ghost's field. A static page cannot be restricted, so any value but <c>public</c> unpublishes it.
    /// </summary>
    public string? Visibility { get; init; }

    /// <summary>The field of schema.org. A static page cannot be restricted, so false unpublishes it.</summary>
    public bool? IsAccessibleForFree { get; init; }
}
