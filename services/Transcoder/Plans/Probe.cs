using System.Text.Json;
using System.Text.Json.Serialization;

namespace Broadsheet.Transcoder.Plans;

/// <summary>ffprobe's answer about a file.</summary>
internal sealed record Probe(IReadOnlyList<ProbedStream> Streams, Probe.ProbedFormat Format)
{
    /// <summary>
    /// The value of <c>-show_entries</c>. It leaves out the file's own texts, which can be of any size.
    /// </summary>
    public const string Entries =
        "format=format_name,duration,bit_rate:stream=index,codec_type,codec_name,profile,width,height,pix_fmt,"
        + "field_order,color_transfer,sample_aspect_ratio,avg_frame_rate,channels,bit_rate,duration"
        + ":stream_disposition=default,attached_pic:stream_tags=language:stream_side_data=rotation";

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        NumberHandling = JsonNumberHandling.AllowReadingFromString,
    };

    public static Probe Parse(string json) => JsonSerializer.Deserialize<Probe>(json, Json)!;

    /// <summary>The container, with its length in seconds and its bits per second.</summary>
    internal sealed record ProbedFormat(string FormatName, double? Duration = null, double? BitRate = null);
}
