using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>A static page as a client sends it. A change keeps the fields that are left out.</summary>
public sealed record PageRequest
{
    /// <summary>Its path, like <c>about/team</c>; made of the title if left out. A new one renames the page.</summary>
    public string? Path { get; init; }

    /// <summary>Its heading.</summary>
    public string? Title { get; init; }

    /// <summary>One or two sentences under the title.</summary>
    public string? Standfirst { get; init; }

    /// <summary>The text as HTML, which is cleaned like that of an article.</summary>
    public string? Body { get; init; }

    /// <summary>Language as a BCP 47 tag; that of the path's edition if left out.</summary>
    public string? Language { get; init; }

    /// <summary>Pictures as in an article. The first that is not in the body leads.</summary>
    public IReadOnlyList<Picture>? Pictures { get; init; }

    /// <summary>Whether it is unpublished. A new page is published if this is left out.</summary>
    public bool? IsDraft { get; init; }

    /// <summary>Whether the footer leaves it out.</summary>
    public bool? IsHidden { get; init; }

    /// <summary>Its place in the footer; lower numbers come first. A new page is the last.</summary>
    public int? Order { get; init; }

    /// <summary>The title for search engines and link previews, if it is not the heading.</summary>
    public string? MetaTitle { get; init; }

    /// <summary>The description for search engines and link previews, if it is not the standfirst.</summary>
    public string? MetaDescription { get; init; }

    /// <summary>The URL that search engines should prefer to its own.</summary>
    public string? CanonicalUrl { get; init; }

    /// <summary>The key of one of the theme's templates. An unknown one gives the default.</summary>
    public string? Template { get; init; }

    /// <summary>Whether search engines should leave it out.</summary>
    public bool? NoIndex { get; init; }

    /// <summary>Old URLs. Those without a redirect get one to the page, as soon as it is published.</summary>
    public IReadOnlyList<string>? FormerUrls { get; init; }
}
