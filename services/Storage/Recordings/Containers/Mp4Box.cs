using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Text;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>A box of an MP4 or QuickTime file (ISO/IEC 14496-12, section 4.2), and the search for boxes.</summary>
/// <param name="Type">Its four letters.</param>
/// <param name="Start">Its position in the file, or in its parent's content.</param>
/// <param name="HeaderBytes">Size of its header.</param>
/// <param name="Size">Size with the header.</param>
internal readonly record struct Mp4Box(string Type, long Start, int HeaderBytes, long Size)
{
    /// <summary>The largest index that is read. Ten hours of video need about 30 MB.</summary>
    public const int MaxIndexBytes = 64 << 20;

    /// <summary>The boxes at the top of a file.</summary>
    /// <exception cref="InvalidDataException">A box reaches beyond the file.</exception>
    public static async IAsyncEnumerable<Mp4Box> ListAsync(
        ChunkStream file,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        for (long at = 0; at + 8 <= file.Length; )
        {
            var header = await file.ReadAtAsync(at, 16, cancellation);
            var box = ReadHeader(header, at, file.Length - at) ?? throw new InvalidDataException();
            yield return box;
            at += box.Size;
        }
    }

    /// <summary>The boxes in the content of another.</summary>
    public static IEnumerable<(string Type, Memory<byte> Whole, Memory<byte> Content)> List(Memory<byte> boxes)
    {
        while (ReadHeader(boxes.Span, 0, boxes.Length) is { } box)
        {
            yield return (box.Type, boxes[..(int)box.Size], boxes[box.HeaderBytes..(int)box.Size]);
            boxes = boxes[(int)box.Size..];
        }
    }

    /// <summary>The contents of all boxes of a type.</summary>
    public static IEnumerable<Memory<byte>> FindAll(Memory<byte> boxes, string type) =>
        List(boxes).Where(box => box.Type == type).Select(box => box.Content);

    /// <summary>The content of the first box at a path of types; empty if there is none.</summary>
    public static Memory<byte> Find(Memory<byte> boxes, params string[] path) =>
        path.Aggregate(boxes, (parent, type) => FindAll(parent, type).FirstOrDefault());

    /// <summary>The kind of a track: <c>vide</c>, <c>soun</c>, or that of text or data.</summary>
    public static string ReadHandler(Memory<byte> track)
    {
        var handler = Find(track, "mdia", "hdlr");
        return handler.Length >= 12 ? Encoding.ASCII.GetString(handler.Span[8..12]) : "";
    }

    /// <summary>
    /// The first sample entry of a track, whose type names the codec. The type is null if it has none.
    /// </summary>
    public static (string? Type, Memory<byte> Content) FindSampleEntry(Memory<byte> track)
    {
        var descriptions = Find(track, "mdia", "minf", "stbl", "stsd");
        var entry = List(descriptions[Math.Min(8, descriptions.Length)..]).FirstOrDefault();
        return (entry.Type, entry.Content);
    }

    /// <summary>Reads the content of an index: <c>moov</c> or <c>moof</c>.</summary>
    /// <exception cref="InvalidDataException">It is larger than that of any real file.</exception>
    public Task<byte[]> ReadContentAsync(ChunkStream file, CancellationToken cancellation) =>
        Size > MaxIndexBytes
            ? throw new InvalidDataException()
            : file.ReadAtAsync(Start + HeaderBytes, (int)Size - HeaderBytes, cancellation);

    // Size 1 means that 64 bits follow, size 0 that the box takes the rest. Null if the box does not fit.
    private static Mp4Box? ReadHeader(ReadOnlySpan<byte> bytes, long start, long remaining)
    {
        if (bytes.Length < 8)
            return null;
        var (headerBytes, size) = BinaryPrimitives.ReadUInt32BigEndian(bytes) switch
        {
            0 => (8, remaining),
            1 when bytes.Length >= 16 => (16, BinaryPrimitives.ReadInt64BigEndian(bytes[8..])),
            var stated => (8, stated),
        };
        return size >= headerBytes && size <= remaining
            ? new(Encoding.Latin1.GetString(bytes[4..8]), start, headerBytes, size)
            : null;
    }
}
