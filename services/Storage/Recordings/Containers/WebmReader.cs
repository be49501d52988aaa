using System.Buffers.Binary;
using System.Numerics;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>
/// Reads the length and size of a WebM or Matroska file from its first bytes (RFC 8794 and RFC 9559).
/// </summary>
internal static class WebmReader
{
    private const long Header = 0x1A45DFA3;
    private const long DocType = 0x4282;
    private const long Segment = 0x18538067;
    private const long Info = 0x1549A966;
    private const long TimestampScale = 0x2AD7B1;
    private const long Duration = 0x4489;
    private const long Tracks = 0x1654AE6B;
    private const long TrackEntry = 0xAE;
    private const long TrackNumber = 0xD7;
    private const long TrackType = 0x83;
    private const long CodecId = 0x86;
    private const long Video = 0xE0;
    private const long PixelWidth = 0xB0;
    private const long PixelHeight = 0xBA;

    // Browsers also record H.264 in WebM, and play it.
    private static readonly string[] WebCodecs =
    [
        "V_VP8",
        "V_VP9",
        "V_AV1",
        "V_MPEG4/ISO/AVC",
        "A_OPUS",
        "A_VORBIS",
        "A_PCM",
    ];

    public static bool Detect(ReadOnlyMemory<byte> start) =>
        DetectMatroska(start.Span) && Find(Find(start, Header), DocType).Span.StartsWith("webm"u8);

    public static bool DetectMatroska(ReadOnlySpan<byte> start) => start.StartsWith<byte>([0x1A, 0x45, 0xDF, 0xA3]);

    public static Result<ContainerFacts> Read(string id, ReadOnlyMemory<byte> start, long size)
    {
        var segment = ListElements(start).FirstOrDefault(element => element.Id == Segment);
        var tracks = ListElements(Find(segment.Content, Tracks)).Where(track => track.Id == TrackEntry).ToList();
        if (tracks.Count == 0 || segment.End > size)
            return new Problem(
                RecordingFaults.Describe(RecordingFault.Damaged),
                StatusCodes.Status422UnprocessableEntity
            );
        var video = tracks.Select(track => Find(track.Content, Video)).FirstOrDefault(found => !found.IsEmpty);
        var info = Find(segment.Content, Info);
        var units = Find(info, Duration).Span switch
        {
            { Length: 4 } single => BinaryPrimitives.ReadSingleBigEndian(single),
            { Length: 8 } wide => BinaryPrimitives.ReadDoubleBigEndian(wide),
            _ => 0,
        };
        var seconds = units * (ReadNumber(Find(info, TimestampScale).Span) ?? 1_000_000) / 1e9;
        var entries = tracks.ConvertAll(track => track.Content);
        var spare = ListSpareTracks(entries);
        var facts = new Recording
        {
            Id = id,
            Type = video.IsEmpty ? "audio/webm" : "video/webm",
            Size = size,
            Duration = seconds > 0 && double.IsFinite(seconds) ? seconds : null,
            Width = (int?)ReadNumber(Find(video, PixelWidth).Span),
            Height = (int?)ReadNumber(Find(video, PixelHeight).Span),
            Fault = spare.Count > 0 ? RecordingFault.HiddenData : FindFault(entries),
        };
        return new ContainerFacts(facts) { IsForeign = !Detect(start), SpareTracks = spare };
    }

    /// <summary>The kinds of the tracks that have neither video nor audio, by their numbers.</summary>
    public static Dictionary<long, OmissionKind> ListOtherTracks(ReadOnlyMemory<byte> start)
    {
        var kinds = new Dictionary<long, OmissionKind>();
        foreach (var track in ListElements(Find(Find(start, Segment), Tracks)).Where(one => one.Id == TrackEntry))
        {
            var type = ReadNumber(Find(track.Content, TrackType).Span);
            if (type > 2 && ReadNumber(Find(track.Content, TrackNumber).Span) is { } number)
                kinds[number] = type == 17 ? OmissionKind.Subtitles : OmissionKind.Data;
        }
        return kinds;
    }

    // The blocks of all tracks lie between each other. Type 1 is video, 2 is audio, and 17 is subtitles.
    private static List<Omission> ListSpareTracks(List<ReadOnlyMemory<byte>> tracks)
    {
        var types = tracks.ConvertAll(track => ReadNumber(Find(track, TrackType).Span));
        types.Remove(1);
        types.Remove(2);
        var kinds = types.Select(type =>
            type switch
            {
                1 => OmissionKind.OtherVideo,
                2 => OmissionKind.OtherSound,
                17 => OmissionKind.Subtitles,
                _ => OmissionKind.Data,
            }
        );
        return [.. kinds.Distinct().Select(kind => new Omission(kind))];
    }

    private static RecordingFault? FindFault(List<ReadOnlyMemory<byte>> tracks)
    {
        var codecs = tracks.Select(track => Encoding.ASCII.GetString(Find(track, CodecId).Span));
        var isPlayable = codecs.All(codec => WebCodecs.Any(known => codec.StartsWith(known, StringComparison.Ordinal)));
        return isPlayable ? null : RecordingFault.Unplayable;
    }

    public static ReadOnlyMemory<byte> Find(ReadOnlyMemory<byte> elements, long id) =>
        ListElements(elements).FirstOrDefault(element => element.Id == id).Content;

    // An element may reach beyond the bytes. A size with all bits set, as browsers record it, means unknown.
    public static IEnumerable<(long Id, ReadOnlyMemory<byte> Content, long? End)> ListElements(
        ReadOnlyMemory<byte> bytes
    )
    {
        var at = 0;
        while (ReadVariable(bytes.Span, ref at) is var (id, _) && ReadVariable(bytes.Span, ref at) is var (raw, marker))
        {
            var (size, start) = (raw - marker, at);
            at = (int)Math.Min(bytes.Length, start + size);
            yield return (id, bytes[start..at], size == marker - 1 ? null : start + size);
        }
    }

    /// <summary>Reads an id or a size. The first set bit, the marker, tells how many bytes it has.</summary>
    public static (long Raw, long Marker)? ReadVariable(ReadOnlySpan<byte> bytes, ref int at)
    {
        var length = at < bytes.Length && bytes[at] != 0 ? 8 - BitOperations.Log2(bytes[at]) : 0;
        if (length == 0 || at + length > bytes.Length)
            return null;
        at += length;
        return (ReadNumber(bytes[(at - length)..at])!.Value, 1L << (7 * length));
    }

    private static long? ReadNumber(ReadOnlySpan<byte> bytes)
    {
        var number = 0L;
        foreach (var part in bytes)
            number = (number << 8) | part;
        return bytes.Length is > 0 and <= 8 ? number : null;
    }
}
