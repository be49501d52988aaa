using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Site.Urls;

/// <summary>The first segments of URLs that the site uses itself, and what else may have them.</summary>
public static partial class ReservedPaths
{
    /// <summary>All articles by time.</summary>
    public const string Latest = "latest";

    /// <summary>All notes for readers.</summary>
    public const string Corrections = "corrections";

    /// <summary>The most read articles.</summary>
    public const string MostRead = "most-read";

    /// <summary>The articles that a reader has saved.</summary>
    public const string Saved = "saved";

    /// <summary>The pages on which people write and publish.</summary>
    public const string Newsroom = "newsroom";

    private static readonly HashSet<string> Routes =
    [
        "api",
        "articles",
        "authors",
        "health",
        "ops",
        "search",
        "topics",
        "websub",
        Latest,
        MostRead,
    ];

    /// <summary>Whether a static page may have this slug.</summary>
    public static bool IsFreeForPage(string slug) => !Routes.Contains(slug) && slug is not ("live" or "media");

    /// <summary>The URL segment of an outermost section with this slug: <c>news</c>, <c>search-section</c>.</summary>
    public static string GetSectionSegment(string slug) =>
        Routes.Contains(slug)
        || slug is Corrections or Saved or Newsroom or "assets" or "events" or "pictures" or "sitemaps"
            ? slug + "-section"
            : slug;

    /// <summary>
    /// The URL segment of a static page. Earlier releases allowed a page named Newsroom, so it moves instead of being
    /// rejected. It gets the segment of the section with that name, whose introduction it may be.
    /// </summary>
    public static string GetPageSegment(string slug) => slug == Newsroom ? GetSectionSegment(slug) : slug;

    /// <summary>
    /// Whether a decoded path is that of an article, or of its post, in a section that had <c>/newsroom</c> in an
    /// earlier release. Such articles keep their URLs.
    /// </summary>
    public static bool IsArticleBelowNewsroom(string path) => ArticleBelowNewsroom().IsMatch(path);

    [GeneratedRegex(
        "^/newsroom/(?:[^/]+/)*[0-9]{4}/[0-9]{2}/[0-9]{2}/[^/]*-[a-z0-9]{16}",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ArticleBelowNewsroom();
}
