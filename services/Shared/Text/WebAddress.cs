using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Text;

/// <summary>
/// Resolves foreign web addresses to absolute http(s) addresses, and normalises them for comparison.
/// </summary>
public static partial class WebAddress
{
    private const int MaxLength = 2_000;

    /// <summary>
    /// Resolves an address relative to <paramref name="page"/>; null if the result is not an http(s) address.
    /// </summary>
    public static Uri? Resolve(string? text, Uri? page = null)
    {
        var trimmed = text?.Trim();
        // Browsers ignore line ends and tabs inside an address. An address that has them may hide its scheme.
        if (string.IsNullOrEmpty(trimmed) || trimmed.Length > MaxLength || trimmed.Any(char.IsControl))
            return null;
        trimmed = Repair(trimmed, page);
        Uri? address;
        // On Unix, Uri takes a path for an absolute file address. Here it is relative to the page.
        if (trimmed[0] == '/' || !Uri.TryCreate(trimmed, UriKind.Absolute, out address))
        {
            if (page is null || !Uri.TryCreate(page, trimmed, out address))
                return null;
        }
        return address.Scheme is "http" or "https" && address.Host.Length > 0 && address.UserInfo.Length == 0
            ? address
            : null;
    }

    // Programs that write feeds escape an address twice, put the site before an address that has it already, or leave
    // out the scheme.
    private static string Repair(string text, Uri? page)
    {
        if (text.Contains('&'))
            text = EscapedAmpersand().Replace(text, "&");
        if (text.LastIndexOf("://", StringComparison.Ordinal) > 5)
            text = RepeatedSite().Replace(text, "");
        return page is null && text.StartsWith("//", StringComparison.Ordinal) ? "https:" + text
            : text.StartsWith("www.", StringComparison.OrdinalIgnoreCase)
            || page is { Host.Length: > 0 } && text.StartsWith(page.Host + "/", StringComparison.OrdinalIgnoreCase)
                ? $"{page?.Scheme ?? "https"}://{text}"
            : text;
    }

    /// <summary>Resolves like <see cref="Resolve"/>, to percent-encoded text.</summary>
    public static string? ResolveToText(string? text, Uri? page = null) => Resolve(text, page)?.AbsoluteUri;

    /// <summary>Whether two addresses have the same origin: scheme, host and port (RFC 6454).</summary>
    public static bool IsSameOrigin(Uri one, Uri other) =>
        one.Scheme == other.Scheme
        && one.Port == other.Port
        && string.Equals(one.IdnHost, other.IdnHost, StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// The canonical key of a page, for comparison: the canonical host, path and query, without scheme, fragment and
    /// tracking parameters.
    /// </summary>
    public static string ToCanonical(Uri address)
    {
        var query = address
            .Query.TrimStart('?')
            .Split('&', StringSplitOptions.RemoveEmptyEntries)
            .Where(parameter => !TrackingParameters.Contains(parameter.Split('=')[0]));
        var remainingQuery = string.Join('&', query);
        return GetCanonicalHost(address)
            + address.AbsolutePath.TrimEnd('/')
            + (remainingQuery.Length > 0 ? "?" + remainingQuery : "");
    }

    /// <summary>
    /// The host in lower case and ASCII, without <c>www.</c> and a final dot. A port follows if it is not the scheme's
    /// default.
    /// </summary>
    public static string GetCanonicalHost(Uri address)
    {
        var host = ToAsciiHost(address).ToLowerInvariant().TrimEnd('.');
        host = host.StartsWith("www.", StringComparison.Ordinal) ? host[4..] : host;
        return address.IsDefaultPort ? host : $"{host}:{address.Port}";
    }

    // Uri accepts hosts with characters that IDNA forbids, and throws only when it is asked for their ASCII form.
    private static string ToAsciiHost(Uri address)
    {
        try
        {
            return address.IdnHost;
        }
        catch (UriFormatException)
        {
            return address.Host;
        }
    }

    [GeneratedRegex("&(?:amp|#0?38);", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex EscapedAmpersand();

    [GeneratedRegex("^https?://[^/?#]{0,300}(?=https?://)", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex RepeatedSite();
}
