using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.Ghost;

/// <summary>The URLs of a Ghost site and its files. An export has a placeholder for the site.</summary>
internal sealed partial class GhostUrls(Uri home)
{
    // Ghost's own sizes for pictures in posts and for social networks. Those of themes are not in an export.
    private static readonly int[] Widths = [600, 1000, 1200, 1600, 2400];

    private readonly string content = ArchiveUrl.ToKey(home) + "/content/";

    public Uri Home => home;

    public string Expand(string text) => text.Replace("__GHOST_URL__", home.AbsoluteUri.TrimEnd('/'));

    public Uri? Resolve(string? url) => url is null ? null : WebAddress.Resolve(Expand(url), home);

    /// <summary>The absolute URL of a file, in its full size if it is the site's own.</summary>
    public string? ResolveFile(string? url) =>
        FindOwnFile(url) is { } path ? home.AbsoluteUri + path : Resolve(url)?.AbsoluteUri;

    /// <summary>The path of an upload below the home page, without a size; null for other URLs.</summary>
    public string? FindOwnFile(string? url) =>
        Resolve(url) is { } file && ArchiveUrl.ToKey(file).StartsWith(content, StringComparison.Ordinal)
            ? Size().Replace(file.AbsolutePath[home.AbsolutePath.Length..], "")
            : null;

    /// <summary>Ghost reduces a picture on upload, and keeps the original as <c>NAME_o.jpg</c> if it did.</summary>
    public static string? FindOriginal(string path) =>
        path.StartsWith("content/images/", StringComparison.Ordinal)
        && ArchiveUrl.GetMediaType(path) is "image/jpeg" or "image/png" or "image/webp"
        && path.LastIndexOf('.') is var dot and > 0
        && !path.AsSpan(0, dot).EndsWith("_o")
            ? path.Insert(dot, "_o")
            : null;

    public ArchiveAttachment ToAttachment(string path)
    {
        var sizes = FindOriginal(path) is { } original
            ? Widths.Select(width => path.Insert("content/images/".Length, $"size/w{width}/")).Prepend(original)
            : [];
        return new ArchiveAttachment
        {
            Id = path,
            Url = home.AbsoluteUri + path,
            Type = ArchiveUrl.GetMediaType(path),
            OldUrls = ArchiveUrl.ToPaths(home, sizes.Prepend(path)),
        };
    }

    [GeneratedRegex(
        @"(?<=\Acontent/images/)size/(?:[wh]\d+)+/(?:format/\w+/)?",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Size();
}
