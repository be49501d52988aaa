using System.Numerics;
using System.Runtime.CompilerServices;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>Finds a track's samples in the fragments of a file (ISO/IEC 14496-12, section 8.8).</summary>
internal static class Mp4Fragments
{
    // Flags of tfhd. Its optional fields follow in this order.
    private const uint HasBaseOffset = 0x1;
    private const uint HasDescription = 0x2;
    private const uint HasDefaultDuration = 0x8;
    private const uint HasDefaultSize = 0x10;
    private const uint IsBasedOnFragment = 0x20000;

    // Flags of trun.
    private const uint HasOffset = 0x1;
    private const uint HasFirstFlags = 0x4;
    private const uint HasDurations = 0x100;
    private const uint HasSizes = 0x200;
    private const uint SampleFields = 0xF00;

    /// <summary>The ranges of the file in which samples of the track follow each other.</summary>
    public static async IAsyncEnumerable<(long Start, long End)> ListRunsAsync(
        ChunkStream file,
        Memory<byte> movie,
        Memory<byte> track,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        var trackId = Mp4Tracks.ReadId(track);
        var defaults = Mp4Box.FindAll(Mp4Box.Find(movie, "mvex"), "trex").ToList();
        await foreach (var box in Mp4Box.ListAsync(file, cancellation))
        {
            if (box.Type != "moof")
                continue;
            var fragment = await box.ReadContentAsync(file, cancellation);
            foreach (var run in ListRuns(fragment, box.Start, defaults).Where(run => run.TrackId == trackId))
                yield return (run.Start, run.End);
        }
    }

    // A run without an offset begins where the one before ends, also in another track.
    private static IEnumerable<(uint TrackId, long Start, long End)> ListRuns(
        Memory<byte> fragment,
        long fragmentStart,
        List<Memory<byte>> defaults
    )
    {
        var next = fragmentStart;
        foreach (var part in Mp4Box.FindAll(fragment, "traf"))
        {
            var header = Mp4Box.Find(part, "tfhd");
            var flags = ReadNumber(header, 0);
            var trackId = ReadNumber(header, 1);
            if ((flags & HasBaseOffset) != 0)
                next = ((long)ReadNumber(header, 2) << 32) | ReadNumber(header, 3);
            else if ((flags & IsBasedOnFragment) != 0)
                next = fragmentStart;
            var origin = next;
            var sizeIndex = 2 + 2 * Count(flags, HasBaseOffset) + Count(flags, HasDescription | HasDefaultDuration);
            var defaultSize =
                (flags & HasDefaultSize) != 0
                    ? ReadNumber(header, sizeIndex)
                    : ReadNumber(defaults.Find(entry => ReadNumber(entry, 1) == trackId), 4);
            foreach (var run in Mp4Box.FindAll(part, "trun"))
            {
                var start = (ReadNumber(run, 0) & HasOffset) != 0 ? origin + (int)ReadNumber(run, 2) : next;
                next = start + SumSizes(run, defaultSize);
                yield return (trackId, start, next);
            }
        }
    }

    private static long SumSizes(Memory<byte> run, uint defaultSize)
    {
        var flags = ReadNumber(run, 0);
        if ((flags & HasSizes) == 0)
            return Math.Min(ReadNumber(run, 1), int.MaxValue) * (long)defaultSize;
        var sum = 0L;
        var first = 2 + Count(flags, HasOffset | HasFirstFlags | HasDurations);
        for (var index = first; index < run.Length / 4; index += Count(flags, SampleFields))
            sum += ReadNumber(run, index);
        return sum;
    }

    private static int Count(uint flags, uint fields) => BitOperations.PopCount(flags & fields);

    private static uint ReadNumber(Memory<byte> box, int index) => (uint)Mp4Samples.ReadNumber(box, index);
}
