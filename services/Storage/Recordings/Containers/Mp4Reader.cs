using System.Buffers.Binary;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>Reads the length, size and codecs of an MP4 or QuickTime file (ISO/IEC 14496-12).</summary>
internal static class Mp4Reader
{
    // The fields of a visual sample entry, which its boxes follow (section 12.1.3).
    private const int VisualEntryBytes = 78;

    // Encoders skip a few frames of their own, and the tracks of a camera differ a little in length.
    private const double MaxSkippedSeconds = 0.5;

    private static readonly Problem Incomplete = new Problem(
        "The MP4 file is incomplete or damaged. Export or copy it again.",
        StatusCodes.Status422UnprocessableEntity
    ).WithCode("damagedFile");

    /// <summary>Whether the file begins as MP4. QuickTime, HEIC and AVIF have the same first box.</summary>
    public static bool Detect(ReadOnlySpan<byte> start) =>
        start.Length >= 12
        && start[4..8].SequenceEqual("ftyp"u8)
        && Encoding.ASCII.GetString(start[8..12]) is not ("qt  " or "heic" or "heix" or "mif1" or "avif" or "avis");

    /// <summary>Whether the file begins as QuickTime, whose older files have no box for their type.</summary>
    public static bool DetectQuickTime(ReadOnlySpan<byte> start) =>
        start.Length >= 12
        && (
            start[4..12].SequenceEqual("ftypqt  "u8)
            || Encoding.ASCII.GetString(start[4..8]) is "moov" or "mdat" or "wide"
            // These boxes are small, which tells them from a text with the same word.
            || (start[0] == 0 && Encoding.ASCII.GetString(start[4..8]) is "free" or "skip" or "pnot" or "junk")
        );

    public static async Task<Result<ContainerFacts>> ReadAsync(
        string id,
        ChunkStream file,
        CancellationToken cancellation
    )
    {
        byte[]? movie = null;
        var isIndexFirst = true;
        try
        {
            await foreach (var box in Mp4Box.ListAsync(file, cancellation))
                if (box.Type == "moov")
                    movie ??= await box.ReadContentAsync(file, cancellation);
                else if (box.Type == "mdat" && movie is null)
                    isIndexFirst = false;
                else if (box is { Type: "moof", Size: > Mp4Box.MaxIndexBytes })
                    return Incomplete;
        }
        catch (InvalidDataException)
        {
            return Incomplete;
        }
        if (ReadMovie(id, movie) is not { } facts)
            return Incomplete;
        return new ContainerFacts(facts with { Size = file.Length })
        {
            IsStreamable = isIndexFirst && !IsFragmented(movie),
            IsTrimmed = IsTrimmed(movie),
            SpareTracks = ListSpareTracks(movie),
        };
    }

    private static Recording? ReadMovie(string id, Memory<byte> movie)
    {
        var tracks = Mp4Box.FindAll(movie, "trak").ToLookup(Mp4Box.ReadHandler);
        if (!tracks.Contains("vide") && !tracks.Contains("soun"))
            return null;
        var (width, height) = ReadSize(Mp4Box.Find(tracks["vide"].FirstOrDefault(), "tkhd").Span);
        return new()
        {
            Id = id,
            Type = tracks.Contains("vide") ? "video/mp4" : "audio/mp4",
            Duration = ReadDuration(movie),
            Width = width,
            Height = height,
            Fault = FindFault(movie, tracks),
        };
    }

    private static RecordingFault? FindFault(Memory<byte> movie, ILookup<string, Memory<byte>> tracks)
    {
        // A fragmented file keeps such a track even when its samples are blanked.
        if (IsFragmented(movie) && Mp4Tracks.ListOthers(movie).Count > 0)
            return RecordingFault.HiddenData;
        var videos = tracks["vide"].Where(IsMoving).ToList();
        if (videos.Count > 0 && !videos.Exists(HasWebCodec))
            return RecordingFault.Unplayable;
        if (tracks.Contains("soun") && !tracks["soun"].Any(HasWebCodec))
            return RecordingFault.Unplayable;
        return ListSpareTracks(movie).Count > 0 || IsTrimmed(movie) ? RecordingFault.HiddenData : null;
    }

    // Podcasts keep the pictures of their chapters in a video track, which players pass over.
    private static bool IsMoving(Memory<byte> video) => Mp4Box.FindSampleEntry(video).Type is not ("jpeg" or "png ");

    // Players use one track of each kind. A studio's second one may have talkback, or the words that were bleeped.
    private static List<Omission> ListSpareTracks(Memory<byte> movie)
    {
        var tracks = Mp4Box.FindAll(movie, "trak").ToLookup(Mp4Box.ReadHandler);
        var kinds = new List<OmissionKind>();
        if (tracks["soun"].Count() > 1)
            kinds.Add(OmissionKind.OtherSound);
        if (tracks["vide"].Count(IsMoving) > 1)
            kinds.Add(OmissionKind.OtherVideo);
        if (IsFragmented(movie))
            kinds.AddRange(Mp4Tracks.ListOthers(movie).Select(Mp4Tracks.Classify).Distinct());
        return kinds.ConvertAll(kind => new Omission(kind));
    }

    // A cut without encoding keeps the frames, and lets players skip them by an edit list (section 8.6.6).
    private static bool IsTrimmed(Memory<byte> movie)
    {
        var scale = ReadTime(Mp4Box.Find(movie, "mvhd").Span).Scale;
        return Mp4Box
            .FindAll(movie, "trak")
            .Any(track =>
            {
                var stored = ReadTime(Mp4Box.Find(track, "mdia", "mdhd").Span);
                var shown = SumEdits(Mp4Box.Find(track, "edts", "elst").Span);
                return Mp4Box.ReadHandler(track) is "vide" or "soun"
                    && shown > 0
                    && (double)stored.Units / stored.Scale - (double)shown / scale > MaxSkippedSeconds;
            });
    }

    // Each edit is its length, its start, and a rate. A start of -1 is a pause.
    private static long SumEdits(ReadOnlySpan<byte> list)
    {
        var width = list is [1, ..] ? 8 : 4;
        var sum = 0L;
        for (var at = 8; at + 2 * width + 4 <= list.Length; at += 2 * width + 4)
            sum += ReadUnits(list, at + width) < 0 ? 0 : ReadUnits(list, at);
        return sum;
    }

    // The headers of a movie and of a track's media begin alike.
    private static (int Scale, long Units) ReadTime(ReadOnlySpan<byte> header)
    {
        var scaleAt = header is [1, ..] ? 20 : 12;
        if (header.Length < scaleAt + 4)
            return default;
        return (BinaryPrimitives.ReadInt32BigEndian(header[scaleAt..]), ReadUnits(header, scaleAt + 4));
    }

    private static bool HasWebCodec(Memory<byte> track)
    {
        var (codec, entry) = Mp4Box.FindSampleEntry(track);
        if (codec is not ("avc1" or "avc3"))
            return codec is "vp09" or "av01" or "mp4a" or ".mp3" or "Opus" or "fLaC";
        // The profiles above High (100) have ten bits or 4:2:2, which only some devices decode.
        var configuration = Mp4Box.Find(entry[Math.Min(VisualEntryBytes, entry.Length)..], "avcC");
        return configuration.Span is [_, 66 or 77 or 88 or 100, ..];
    }

    public static bool IsFragmented(Memory<byte> movie) => Mp4Box.FindAll(movie, "mvex").Any();

    // The movie header of a fragmented file counts only the samples before the first fragment. The whole length is in
    // the optional box mehd (section 8.8.2).
    private static double? ReadDuration(Memory<byte> movie)
    {
        var (scale, units) = ReadTime(Mp4Box.Find(movie, "mvhd").Span);
        if (IsFragmented(movie))
            units = ReadUnits(Mp4Box.Find(movie, "mvex", "mehd").Span, 4);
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
}
