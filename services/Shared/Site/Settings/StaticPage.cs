using Broadsheet.Contracts;

namespace Broadsheet.Site.Settings;

/// <summary>
/// A static page that editors keep. Its record's key is its decoded path without the first slash: <c>fa/about/team</c>.
/// </summary>
public sealed record StaticPage : ExtensibleRecord
{
    /// <summary>Rendering's list of the pages that Markdown files make. The gateway does not forward it.</summary>
    public const string FilesPath = "/api/inner/page-files";

    /// <summary>Its heading.</summary>
    public required string Title { get; init; }

    /// <summary>One or two sentences under the title.</summary>
    public string? Standfirst { get; init; }

    /// <summary>The text, cleaned like <see cref="Article.Body"/>.</summary>
    public required string Body { get; init; }

    /// <summary>Language of the text as a BCP 47 tag.</summary>
    public required string Language { get; init; }

    /// <summary>A name that it shares with its translations, which an import has brought under other paths.</summary>
    public string? TranslationGroup { get; init; }

    /// <summary>Pictures, as in <see cref="Article.Pictures"/>.</summary>
    public IReadOnlyList<Picture> Pictures { get; init; } = [];

    /// <summary>Number of the media files that its import lacked; null for none, and once its text is edited.</summary>
    public int? MissingMedia { get; init; }

    /// <summary>Whether readers must see nothing of it.</summary>
    public bool IsDraft { get; init; }

    /// <summary>Whether readers have had its URL, which must then redirect after a rename.</summary>
    public bool WasPublished { get; init; }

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

    /// <summary>Old URLs of a draft. They become redirects when it is published, and reveal nothing before.</summary>
    public IReadOnlyList<string>? FormerUrls { get; init; }

    /// <summary>Time of the last change of its text or state.</summary>
    public DateTimeOffset Updated { get; init; }

    /// <summary>The percent-encoded path of the page with a key.</summary>
    public static string GetUrl(string key) => "/" + string.Join('/', key.Split('/').Select(Uri.EscapeDataString));
}
