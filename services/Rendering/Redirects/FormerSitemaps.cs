using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.Syndication;

namespace Broadsheet.Rendering.Redirects;

/// <summary>
/// The URLs at which WordPress, its plugins and Ghost have sitemaps. Search engines keep asking for them.
/// </summary>
internal static partial class FormerSitemaps
{
    /// <summary>The redirect to this site's sitemap; null for other keys.</summary>
    public static PageResponse? Find(string key) =>
        Name().IsMatch(key)
            ? PageResponse.Redirect(
                key.Contains("news", StringComparison.Ordinal) ? SitemapPages.News : SitemapPages.Index,
                permanent: true
            )
            : null;

    [GeneratedRegex(
        @"\A/(?:(?:sitemap(?:[_-]index|-(?:posts|pages|tags|authors|misc)(?:-\d+)?|-\d{1,3}|-(?:pt|tax)-[\w-]+)"
            + @"|[\w-]+-sitemap[\w-]*)\.xml(?:\.gz)?|sitemap\.(?:xml\.gz|rss))\z",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Name();
}
