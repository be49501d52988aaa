using System.Buffers.Binary;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>Finds a track's samples by its tables of offsets, counts and sizes (sections 8.7.3 to 8.7.5).</summary>
internal static class Mp4Samples
{
    /// <summary>The ranges of the file in which samples of the track follow each other.</summary>
    public static IEnumerable<(long Start, long End)> ListChunks(Memory<byte> track)
    {
        var tables = Mp4Box.Find(track, "mdia", "minf", "stbl");
        var runs = Mp4Box.Find(tables, "stsc");
        var sizes = Mp4Box.Find(tables, "stsz");
        var fixedSize = ReadNumber(sizes, 1);
        var run = 0;
        var sample = 0L;
        foreach (var (index, offset) in ListOffsets(tables).Index())
        {
            // Each run is three numbers: its first chunk, counted from 1, its samples per chunk, and a description.
            if (ReadNumber(runs, 2 + 3 * (run + 1)) == index + 1)
                run++;
            var count = ReadNumber(runs, 3 + 3 * run);
            var length = Math.Min(count, int.MaxValue) * Math.Min(fixedSize, int.MaxValue);
            for (; fixedSize == 0 && count > 0 && 3 + sample < sizes.Length / 4; count--)
                length += ReadNumber(sizes, 3 + sample++);
            yield return (offset, offset + length);
        }
    }

    private static IEnumerable<long> ListOffsets(Memory<byte> tables)
    {
        var narrow = Mp4Box.Find(tables, "stco");
        for (var index = 2; index < narrow.Length / 4; index++)
            yield return ReadNumber(narrow, index);
        var wide = Mp4Box.Find(tables, "co64");
        for (var index = 2; index + 1 < wide.Length / 4; index += 2)
            yield return (ReadNumber(wide, index) << 32) | ReadNumber(wide, index + 1);
    }

    /// <summary>Reads a box as a row of 32-bit numbers. Beyond its end they are 0.</summary>
    public static long ReadNumber(Memory<byte> table, long index) =>
        index < table.Length / 4 ? BinaryPrimitives.ReadUInt32BigEndian(table.Span[(int)(index * 4)..]) : 0;
}
