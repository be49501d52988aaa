using System.Buffers.Binary;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>
/// Blanks the ID3 and APE tags of an MP3 file, which can hold names, places and pictures. The audio stays in place.
/// </summary>
internal static class Mp3Scrubber
{
    private const int Id3HeaderBytes = 10;
    private const int Id3v1Bytes = 128;
    private const int ApeFooterBytes = 32;

    public static async Task ScrubAsync(ChunkStream file, CancellationToken cancellation)
    {
        var start = 0L;
        while (true)
        {
            var header = await file.ReadAtAsync(start, Id3HeaderBytes, cancellation);
            if (header is not [(byte)'I', (byte)'D', (byte)'3', _, _, _, _, _, _, _])
                break;
            // Without flags and frames the tag is all padding, which players skip by its size.
            await file.OverwriteAsync(start + 5, new byte[1], cancellation);
            var end = start + Id3HeaderBytes + ReadId3Size(header);
            await file.ClearAsync(start + Id3HeaderBytes, end, cancellation);
            start = end;
        }
        await ScrubEndAsync(file, start, cancellation);
    }

    private static async Task ScrubEndAsync(ChunkStream file, long audioStart, CancellationToken cancellation)
    {
        var end = file.Length;
        while (end - audioStart >= Id3v1Bytes)
        {
            var tagBytes = MeasureLastTag(await file.ReadAtAsync(end - Id3v1Bytes, Id3v1Bytes, cancellation));
            if (tagBytes <= 0 || tagBytes > end - audioStart)
                break;
            end -= tagBytes;
        }
        await file.ClearAsync(end, file.Length, cancellation);
    }

    private static long MeasureLastTag(ReadOnlySpan<byte> last)
    {
        var ape = last[^ApeFooterBytes..];
        if (ape.StartsWith("APETAGEX"u8))
        {
            var hasHeader = (ape[23] & 0x80) != 0;
            return BinaryPrimitives.ReadUInt32LittleEndian(ape[12..]) + (hasHeader ? ApeFooterBytes : 0L);
        }
        if (last[^Id3HeaderBytes..].StartsWith("3DI\x04\0"u8))
            return 2 * Id3HeaderBytes + ReadId3Size(last[^Id3HeaderBytes..]);
        return last.StartsWith("TAG"u8) ? Id3v1Bytes : 0;
    }

    // It has seven bits in each byte.
    private static int ReadId3Size(ReadOnlySpan<byte> header) =>
        header[6..].ToArray().Aggregate(0, (size, part) => (size << 7) | (part & 0x7F));
}
