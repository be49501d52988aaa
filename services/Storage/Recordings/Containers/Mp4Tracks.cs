using System.Buffers.Binary;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>Tells chapters, subtitles and data apart among the tracks of an MP4 file.</summary>
internal static class Mp4Tracks
{
    private const int MaxReadBytes = 64_000;

    // 3GPP TS 26.245, section 5.17.1, and QuickTime's box for the encoding.
    private static readonly string[] Modifiers = "styl hlit hclr krok dlay href tbox blnk twrp disp encd".Split(' ');

    public static long ReadId(Memory<byte> track)
    {
        var header = Mp4Box.Find(track, "tkhd");
        return Mp4Samples.ReadNumber(header, header.Span is [1, ..] ? 5 : 3);
    }

    /// <summary>The ids of the tracks that other tracks name as their chapters.</summary>
    public static HashSet<long> ListChapterIds(Memory<byte> movie) =>
        [
            .. from track in Mp4Box.FindAll(movie, "trak")
            let ids = Mp4Box.Find(track, "tref", "chap")
            from index in Enumerable.Range(0, ids.Length / 4)
            select Mp4Samples.ReadNumber(ids, index),
        ];

    /// <summary>The tracks that have neither video, audio nor chapters.</summary>
    public static List<Memory<byte>> ListOthers(Memory<byte> movie)
    {
        var chapters = ListChapterIds(movie);
        return
        [
            .. Mp4Box
                .FindAll(movie, "trak")
                .Where(track => Mp4Box.ReadHandler(track) is not ("vide" or "soun"))
                .Where(track => Classify(track) == OmissionKind.Data || !chapters.Contains(ReadId(track))),
        ];
    }

    /// <summary>The kind of one of those by its header.</summary>
    public static OmissionKind Classify(Memory<byte> track) =>
        Mp4Box.ReadHandler(track) is "text" or "sbtl" or "subt" or "subp" or "clcp"
            ? OmissionKind.Subtitles
            : OmissionKind.Data;

    /// <summary>The kind of one of those by its samples too, because drones log their flight as subtitles.</summary>
    public static async Task<OmissionKind> ClassifyAsync(
        ChunkStream file,
        Memory<byte> track,
        List<(long Start, long End)> ranges,
        CancellationToken cancellation
    )
    {
        if (Classify(track) == OmissionKind.Data)
            return OmissionKind.Data;
        var tally = new CueTally();
        var position = 0L;
        foreach (var (start, end) in ranges)
        {
            if (start < position)
                continue;
            var length = (int)Math.Clamp(end - start, 0, MaxReadBytes);
            tally.Add(ReadCues(await file.ReadAtAsync(start, length, cancellation)));
            position = start + length;
        }
        return tally.Kind;
    }

    /// <summary>The ranges of the file that have a track's samples, in their order.</summary>
    public static async Task<List<(long Start, long End)>> ListRangesAsync(
        ChunkStream file,
        Memory<byte> movie,
        Memory<byte> track,
        CancellationToken cancellation
    )
    {
        var runs = await Mp4Fragments.ListRunsAsync(file, movie, track, cancellation).ToListAsync(cancellation);
        return [.. Mp4Samples.ListChunks(track).Concat(runs).Order()];
    }

    // A sample is the length of its text, that text, and boxes that modify it. Empty ones fill the pauses.
    private static IEnumerable<string> ReadCues(byte[] samples)
    {
        for (var at = 0; at + 2 < samples.Length; )
        {
            var modifierBytes = MeasureModifier(samples.AsSpan(at));
            if (modifierBytes > 0)
            {
                at += modifierBytes;
                continue;
            }

            var length = Math.Min(BinaryPrimitives.ReadUInt16BigEndian(samples.AsSpan(at)), samples.Length - at - 2);
            if (length > 0)
                yield return Encoding.UTF8.GetString(samples, at + 2, length);
            at += 2 + length;
        }
    }

    private static int MeasureModifier(ReadOnlySpan<byte> rest) =>
        rest is [0, 0, _, _, _, _, _, _, ..] && Modifiers.Contains(Encoding.ASCII.GetString(rest[4..8]))
            ? BinaryPrimitives.ReadUInt16BigEndian(rest[2..])
            : 0;
}
