using System.Buffers.Binary;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>
/// Turns the tags, attachments, titles and date of a WebM file into padding of the same size (RFC 9559, section 5).
/// </summary>
internal static class WebmScrubber
{
    private const byte Void = 0xEC;
    private const int MaxHeaderBytes = 12;

    // Segment, Info, Tracks and TrackEntry.
    private static readonly long[] Parents = [0x18538067, 0x1549A966, 0x1654AE6B, 0xAE];

    // Tags, Attachments, Chapters, Title, DateUTC, the Name of a track, and padding, which may hold former tags.
    private static readonly long[] Metadata = [0x1254C367, 0x1941A469, 0x1043A770, 0x7BA9, 0x4461, 0x536E, Void];

    public static async Task ScrubAsync(ChunkStream file, CancellationToken cancellation)
    {
        for (long at = 0; at < file.Length; )
        {
            if (ReadHeader(await file.ReadAtAsync(at, MaxHeaderBytes, cancellation)) is not var (id, headerBytes, size))
                return;
            // Browsers record clusters of unknown size. Their end is found only by reading their children.
            if (size is null || Parents.Contains(id))
            {
                at += headerBytes;
                continue;
            }
            var end = Math.Min(at + headerBytes + size.Value, file.Length);
            if (Metadata.Contains(id))
            {
                var header = CreateVoidHeader(end - at);
                await file.OverwriteAsync(at, header, cancellation);
                await file.ClearAsync(at + header.Length, end, cancellation);
            }
            at = end;
        }
    }

    private static (long Id, int HeaderBytes, long? Size)? ReadHeader(ReadOnlySpan<byte> bytes)
    {
        var at = 0;
        if (WebmReader.ReadVariable(bytes, ref at) is not var (id, _))
            return null;
        if (WebmReader.ReadVariable(bytes, ref at) is not var (raw, marker))
            return null;
        var size = raw - marker;
        return (id, at, size == marker - 1 ? null : size);
    }

    private static byte[] CreateVoidHeader(long totalBytes)
    {
        if (totalBytes < 9)
            return [Void, (byte)(0x80 | (totalBytes - 2))];
        var header = new byte[9];
        header[0] = Void;
        BinaryPrimitives.WriteInt64BigEndian(header.AsSpan(1), (1L << 56) | (totalBytes - 9));
        return header;
    }
}
