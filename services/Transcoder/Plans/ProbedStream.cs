using System.Globalization;

namespace Broadsheet.Transcoder.Plans;

/// <summary>A stream in ffprobe's answer. The names are ffprobe's, except for our own findings.</summary>
internal sealed record ProbedStream
{
    public int Index { get; init; }

    public string? CodecType { get; init; }

    public string? CodecName { get; init; }

    public string? CodecTagString { get; init; }

    public string? Profile { get; init; }

    public int Width { get; init; }

    public int Height { get; init; }

    public string? PixFmt { get; init; }

    public string? FieldOrder { get; init; }

    public string? ColorTransfer { get; init; }

    public string? ColorSpace { get; init; }

    public string? ColorPrimaries { get; init; }

    /// <summary>1 if broadcast captions travel inside the video.</summary>
    public int ClosedCaptions { get; init; }

    public string? SampleAspectRatio { get; init; }

    public string? AvgFrameRate { get; init; }

    public int Channels { get; init; }

    public string? ChannelLayout { get; init; }

    /// <summary>Number of frames that could be decoded, if ffprobe was asked to count.</summary>
    public long NbReadFrames { get; init; }

    public long NbReadPackets { get; init; }

    /// <summary>Bits per second.</summary>
    public double? BitRate { get; init; }

    /// <summary>Length in seconds.</summary>
    public double? Duration { get; init; }

    public Dictionary<string, int> Disposition { get; init; } = [];

    public Dictionary<string, string> Tags { get; init; } = [];

    public IReadOnlyList<SideData> SideDataList { get; init; } = [];

    /// <summary>A finding: whether it is silent throughout.</summary>
    public bool IsSilent { get; init; }

    /// <summary>A finding: the gaps between its packets.</summary>
    public Dropouts Dropouts { get; init; }

    /// <summary>A finding: its subtitles as WebVTT; null if they cannot be read.</summary>
    public string? Text { get; init; }

    /// <summary>A finding: whether its subtitles are a drone's positions.</summary>
    public bool IsPositionLog { get; init; }

    public bool HasKnownCodec => CodecName is not (null or "none" or "unknown" or "apple_apac");

    public bool IsDefault => Disposition.GetValueOrDefault("default") == 1;

    /// <summary>Whether it is uncompressed mono. Studios and cameras store each channel as such a track.</summary>
    public bool IsStudioChannel => Channels == 1 && CodecName?.StartsWith("pcm_", StringComparison.Ordinal) == true;

    /// <summary>Its language as a BCP 47 tag, if the file states it.</summary>
    public string? Language => TrackLanguage.ToTag(Tags.GetValueOrDefault("language"));

    public bool IsInterlaced => FieldOrder is "tt" or "bb" or "tb" or "bt";

    /// <summary>Whether it has the transfer curve PQ or HLG.</summary>
    public bool IsHdr => ColorTransfer is "smpte2084" or "arib-std-b67";

    /// <summary>The width of a pixel divided by its height.</summary>
    public double PixelAspect => ReadFraction(SampleAspectRatio) ?? 1;

    public double? FramesPerSecond => ReadFraction(AvgFrameRate);

    /// <summary>Whether it is a cover, or the pictures of a podcast's chapters.</summary>
    public bool IsPicture => Disposition.GetValueOrDefault("attached_pic") == 1;

    /// <summary>Its size on the screen: with square pixels, and upright.</summary>
    public (double Width, double Height) GetDisplaySize()
    {
        var isSideways = SideDataList.Any(data => Math.Abs(Math.Round(data.Rotation)) % 180 == 90);
        return isSideways ? (Height, Width * PixelAspect) : (Width * PixelAspect, Height);
    }

    private static double? ReadFraction(string? text) =>
        text?.Split(':', '/') is [var above, var below]
        && int.TryParse(above, CultureInfo.InvariantCulture, out var numerator)
        && int.TryParse(below, CultureInfo.InvariantCulture, out var denominator)
        && numerator > 0
        && denominator > 0
            ? (double)numerator / denominator
            : null;

    /// <summary>The display matrix, with its rotation in degrees.</summary>
    internal sealed record SideData(double Rotation = 0);
}
