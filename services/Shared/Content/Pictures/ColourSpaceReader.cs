using System.Buffers.Binary;
using System.Numerics;
using NetVips;

namespace Broadsheet.Content.Pictures;

/// <summary>Finds the colour space that a file names in another way than by an ICC profile.</summary>
internal static class ColourSpaceReader
{
    /// <summary>The space; null if the file names none, or if its ICC profile applies.</summary>
    public static ColourSpace? Find(byte[] file, Image header)
    {
        // This chunk alone takes precedence over a profile (PNG specification, section 4.3).
        if (PngChunks.Find(file, "cICP"u8) is [var primaries, var transfer, _, _])
            return ColourSpace.FromCodePoints(primaries, transfer);
        if (header.Contains("icc-profile-data") || header.Interpretation == Enums.Interpretation.Cmyk)
            return null;
        return AvifBoxes.FindColourSpace(file) ?? FindInPng(file) ?? FindInComment(file) ?? FindInExif(header);
    }

    // JPEG has no place for the nclx box of a HEIC photo, so the newsroom's heic/jpeg.ts puts it into a first comment.
    private static ColourSpace? FindInComment(ReadOnlySpan<byte> file) =>
        file is [0xFF, 0xD8, 0xFF, 0xFE, 0, 8, _, _, _, _, var primaries, var transfer, ..]
        && file[6..].StartsWith("nclx"u8)
            ? ColourSpace.FromCodePoints(primaries, transfer)
            : null;

    // DCF 2.0 marks Adobe RGB as "uncalibrated" with the index R03. Some cameras write the unofficial value 2.
    private static ColourSpace? FindInExif(Image header)
    {
        var space = ReadTag("exif-ifd2-ColorSpace");
        var isAdobe = space == "2" || (space == "65535" && ReadTag("exif-ifd4-InteroperabilityIndex") == "R03");
        return isAdobe ? ColourSpace.AdobeRgb : null;

        string? ReadTag(string name) => header.Contains(name) ? ((string)header.Get(name)).Split(' ')[0] : null;
    }

    private static ColourSpace? FindInPng(byte[] file)
    {
        if (!PngChunks.Find(file, "sRGB"u8).IsEmpty)
            return ColourSpace.Srgb;
        var exponent = PngChunks.Find(file, "gAMA"u8);
        if (exponent.Length != 4)
            return null;

        var primaries = ReadPrimaries(PngChunks.Find(file, "cHRM"u8));
        var gamma = 1 / ReadFraction(exponent);
        // Programs write 2.2 when they mean sRGB. No display has the extreme values.
        return gamma is (> 2.1f and < 2.3f) or < 0.9f or > 4
            ? new(primaries, TransferCurve.Srgb)
            : new(primaries, TransferCurve.Gamma, gamma);
    }

    private static Primaries ReadPrimaries(ReadOnlySpan<byte> data)
    {
        if (data.Length != 32)
            return Primaries.Srgb;
        var stated = new Primaries(ReadPoint(data[8..]), ReadPoint(data[16..]), ReadPoint(data[24..]), ReadPoint(data));
        return stated.IsValid ? stated : Primaries.Srgb;
    }

    private static Vector2 ReadPoint(ReadOnlySpan<byte> data) => new(ReadFraction(data), ReadFraction(data[4..]));

    private static float ReadFraction(ReadOnlySpan<byte> data) => BinaryPrimitives.ReadUInt32BigEndian(data) / 100_000f;
}
