using System.Buffers.Binary;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>
/// Blanks the tags, times, device names and data tracks of an MP4 file. Phones, drones and action cameras store the
/// place of a recording there. Every box keeps its size, so video and audio stay where players expect them.
/// </summary>
internal static class Mp4Scrubber
{
    // Makers add boxes of their own at the top, so the boxes to keep are listed and not those to blank.
    private static readonly string[] NeededBoxes = ["ftyp", "styp", "moov", "mdat", "moof", "mfra", "sidx", "ssix"];

    public static async Task ScrubAsync(ChunkStream file, CancellationToken cancellation)
    {
        await foreach (var box in Mp4Box.ListAsync(file, cancellation))
            if (box.Type == "moov")
                await ScrubMovieAsync(file, box, cancellation);
            else if (!NeededBoxes.Contains(box.Type))
            {
                await file.OverwriteAsync(box.Start + 4, "free"u8.ToArray(), cancellation);
                await file.ClearAsync(box.Start + box.HeaderBytes, box.Start + box.Size, cancellation);
            }
    }

    private static async Task ScrubMovieAsync(ChunkStream file, Mp4Box box, CancellationToken cancellation)
    {
        var movie = await box.ReadContentAsync(file, cancellation);
        // The samples go first: after a crash, the index must still say where they are.
        var cleared = 0L;
        foreach (
            var (start, end) in Mp4Box
                .FindAll(movie, "trak")
                .Where(IsDataTrack)
                .SelectMany(Mp4Samples.ListChunks)
                .Order()
        )
        {
            await file.ClearAsync(Math.Max(start, cleared), end, cancellation);
            cleared = Math.Max(cleared, end);
        }
        foreach (var track in Mp4Box.FindAll(movie, "trak"))
            await SeiScrubber.ScrubAsync(file, movie, track, cancellation);
        ScrubBoxes(movie, depth: 0, keepsTracks: Mp4Box.FindAll(movie, "mvex").Any());
        await file.OverwriteAsync(box.Start + box.HeaderBytes, movie, cancellation);
    }

    private static bool IsDataTrack(Memory<byte> track) => Mp4Box.ReadHandler(track) is not ("vide" or "soun");

    // Fragments name their tracks, so a fragmented file must keep them all.
    private static void ScrubBoxes(Memory<byte> boxes, int depth, bool keepsTracks)
    {
        foreach (var (type, whole, content) in Mp4Box.List(boxes))
        {
            var isDropped = type == "trak" && !keepsTracks && IsDataTrack(content);
            if (isDropped || type is "udta" or "meta" or "uuid" or "free" or "skip" or "tref")
            {
                "free"u8.CopyTo(whole.Span[4..]);
                content.Span.Clear();
            }
            else if (type is "mvhd" or "tkhd" or "mdhd")
                ClearField(content, start: 4, length: content.Span is [1, ..] ? 16 : 8);
            else if (type == "hdlr")
                ClearField(content, start: 24, length: content.Length);
            else if ((depth, type) is (0, "trak") or (1, "mdia"))
            {
                // The name of the encoder, such as "GoPro AVC encoder".
                if (Mp4Box.ReadHandler(content) == "vide")
                    ClearField(Mp4Box.FindSampleEntry(content).Content, start: 42, length: 32);
                ScrubBoxes(content, depth + 1, keepsTracks);
            }
        }
    }

    private static void ClearField(Memory<byte> content, int start, int length)
    {
        if (start < content.Length)
            content.Span.Slice(start, Math.Min(length, content.Length - start)).Clear();
    }
}
