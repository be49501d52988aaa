using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Sponsors;

/// <summary>Tells search engines that the outside links of a sponsored article are paid for.</summary>
internal static partial class PaidLinks
{
    /// <summary>A text of the article, with <c>rel="sponsored"</c> on its links to other sites.</summary>
    public static SafeHtml Mark(SafeHtml html, Article article, SiteOptions site) =>
        article.SponsoredBy is null ? html : SafeHtml.FromTrusted(Mark(html.ToString(), article, site));

    /// <summary>The same for a sanitised body.</summary>
    public static string Mark(string html, Article article, SiteOptions site) =>
        article.SponsoredBy is null ? html : AbsoluteLink().Replace(html, link => MarkTag(link, site));

    private static string MarkTag(Match link, SiteOptions site)
    {
        if (link.Groups["url"].Value.StartsWith(site.AddressOf("/"), StringComparison.OrdinalIgnoreCase))
            return link.Value;
        var relations = link.Groups["rel"].Value.Split(' ', StringSplitOptions.RemoveEmptyEntries).Union(["sponsored"]);
        return $"<a{string.Concat(link.Groups["kept"].Captures)} rel=\"{string.Join(' ', relations)}\">";
    }

    // The cleaner quotes every attribute, and escapes angle brackets and quotation marks within them.
    [GeneratedRegex(
        """<a(?=[^<>]* href="(?<url>https?://[^"<>]*)")(?> rel="(?<rel>[^"<>]*)"|(?<kept> [a-z-]+="[^"<>]*"))+>""",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex AbsoluteLink();
}
