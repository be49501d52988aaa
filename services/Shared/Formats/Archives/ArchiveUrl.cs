using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives;

/// <summary>URLs of an old site, and the short keys under which an index finds them.</summary>
internal static class ArchiveUrl
{
    /// <summary>64 bits that stand for a text in an index.</summary>
    public static long Hash(string text) => BitConverter.ToInt64(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    /// <summary>A key that ignores scheme, <c>www.</c>, query, percent-encoding and a final slash.</summary>
    public static string ToKey(Uri url) =>
        WebAddress.GetCanonicalHost(url) + Uri.UnescapeDataString(url.AbsolutePath).TrimEnd('/');

    /// <summary>URLs in the form of <see cref="ArchiveEntry.OldUrls"/>, each once and not the home page.</summary>
    public static IReadOnlyList<string> ToPaths(Uri home, params IEnumerable<string?> urls) =>
        [
            .. urls.Select(url => WebAddress.Resolve(url, home)?.PathAndQuery)
                .OfType<string>()
                .Where(path => path.TrimEnd('/') != home.AbsolutePath.TrimEnd('/'))
                .Distinct(),
        ];

    /// <summary>The URL of a home page, with a final slash.</summary>
    public static Uri? ToHome(string? url) =>
        WebAddress.Resolve(url) is { } home ? new Uri(home.GetLeftPart(UriPartial.Path).TrimEnd('/') + "/") : null;

    /// <summary>A slug as one segment of a path, whether or not it was encoded before.</summary>
    public static string Encode(string slug) => Uri.EscapeDataString(Uri.UnescapeDataString(slug));

    public static string GetFileName(string url) => Uri.UnescapeDataString(url.Split('?', '#')[0].Split('/')[^1]);

    public static string? GetMediaType(string url) =>
        Path.GetExtension(GetFileName(url)).ToLowerInvariant() switch
        {
            ".jpg" or ".jpeg" or ".jpe" => "image/jpeg",
            ".tif" or ".tiff" => "image/tiff",
            ".svg" => "image/svg+xml",
            (".png" or ".gif" or ".webp" or ".avif" or ".heic" or ".bmp") and var name => "image/" + name[1..],
            ".mp4" or ".m4v" => "video/mp4",
            ".webm" => "video/webm",
            ".ogv" => "video/ogg",
            ".mov" => "video/quicktime",
            ".mp3" => "audio/mpeg",
            ".m4a" => "audio/mp4",
            ".ogg" or ".oga" => "audio/ogg",
            ".wav" => "audio/wav",
            ".flac" => "audio/flac",
            var other => Recording.DocumentTypes.GetValueOrDefault(other.TrimStart('.')),
        };

    /// <summary>Whether a file is of a kind: <c>image</c>, <c>video</c> or <c>audio</c>.</summary>
    public static bool IsKind(string url, string kind) =>
        GetMediaType(url)?.StartsWith(kind, StringComparison.Ordinal) == true;
}
