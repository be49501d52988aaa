using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Publication.Pages;

/// <summary>The paths of static pages, which are the keys of their records.</summary>
internal static class PageKeys
{
    private const int MaxSegments = 8;

    /// <summary>The id of a page in the API. No slug contains a dot.</summary>
    public static string ToId(string key) => key.Replace('/', '.');

    public static string FromId(string id) => id.Replace('.', '/');

    /// <summary>The key for a wanted path. A page in the language of another edition goes below that edition.</summary>
    /// <param name="path">The path as it was typed.</param>
    /// <param name="language">The page's language, if it is given.</param>
    /// <param name="site">The site's settings.</param>
    /// <param name="evadesReserved">Whether a path that the site uses gets a suffix instead of being rejected.</param>
    public static Result<string> Create(string path, string? language, SiteOptions site, bool evadesReserved = false)
    {
        var segments =
            path.Length > FormerUrl.MaxLength
                ? []
                : Uri.UnescapeDataString(path)
                    .Split('/', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                    .Select(segment => Slug.Create(segment, ArticleAddress.SlugLength))
                    .ToList();
        if (segments.Count is 0 or > MaxSegments || segments.Contains(""))
            return new Problem($"path: give 1 to {MaxSegments} names with letters or digits, like about/team.")
                .WithCode("page.path", ("count", MaxSegments))
                .At("path");
        if (FindEdition(segments[0], site) is null && language is not null && site.EditionFor(language) is { } own)
            segments.Insert(0, own.Segment);
        var first = FindEdition(segments[0], site) is null || segments.Count == 1 ? 0 : 1;
        if (IsReserved(segments[first]) || FindEdition(segments[first], site) is not null)
        {
            if (!evadesReserved)
                return new Problem($"path: the site itself uses /{segments[first]}. Choose another path.", 409)
                    .WithCode("reservedPath", ("path", segments[first]))
                    .At("path");
            segments[first] += "-page";
        }
        return string.Join('/', segments);
    }

    /// <summary>The language of the edition that a key is in.</summary>
    public static string GetLanguage(string key, SiteOptions site) =>
        FindEdition(key.Split('/')[0], site)?.Language ?? site.Language;

    /// <summary>Whether a client that is limited to sections reaches a page: it must be below one of them.</summary>
    public static bool IsWithin(string? sections, string key, SiteOptions site) =>
        SectionLimit.Includes(
            sections,
            key.Split('/', 2) is [var first, var rest] && FindEdition(first, site) is not null ? rest : key
        );

    private static EditionOptions? FindEdition(string segment, SiteOptions site) =>
        site.Editions.FirstOrDefault(edition => edition.Segment == segment);

    private static bool IsReserved(string slug) =>
        !ReservedPaths.IsFreeForPage(slug) || slug is ReservedPaths.Newsroom or ReservedPaths.Saved;
}
