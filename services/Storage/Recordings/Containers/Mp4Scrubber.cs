using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>
/// Blanks the tags, times, device names and data tracks of an MP4 file. Phones, drones and action cameras store the
/// place of a recording there. Every box keeps its size, so video, audio and chapters stay where players expect them.
/// </summary>
internal static class Mp4Scrubber
{
    // Makers add boxes of their own at the top, so the boxes to keep are listed and not those to blank.
    private static readonly string[] NeededBoxes = ["ftyp", "styp", "moov", "mdat", "moof", "mfra", "sidx", "ssix"];

    private static readonly string[] DescriptiveTags = ["©nam", "©ART", "©alb", "©cmt", "©lyr", "desc", "ldes", "cprt"];

    public static async Task ScrubAsync(ChunkStream file, ScrubPlan plan, CancellationToken cancellation)
    {
        await foreach (var box in Mp4Box.ListAsync(file, cancellation))
            if (box.Type == "moov")
                await ScrubMovieAsync(file, box, plan, cancellation);
            else if (!NeededBoxes.Contains(box.Type))
            {
                await file.OverwriteAsync(box.Start + 4, "free"u8.ToArray(), cancellation);
                await file.ClearAsync(box.Start + box.HeaderBytes, box.Start + box.Size, cancellation);
            }
    }

    private static async Task ScrubMovieAsync(
        ChunkStream file,
        Mp4Box box,
        ScrubPlan plan,
        CancellationToken cancellation
    )
    {
        var movie = await box.ReadContentAsync(file, cancellation);
        plan.HasChapters = Mp4Tracks.ListChapterIds(movie).Count > 0 || !Mp4Box.Find(movie, "udta", "chpl").IsEmpty;
        var dropped = await ListDroppedAsync(file, movie, plan, cancellation);
        // The samples go first: after a crash, the index must still say where they are.
        var cleared = 0L;
        foreach (var (start, end) in dropped.Values.SelectMany(ranges => ranges).Order())
        {
            await file.ClearAsync(Math.Max(start, cleared), end, cancellation);
            cleared = Math.Max(cleared, end);
        }
        foreach (var track in Mp4Box.FindAll(movie, "trak"))
            await SeiScrubber.ScrubAsync(file, movie, track, cancellation);
        NoteTags(movie, plan);
        // Fragments name their tracks, so a fragmented file must keep them all.
        ScrubBoxes(movie, depth: 0, Mp4Reader.IsFragmented(movie) ? [] : [.. dropped.Keys]);
        await file.OverwriteAsync(box.Start + box.HeaderBytes, movie, cancellation);
    }

    private static async Task<Dictionary<Memory<byte>, List<(long Start, long End)>>> ListDroppedAsync(
        ChunkStream file,
        Memory<byte> movie,
        ScrubPlan plan,
        CancellationToken cancellation
    )
    {
        var dropped = new Dictionary<Memory<byte>, List<(long Start, long End)>>();
        foreach (var track in Mp4Tracks.ListOthers(movie))
        {
            var ranges = await Mp4Tracks.ListRangesAsync(file, movie, track, cancellation);
            if (plan.Removes(await Mp4Tracks.ClassifyAsync(file, track, ranges, cancellation)))
                dropped[track] = ranges;
        }
        return dropped;
    }

    // Every release has blanked these at the upload, so no stored file has any to spare.
    private static void NoteTags(Memory<byte> movie, ScrubPlan plan)
    {
        var metadata = Mp4Box.Find(movie, "udta", "meta");
        foreach (var tag in Mp4Box.List(Mp4Box.Find(metadata[Math.Min(4, metadata.Length)..], "ilst")))
            if (tag.Type == "covr")
                plan.Removes(OmissionKind.Attachment);
            else if (DescriptiveTags.Contains(tag.Type))
                plan.Removes(OmissionKind.Tags);
    }

    private static void ScrubBoxes(Memory<byte> boxes, int depth, HashSet<Memory<byte>> droppedTracks)
    {
        foreach (var (type, whole, content) in Mp4Box.List(boxes))
        {
            if (type is "udta" or "tref" && Mp4Box.List(content).Any(child => IsForChapters(child.Type)))
                KeepChapters(content);
            else if (
                droppedTracks.Contains(content) || type is "udta" or "meta" or "uuid" or "free" or "skip" or "tref"
            )
                Blank(whole, content);
            else if (type is "mvhd" or "tkhd" or "mdhd")
                ClearField(content, start: 4, length: content.Span is [1, ..] ? 16 : 8);
            else if (type == "hdlr")
                ClearField(content, start: 24, length: content.Length);
            else if ((depth, type) is (0, "trak") or (1, "mdia"))
            {
                // The name of the encoder, such as "GoPro AVC encoder".
                if (Mp4Box.ReadHandler(content) == "vide")
                    ClearField(Mp4Box.FindSampleEntry(content).Content, start: 42, length: 32);
                ScrubBoxes(content, depth + 1, droppedTracks);
            }
        }
    }

    // Nero's list of chapters, and the reference to QuickTime's track of them.
    private static bool IsForChapters(string type) => type is "chpl" or "chap";

    private static void KeepChapters(Memory<byte> boxes)
    {
        var end = 0;
        foreach (var box in Mp4Box.List(boxes))
        {
            end += box.Whole.Length;
            if (!IsForChapters(box.Type))
                Blank(box.Whole, box.Content);
        }
        boxes.Span[end..].Clear();
    }

    private static void Blank(Memory<byte> whole, Memory<byte> content)
    {
        "free"u8.CopyTo(whole.Span[4..]);
        content.Span.Clear();
    }

    private static void ClearField(Memory<byte> content, int start, int length)
    {
        if (start < content.Length)
            content.Span.Slice(start, Math.Min(length, content.Length - start)).Clear();
    }
}
