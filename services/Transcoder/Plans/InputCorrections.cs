using static System.FormattableString;

namespace Broadsheet.Transcoder.Plans;

/// <summary>The arguments before the input, for sources that ffmpeg would misread or reject.</summary>
internal static class InputCorrections
{
    // ffmpeg's default for -dts_delta_threshold, less a margin for the length of a packet.
    private const int ClockJumpSeconds = 9;

    public static string[] List(ConversionPlan plan, FfmpegAbilities abilities) =>
        plan.Video is { } video ? ConversionPlan.Split($"{ResetColours(video, abilities)} {KeepGap(plan)}") : [];

    // Version 7.1 rejects a colour tag with a reserved value, which some cameras write. 2 means unspecified.
    private static string ResetColours(ProbedStream video, FfmpegAbilities abilities)
    {
        if (video.ColorSpace != "reserved" || abilities.Lacks(FfmpegAbilities.InputBitstreamFilters))
            return "";
        var filter = video.CodecName switch
        {
            "h264" or "hevc" or "av1" => video.CodecName + "_metadata=matrix_coefficients=2",
            "mpeg2video" => "mpeg2_metadata=matrix_coefficients=2",
            "prores" => "prores_metadata=colorspace=bt709",
            "vp9" => "vp9_metadata=color_space=unknown",
            _ => "null",
        };
        // The tag is in the container, or in the stream's own headers.
        return Invariant($"-colorspace 2 -bsf:{video.Index} {filter}");
    }

    // ffmpeg takes a long gap in a broadcast for a jump of its clock, and closes it. But if one stream goes on
    // meanwhile, the other had a dropout.
    private static string KeepGap(ConversionPlan plan)
    {
        var gaps = plan.Streams.Select(stream => stream.Dropouts.LongestSeconds).ToList();
        var longest = gaps.Max();
        var isDropout = longest > ClockJumpSeconds && longest < plan.Duration && gaps.Min() < ClockJumpSeconds;
        return isDropout ? Invariant($"-dts_delta_threshold {longest + ClockJumpSeconds:0}") : "";
    }
}
