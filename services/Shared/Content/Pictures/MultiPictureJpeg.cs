using System.Buffers.Binary;

namespace Broadsheet.Content.Pictures;

/// <summary>Reads the index of a JPEG file that holds several pictures (CIPA DC-007).</summary>
internal static class MultiPictureJpeg
{
    private const int EntryBytes = 16;
    private const int UndefinedClass = 0;
    private const int PreviewClass = 1;
    private const int GainMapClass = 5;

    /// <summary>Whether the file has a further picture other than a preview or a map of light or depth.</summary>
    public static bool HasFurtherPictures(ReadOnlySpan<byte> content)
    {
        var index = FindIndex(content);
        ReadOnlySpan<byte> listTag = index.StartsWith("II"u8) ? [0x02, 0xB0, 7, 0] : [0xB0, 0x02, 0, 7];
        var tag = index.IndexOf(listTag);
        if (tag < 0 || tag + 12 > index.Length)
            return false;

        var start = ReadNumber(index, tag + 8);
        var end = Math.Min(start + ReadNumber(index, tag + 4), index.Length);
        var hasMaps = DeclaresMaps(content);
        for (var entry = start + EntryBytes; entry + EntryBytes <= end; entry += EntryBytes)
        {
            var pictureClass = (ReadNumber(index, (int)entry) >> 16) & 0xFF;
            var isAuxiliary =
                pictureClass is PreviewClass or GainMapClass || (pictureClass == UndefinedClass && hasMaps);
            if (!isAuxiliary)
                return true;
        }
        return false;
    }

    // Phones give their maps no class, and describe them in the namespace of ISO 21496-1, Adobe or Apple instead.
    private static bool DeclaresMaps(ReadOnlySpan<byte> content) =>
        content.IndexOf("urn:iso:std:iso:ts:21496"u8) >= 0
        || content.IndexOf("ns.adobe.com/hdr-gain-map"u8) >= 0
        || content.IndexOf("ns.apple.com/pixeldatainfo"u8) >= 0;

    private static long ReadNumber(ReadOnlySpan<byte> index, int at) =>
        index.StartsWith("II"u8)
            ? BinaryPrimitives.ReadUInt32LittleEndian(index[at..])
            : BinaryPrimitives.ReadUInt32BigEndian(index[at..]);

    private static ReadOnlySpan<byte> FindIndex(ReadOnlySpan<byte> content)
    {
        var rest = content[2..];
        while (rest is [0xFF, not 0xDA, var high, var low, ..])
        {
            var end = Math.Clamp(2 + (high << 8 | low), 4, rest.Length);
            if (rest[4..end].StartsWith("MPF\0"u8))
                return rest[8..end];
            rest = rest[end..];
        }
        return [];
    }
}
