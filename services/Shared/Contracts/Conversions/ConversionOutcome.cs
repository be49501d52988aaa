namespace Broadsheet.Contracts;

/// <summary>The end of a Transcoder's work on a <see cref="ConversionClaim"/>.</summary>
public sealed record ConversionOutcome
{
    /// <summary>The reason for a failure; null after a success.</summary>
    public RecordingFault? Fault { get; init; }

    /// <summary>Whether the Transcoder is stopping. That counts as no attempt.</summary>
    public bool IsReleased { get; init; }

    /// <summary>Whether the video is large enough for a light copy.</summary>
    public bool NeedsLightCopy { get; init; }

    /// <summary>The ability that ffmpeg lacks for this file, such as <c>decoder hevc</c>.</summary>
    public string? MissingAbility { get; init; }

    /// <summary>The account of the source; null after a failure or a light copy.</summary>
    public RecordingContents? Contents { get; init; }

    /// <summary>The texts of <see cref="RecordingContents.Subtitles"/> as WebVTT, in the same order.</summary>
    public IReadOnlyList<string> SubtitleTexts { get; init; } = [];
}
