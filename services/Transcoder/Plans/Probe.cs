using System.Text.Json;
using System.Text.Json.Serialization;

namespace Broadsheet.Transcoder.Plans;

/// <summary>ffprobe's answer about a file.</summary>
internal sealed record Probe(IReadOnlyList<ProbedStream> Streams, Probe.ProbedFormat Format)
{
    /// <summary>The value of <c>-show_entries</c>. Of the tags, it asks for those that a person would miss.</summary>
    public const string Entries =
        "format=format_name,duration,bit_rate:stream=index,codec_type,codec_name,profile,width,height,pix_fmt,"
        + "field_order,color_transfer,sample_aspect_ratio,avg_frame_rate,channels,bit_rate,duration,"
        + "channel_layout,color_space,color_primaries,codec_tag_string,closed_captions,nb_read_frames,nb_read_packets"
        + ":stream_disposition=default,attached_pic:stream_tags=language,title,artist:stream_side_data=rotation"
        + ":chapter=start_time,end_time:chapter_tags=title"
        + ":format_tags=title,artist,album,comment,description,copyright,lyrics";

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        NumberHandling = JsonNumberHandling.AllowReadingFromString,
    };

    public IReadOnlyList<ProbedChapter> Chapters { get; init; } = [];

    /// <summary>The number of a stream among those of its type, from 1. Scrubbing does not shift it.</summary>
    public int GetNumber(ProbedStream stream) =>
        Streams.Count(other => other.CodecType == stream.CodecType && other.Index <= stream.Index);

    /// <summary>The answer with further findings about one of its streams.</summary>
    public Probe Replace(ProbedStream stream) =>
        this with
        {
            Streams = [.. Streams.Select(other => other.Index == stream.Index ? stream : other)],
        };

    public static Probe Parse(string json) => JsonSerializer.Deserialize<Probe>(json, Json)!;

    /// <summary>The container, with its length in seconds and its bits per second.</summary>
    internal sealed record ProbedFormat(string FormatName, double? Duration = null, double? BitRate = null)
    {
        public Dictionary<string, string> Tags { get; init; } = [];
    }

    /// <summary>A chapter, with its times in seconds. Its only tag is its title.</summary>
    internal sealed record ProbedChapter(double StartTime = 0, double EndTime = 0)
    {
        public Dictionary<string, string> Tags { get; init; } = [];
    }
}
