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
}
