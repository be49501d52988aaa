using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Content.Pictures;

/// <summary>Recognises the format of a picture by its first bytes. File names and content types are ignored.</summary>
public static class PictureFormat
{
    /// <summary>Null if the bytes begin like a picture in a supported format; otherwise the problem.</summary>
    public static Problem? CheckSupported(ReadOnlySpan<byte> content)
    {
        if (
            content.StartsWith((ReadOnlySpan<byte>)[0xFF, 0xD8, 0xFF])
            || content.StartsWith((ReadOnlySpan<byte>)[0x89, (byte)'P', (byte)'N', (byte)'G', 0x0D, 0x0A, 0x1A, 0x0A])
            || content.StartsWith("GIF87a"u8)
            || content.StartsWith("GIF89a"u8)
            || content.StartsWith("RIFF"u8) && content.Length > 12 && content[8..].StartsWith("WEBP"u8)
            || HasBrand(content, "avif", "avis")
        )
            return null;
        // The libvips that we ship has no decoder for HEVC, which is under patents.
        if (HasBrand(content, "heic", "heix", "heim", "heis", "hevc", "hevx", "mif1", "msf1"))
            return new Problem(
                "It is HEIC (HEIF), which cannot be read here. Export it as a JPEG, or set an iPhone to take JPEGs: "
                    + "Settings, Camera, Formats, Most Compatible.",
                StatusCodes.Status415UnsupportedMediaType
            ).WithCode("picture.heic");
        var what =
            content.IsEmpty ? "It is empty."
            : content.StartsWith("MZ"u8)
            || content.StartsWith((ReadOnlySpan<byte>)[0x7F, (byte)'E', (byte)'L', (byte)'F'])
            || content.StartsWith("#!"u8)
                ? "It is a program, not a picture."
            : IsMarkup(content) ? "It is SVG or another kind of markup, which can carry scripts."
            : "It is no picture in a supported format.";
        return new Problem(
            what + " Give a JPEG, PNG, WebP, AVIF or GIF.",
            StatusCodes.Status415UnsupportedMediaType
        ).WithCode("picture.format");
    }

    /// <summary>The file as libvips takes it. That reads the still of an AVIF sequence only under this brand.</summary>
    public static byte[] MakeLoadable(byte[] content) =>
        HasBrand(content, "avis") ? [.. content.AsSpan(0, 8), .. "avif"u8, .. content.AsSpan(12)] : content;

    // ISO/IEC 14496-12, section 4.3: the first box lists the file's brands, the major one first.
    internal static bool HasBrand(ReadOnlySpan<byte> content, params string[] names)
    {
        if (content.Length < 16 || !content[4..].StartsWith("ftyp"u8))
            return false;
        var end = Math.Min(content.Length, Math.Clamp(content[2] << 8 | content[3], 16, 64));
        var brands = Encoding.Latin1.GetString(content[8..end]);
        return Array.Exists(names, name => brands.Contains(name, StringComparison.Ordinal));
    }

    private static bool IsMarkup(ReadOnlySpan<byte> content)
    {
        var start = content.StartsWith((ReadOnlySpan<byte>)[0xEF, 0xBB, 0xBF]) ? content[3..] : content;
        return start.TrimStart(" \t\r\n"u8).StartsWith("<"u8);
    }
}
