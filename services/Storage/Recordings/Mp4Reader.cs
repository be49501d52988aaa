using System.Buffers.Binary;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings;

/// <summary>
/// Reads the length and size of an MP4 file (ISO/IEC 14496-12), and blanks its metadata. Phones store the place of
/// a recording there.
/// </summary>
internal static class Mp4Reader
{
    // Ten hours of video need about 30 MB.
    private const int MaxMovieBytes = 64 << 20;

    private static readonly Problem Incomplete = new(
        "The MP4 file is incomplete or damaged. Export or copy it again.",
        StatusCodes.Status422UnprocessableEntity
    );

    /// <summary>Whether the file begins as MP4. QuickTime, HEIC and AVIF have the same first box.</summary>
    public static bool Detect(ReadOnlySpan<byte> start) =>
        start.Length >= 12
        && start[4..8].SequenceEqual("ftyp"u8)
        && Encoding.ASCII.GetString(start[8..12]) is not ("qt  " or "heic" or "heix" or "mif1" or "avif" or "avis");

    public static async Task<Result<Recording>> ReadAsync(string id, ChunkStream file, CancellationToken cancellation)
    {
        Recording? found = null;
        var header = new byte[16];
        for (long at = 0; at + 8 <= file.Length; )
        {
            file.Position = at;
            var read = await file.ReadAtLeastAsync(header, header.Length, false, cancellation);
            if (ReadHeader(header.AsSpan(0, read), file.Length - at) is not var (type, headerBytes, size))
                return Incomplete;
            if (type == "moov" || IsMetadata(type))
            {
                if (size > MaxMovieBytes)
                    return Incomplete;
                var box = new byte[size];
                file.Position = at;
                await file.ReadExactlyAsync(box, cancellation);
                if (type == "moov")
                    found ??= ReadMovie(id, box.AsMemory(headerBytes));
                if (BlankMetadata(box))
                    await file.OverwriteAsync(at, box, cancellation);
            }
            at += size;
        }
        return found is null ? Incomplete : found with { Size = file.Length };
    }

    private static Recording? ReadMovie(string id, Memory<byte> movie)
    {
        var tracks = FindBoxes(movie, "trak").ToList();
        var video = tracks.Find(track => HasHandler(track, "vide"));
        if (video.IsEmpty && !tracks.Exists(track => HasHandler(track, "soun")))
            return null;
        var (width, height) = ReadSize(FindBoxes(video, "tkhd").FirstOrDefault().Span);
        return new()
        {
            Id = id,
            Type = video.IsEmpty ? "audio/mp4" : "video/mp4",
            Duration = ReadDuration(movie),
            Width = width,
            Height = height,
        };
    }

    private static bool HasHandler(Memory<byte> track, string handler) =>
        FindBoxes(track, "mdia")
            .SelectMany(media => FindBoxes(media, "hdlr"))
            .Any(box => box.Length >= 12 && Encoding.ASCII.GetString(box.Span[8..12]) == handler);

    // The movie header of a fragmented file counts only the samples before the first fragment. The whole length is in
    // the optional box mehd (section 8.8.2).
    private static double? ReadDuration(Memory<byte> movie)
    {
        var header = FindBoxes(movie, "mvhd").FirstOrDefault().Span;
        if (header.Length < 32)
            return null;
        var scaleAt = header[0] == 1 ? 20 : 12;
        var scale = BinaryPrimitives.ReadInt32BigEndian(header[scaleAt..]);
        var units = FindBoxes(movie, "mvex").ToList() is [var extension, ..]
            ? ReadUnits(FindBoxes(extension, "mehd").FirstOrDefault().Span, 4)
            : ReadUnits(header, scaleAt + 4);
        return scale > 0 && units > 0 ? (double)units / scale : null;
    }

    // Version 1 of a box has times of 64 bits. All bits set mean unknown, and are read as -1.
    private static long ReadUnits(ReadOnlySpan<byte> box, int at) =>
        box switch
        {
            [1, ..] when box.Length >= at + 8 => BinaryPrimitives.ReadInt64BigEndian(box[at..]),
            [not 1, ..] when box.Length >= at + 4 => BinaryPrimitives.ReadInt32BigEndian(box[at..]),
            _ => 0,
        };

    // The header ends with a matrix of nine numbers and the size. An upright phone video is stored on its side, and
    // the matrix turns it.
    private static (int?, int?) ReadSize(ReadOnlySpan<byte> header)
    {
        if (header.Length < 84)
            return (null, null);
        int width = BinaryPrimitives.ReadUInt16BigEndian(header[^8..]);
        int height = BinaryPrimitives.ReadUInt16BigEndian(header[^4..]);
        return BinaryPrimitives.ReadInt32BigEndian(header[^44..]) == 0 ? (height, width) : (width, height);
    }

    private static bool IsMetadata(string type) => type is "udta" or "meta" or "uuid";

    // A blank box keeps its size, so that the offsets of the samples stay right.
    private static bool BlankMetadata(Memory<byte> boxes, int depth = 0)
    {
        var isChanged = false;
        foreach (var (type, whole, content) in ListBoxes(boxes))
            if (IsMetadata(type))
            {
                "free"u8.CopyTo(whole.Span[4..]);
                content.Span.Clear();
                isChanged = true;
            }
            else if ((depth, type) is (0, "moov") or (1, "trak"))
                isChanged |= BlankMetadata(content, depth + 1);
        return isChanged;
    }

    private static IEnumerable<Memory<byte>> FindBoxes(Memory<byte> boxes, string type) =>
        ListBoxes(boxes).Where(box => box.Type == type).Select(box => box.Content);

    private static IEnumerable<(string Type, Memory<byte> Whole, Memory<byte> Content)> ListBoxes(Memory<byte> boxes)
    {
        while (ReadHeader(boxes.Span, boxes.Length) is var (type, headerBytes, size))
        {
            yield return (type, boxes[..(int)size], boxes[headerBytes..(int)size]);
            boxes = boxes[(int)size..];
        }
    }

    // Size 1 means that 64 bits follow, size 0 that the box takes the rest. Null if the box does not fit.
    private static (string Type, int HeaderBytes, long Size)? ReadHeader(ReadOnlySpan<byte> bytes, long remaining)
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
            ? (Encoding.Latin1.GetString(bytes[4..8]), headerBytes, size)
            : null;
    }
}
