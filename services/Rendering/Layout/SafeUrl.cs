using Broadsheet.Site;

namespace Broadsheet.Rendering.Layout;

/// <summary>Validates addresses from outside.</summary>
internal static class SafeUrl
{
    /// <summary>
    /// The address if it is an absolute http(s) address, else null. No other scheme may be linked or loaded.
    /// </summary>
    public static string? RequireHttp(string? address) =>
        Uri.TryCreate(address, UriKind.Absolute, out var uri)
        && (uri.Scheme == Uri.UriSchemeHttp || uri.Scheme == Uri.UriSchemeHttps)
            ? uri.AbsoluteUri
            : null;

    /// <summary>The same, but relative if it is on this site, so that a reader on a mirror stays there.</summary>
    public static string? ToPageUrl(string? address, SiteOptions site)
    {
        var url = RequireHttp(address);
        var root = RequireHttp(site.AddressOf("/"))!;
        // A path that begins with two slashes would lead to another site.
        var isOwn =
            url?.StartsWith(root, StringComparison.Ordinal) == true
            && !url.StartsWith(root + "/", StringComparison.Ordinal);
        return isOwn ? url![(root.Length - 1)..] : url;
    }
}
