using System.Buffers.Binary;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>
/// Blanks the ID3 and APE tags of an MP3 file, which can hold names, places and pictures. Audio and chapters stay.
/// </summary>
internal static class Mp3Scrubber
{
    private const int Id3v1Bytes = 128;
    private const int ApeFooterBytes = 32;

    public static async Task ScrubAsync(ChunkStream file, ScrubPlan plan, CancellationToken cancellation)
    {
        var start = 0L;
        while (true)
        {
            var header = await file.ReadAtAsync(start, Id3Tag.HeaderBytes, cancellation);
            if (header is not [(byte)'I', (byte)'D', (byte)'3', _, _, _, _, _, _, _])
                break;
            var contentStart = start + Id3Tag.HeaderBytes;
            var size = Id3Tag.ReadSize(header.AsSpan(6));
            var content = await file.ReadAtAsync(contentStart, size, cancellation);
            var kept = new Id3Tag(header, plan).Filter(content);
            // The tag keeps its size and loses its flags. The rest of it is padding, which players skip.
            await file.OverwriteAsync(start + 5, new byte[1], cancellation);
            await file.OverwriteAsync(contentStart, kept, cancellation);
            var end = contentStart + size;
            await file.ClearAsync(contentStart + kept.Length, end, cancellation);
            start = end;
        }
        await ScrubEndAsync(file, start, plan, cancellation);
    }

    private static async Task ScrubEndAsync(
        ChunkStream file,
        long audioStart,
        ScrubPlan plan,
        CancellationToken cancellation
    )
    {
        var end = file.Length;
        var blanked = new List<(long Start, long End)>();
        while (end - audioStart >= Id3v1Bytes)
        {
            var tagBytes = MeasureLastTag(await file.ReadAtAsync(end - Id3v1Bytes, Id3v1Bytes, cancellation));
            if (tagBytes <= 0 || tagBytes > end - audioStart)
                break;
            end -= tagBytes;
            var tag = await file.ReadAtAsync(end, (int)Math.Min(tagBytes, IChunkStore.ChunkBytes), cancellation);
            if (TagText.HasCoordinates(tag) || plan.Removes(OmissionKind.Tags))
                blanked.Add((end, end + tagBytes));
        }
        // From the front, because after a crash only the last tag leads to the others.
        foreach (var range in Enumerable.Reverse(blanked))
            await file.ClearAsync(range.Start, range.End, cancellation);
    }

    private static long MeasureLastTag(ReadOnlySpan<byte> last)
    {
        var ape = last[^ApeFooterBytes..];
        if (ape.StartsWith("APETAGEX"u8))
        {
            var hasHeader = (ape[23] & 0x80) != 0;
            return BinaryPrimitives.ReadUInt32LittleEndian(ape[12..]) + (hasHeader ? ApeFooterBytes : 0L);
        }
        if (last[^Id3Tag.HeaderBytes..].StartsWith("3DI\x04\0"u8))
            return 2 * Id3Tag.HeaderBytes + Id3Tag.ReadSize(last[^4..]);
        return last.StartsWith("TAG"u8) ? Id3v1Bytes : 0;
    }
}
