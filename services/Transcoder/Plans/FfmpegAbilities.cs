namespace Broadsheet.Transcoder.Plans;

/// <summary>The parts that an installation of ffmpeg was built with. A version's number does not tell them.</summary>
/// <param name="Names">Each as its kind and its name, such as <c>decoder hevc</c> or <c>filter zscale</c>.</param>
internal sealed record FfmpegAbilities(IReadOnlySet<string> Names)
{
    public const string Zscale = "filter zscale";

    /// <summary>From version 8, the filter scale can stand in for zscale.</summary>
    public const string ColourScale = "option out_transfer";

    /// <summary>From version 7, a stream's headers can be corrected before they are decoded.</summary>
    public const string InputBitstreamFilters = "option bsf";

    public const string Deinterlacer = "filter bwdif";

    private static readonly string[] Essential = ["encoder libx264", "encoder aac", "encoder mjpeg", "decoder h264"];

    private static readonly Dictionary<string, string> Uses = new()
    {
        [Zscale] = "HDR video from phones",
        [Deinterlacer] = "interlaced video",
        ["decoder hevc"] = "HEVC video from phones",
        ["encoder webvtt"] = "embedded subtitles",
    };

    /// <summary>Whether it can make the files that every video needs.</summary>
    public bool CanConvert => Names.IsSupersetOf(Essential);

    /// <summary>Whether it has neither this ability nor one that stands in for it.</summary>
    public bool Lacks(string name) => !Names.Contains(name) && !(name == Zscale && Names.Contains(ColourScale));

    /// <summary>A sentence for each missing ability that publishers commonly need; null if there is none.</summary>
    public string? DescribeGaps()
    {
        var gaps = Essential
            .Concat(Uses.Keys)
            .Where(Lacks)
            .Select(name =>
                $"ffmpeg lacks the {name}, so it cannot convert {Uses.GetValueOrDefault(name, "any file")}."
            )
            .ToList();
        return gaps is [] ? null : string.Join(' ', gaps);
    }
}
