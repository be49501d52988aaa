using System.Globalization;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Fetching;

/// <summary>
/// Finds redirects that a page declares instead of its server: the header <c>Refresh</c> and
/// <c>&lt;meta http-equiv="refresh"&gt;</c> (WHATWG HTML, "shared declarative refresh steps"). Link shorteners and
/// moved feeds have them.
/// </summary>
public static partial class PageRedirect
{
    // A redirect stands in the head of a page that has little else.
    private const int MaxLength = 16 * 1024;

    // A page with a longer delay is meant to be read, and reloads itself.
    private const int MaxDelaySeconds = 5;

    /// <summary>The address to which a page leads its readers at once; null if it leads to none.</summary>
    public static Uri? Find(HttpResponseMessage response, byte[] content, Uri address)
    {
        if (response.Headers.TryGetValues("Refresh", out var values))
            return Parse(values.First(), address);
        if (
            response.Content.Headers.ContentType?.MediaType?.Contains("html", StringComparison.OrdinalIgnoreCase)
            != true
        )
            return null;
        var start = Encoding.Latin1.GetString(content, 0, Math.Min(content.Length, MaxLength));
        // A browser with scripts passes over noscript, where pages send browsers without them elsewhere.
        return
            RefreshTag().Match(Unseen().Replace(start, "")) is { Success: true } tag
            && ContentAttribute().Match(tag.Value) is { Success: true } attribute
            ? Parse(WebUtility.HtmlDecode(attribute.Groups["value"].Value), address)
            : null;
    }

    private static Uri? Parse(string refresh, Uri address) =>
        Refresh().Match(refresh) is { Success: true } match
        && int.Parse(match.Groups["delay"].Value, CultureInfo.InvariantCulture) <= MaxDelaySeconds
        && WebAddress.Resolve(match.Groups["address"].Value, address) is { } target
        && target != address
            ? target
            : null;

    [GeneratedRegex(
        @"<!--.*?(?:-->|$)|<(?<name>noscript|script|style|template)\b.*?(?:</\k<name>|$)",
        RegexOptions.IgnoreCase | RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Unseen();

    [GeneratedRegex(
        """<meta\s[^>]*http-equiv\s*=\s*["']?refresh\b[^>]*>""",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex RefreshTag();

    [GeneratedRegex(
        """\scontent\s*=\s*(?<quote>["'])(?<value>.*?)\k<quote>""",
        RegexOptions.IgnoreCase | RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ContentAttribute();

    [GeneratedRegex(
        """^\s*(?<delay>\d{1,5})[\d.]*\s*[;,]\s*(?:url\s*=\s*)?["']?(?<address>[^"'\s]+)""",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Refresh();
}
