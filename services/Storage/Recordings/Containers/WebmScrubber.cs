using System.Buffers.Binary;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>
/// Turns the tags, attachments, titles and date of a WebM file into padding of the same size (RFC 9559, section 5).
/// </summary>
internal static class WebmScrubber
{
    private const byte Void = 0xEC;
    private const int MaxHeaderBytes = 12;
    private const long Chapters = 0x1043A770;
    private const long Attachments = 0x1941A469;
    private const long Title = 0x7BA9;
    private const long Tags = 0x1254C367;
    private const long Tag = 0x7373;
    private const long SimpleTag = 0x67C8;
    private const long TagName = 0x45A3;

    // Segment, Info, Tracks, TrackEntry and Tag.
    private static readonly long[] Parents = [0x18538067, 0x1549A966, 0x1654AE6B, 0xAE, Tag];

    // DateUTC, the Name of a track, and padding, which may hold former tags.
    private static readonly long[] DeviceData = [0x4461, 0x536E, Void];

    public static async Task ScrubAsync(ChunkStream file, ScrubPlan plan, CancellationToken cancellation)
    {
        await WebmTrackScrubber.ScrubAsync(file, plan, cancellation);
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
            var textBytes = id is Title or Tags or SimpleTag ? (int)Math.Min(size.Value, IChunkStore.ChunkBytes) : 0;
            var content = await file.ReadAtAsync(at + headerBytes, textBytes, cancellation);
            plan.HasChapters |= id == Chapters;
            if (Removes(id, content, plan))
                await VoidAsync(file, at, end, cancellation);
            // Some of them stay, so each is decided by itself.
            else if (id == Tags)
                end = at + headerBytes;
            at = end;
        }
    }

    /// <summary>Turns the element between two positions into padding.</summary>
    public static async Task VoidAsync(ChunkStream file, long start, long end, CancellationToken cancellation)
    {
        var header = CreateVoidHeader(end - start);
        await file.OverwriteAsync(start, header, cancellation);
        await file.ClearAsync(start + header.Length, end, cancellation);
    }

    private static bool Removes(long id, ReadOnlyMemory<byte> content, ScrubPlan plan) =>
        id switch
        {
            Attachments => plan.Removes(OmissionKind.Attachment),
            Tags or Tag => WebmReader
                .ListElements(content)
                .Where(child => child.Id == (id == Tags ? Tag : SimpleTag))
                .All(child => Removes(child.Id, child.Content, plan)),
            SimpleTag when !TagText.IsDescriptive(TagText.ReadAscii(WebmReader.Find(content, TagName).Span)) => true,
            SimpleTag or Title => TagText.HasCoordinates(content.Span) || plan.Removes(OmissionKind.Tags),
            _ => DeviceData.Contains(id),
        };

    public static (long Id, int HeaderBytes, long? Size)? ReadHeader(ReadOnlySpan<byte> bytes)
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
