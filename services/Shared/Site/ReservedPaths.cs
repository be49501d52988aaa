namespace Broadsheet.Site;

/// <summary>The first segments of URLs that the site uses itself, and what else may have them.</summary>
public static class ReservedPaths
{
    /// <summary>All articles by time.</summary>
    public const string Latest = "latest";

    /// <summary>All notes for readers.</summary>
    public const string Corrections = "corrections";

    /// <summary>The most read articles.</summary>
    public const string MostRead = "most-read";

    /// <summary>The articles that a reader has saved.</summary>
    public const string Saved = "saved";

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
        Routes.Contains(slug) || slug is Corrections or Saved or "assets" or "events" or "pictures" or "sitemaps"
            ? slug + "-section"
            : slug;
}
