using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>A static page, as the API gives it. Lists leave out its body and pictures.</summary>
public sealed record StaticPageReport : IRedactable
{
    /// <summary>Names it in the API: its path with dots, <c>about.team</c>.</summary>
    public required string Id { get; init; }

    /// <summary>Its decoded path without the first slash: <c>about/team</c>.</summary>
    public required string Path { get; init; }

    /// <summary>Its percent-encoded path on the site.</summary>
    public required string Url { get; init; }

    /// <summary>The page's heading as plain text. The footer links to it by these words.</summary>
    public required string Title { get; init; }

    /// <summary>One or two sentences under the title.</summary>
    public string? Standfirst { get; init; }

    /// <summary>The text as cleaned HTML.</summary>
    public string? Body { get; init; }

    /// <summary>Language of the text as a BCP 47 tag.</summary>
    public required string Language { get; init; }

    /// <summary>Its pictures. The first that is not in the body leads.</summary>
    public IReadOnlyList<Picture>? Pictures { get; init; }

    /// <summary>Whether it is unpublished.</summary>
    public bool IsDraft { get; init; }

    /// <summary>Whether the footer leaves it out.</summary>
    public bool IsHidden { get; init; }

    /// <summary>Its place in the footer; lower numbers come first.</summary>
    public int Order { get; init; }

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

    /// <summary>Whether it is a Markdown file, which the API cannot change.</summary>
    public bool IsFile { get; init; }

    /// <summary>The number in its <c>ETag</c>, for <c>If-Match</c>; 0 for a file.</summary>
    public int Version { get; init; }

    /// <summary>Time of the last change; absent for a file.</summary>
    public DateTimeOffset? Updated { get; init; }

    /// <summary>After a change: content that was left out, and side effects, one sentence each.</summary>
    public IReadOnlyList<string>? Changes { get; init; }

    object IRedactable.Redact() =>
        IsDraft
            ? new StaticPageReport
            {
                Id = Id,
                Path = Path,
                Url = Url,
                Title = "",
                Language = "und",
                IsDraft = true,
                IsHidden = IsHidden,
                Order = Order,
                Version = Version,
                Changes = Changes,
            }
            : this;
}
