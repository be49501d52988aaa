using System.IO.Compression;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Archives;

/// <summary>
/// Recognises a file that is sent as an export. It accepts more than <see cref="Archive.Detect"/>, which must tell
/// exports from feeds and articles: Disqus, also in gzip, and WXR without its version.
/// </summary>
public static partial class ExportDetector
{
    /// <summary>The format of the file that begins with these bytes; null if it is no export.</summary>
    public static ArchiveFormat? Detect(ReadOnlySpan<byte> start)
    {
        using var stream = new MemoryStream(start[..Math.Min(start.Length, Archive.DetectionBytes)].ToArray());
        if (!IsGzip(start))
            return DetectText(new ArchiveFile(stream).ReadHead());
        try
        {
            using var unpacker = new GZipStream(stream, CompressionMode.Decompress);
            var head = new byte[4_096];
            using var unpacked = new MemoryStream(head, 0, unpacker.ReadAtLeast(head, head.Length, false));
            return DetectText(new ArchiveFile(unpacked).ReadHead()) is ArchiveFormat.Disqus and var format
                ? format
                : null;
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>Whether a file begins with the two bytes of RFC 1952.</summary>
    public static bool IsGzip(ReadOnlySpan<byte> start) => start is [0x1F, 0x8B, ..];

    internal static ArchiveFormat? DetectText(string head)
    {
        if (Archive.DetectText(head) is { } format)
            return format;
        var root = Root().Match(head).Value;
        if (root.StartsWith("<disqus", StringComparison.Ordinal) && !head.TrimStart('\uFEFF').StartsWith('{'))
            return ArchiveFormat.Disqus;
        var isWxr =
            root.StartsWith("<rss", StringComparison.Ordinal)
            && root.Contains("//wordpress.org/export/", StringComparison.Ordinal)
            && head.Contains("<wp:post_id>", StringComparison.Ordinal);
        return isWxr ? ArchiveFormat.WordPress : null;
    }

    [GeneratedRegex("<[a-zA-Z][^<>]*>", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Root();
}
