using System.Buffers.Binary;

namespace Broadsheet.Content.Pictures;

/// <summary>Reads the chunks of a PNG file that libvips does not pass on (PNG specification, section 5.3).</summary>
internal static class PngChunks
{
    // A length, a name and a checksum.
    private const int FrameBytes = 12;

    /// <summary>The data of a chunk before the pixels; empty if there is none, or if the file is no PNG.</summary>
    public static ReadOnlySpan<byte> Find(ReadOnlySpan<byte> file, ReadOnlySpan<byte> name)
    {
        if (file is not [0x89, (byte)'P', (byte)'N', (byte)'G', _, _, _, _, .. var rest])
            return [];
        while (rest.Length >= FrameBytes && !rest[4..].StartsWith("IDAT"u8))
        {
            var length = BinaryPrimitives.ReadInt32BigEndian(rest);
            if (length < 0 || length > rest.Length - FrameBytes)
                break;
            if (rest[4..].StartsWith(name))
                return rest.Slice(8, length);
            rest = rest[(length + FrameBytes)..];
        }
        return [];
    }
}
