namespace Broadsheet.Contracts;

/// <summary>The uploaded file of a recording, and the choices that editors have about it.</summary>
public sealed record RecordingSource
{
    /// <summary>Its sound tracks; empty until it is converted.</summary>
    public IReadOnlyList<RecordingTrack> Sounds { get; init; } = [];

    /// <summary>Its embedded subtitles that can become caption tracks.</summary>
    public IReadOnlyList<RecordingTrack> Subtitles { get; init; } = [];

    /// <summary>Whether the site still has the original.</summary>
    public bool HasOriginal { get; init; }

    /// <summary>Time at which the original is deleted; absent while it is the only copy.</summary>
    public DateTimeOffset? OriginalExpires { get; init; }

    /// <summary>Whether the site has a Transcoder and a file from which to convert again.</summary>
    public bool IsConvertible { get; init; }

    /// <summary>The parts of an earlier release's file that readers still get, and a conversion would remove.</summary>
    public IReadOnlyList<Omission> AtRisk { get; init; } = [];
}
