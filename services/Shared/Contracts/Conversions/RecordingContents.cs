namespace Broadsheet.Contracts;

/// <summary>The account that a conversion gives of its source.</summary>
public sealed record RecordingContents : ExtensibleRecord
{
    /// <summary>The sound tracks from which an editor can choose.</summary>
    public IReadOnlyList<RecordingTrack> Sounds { get; init; } = [];

    /// <summary>The embedded subtitles that were read.</summary>
    public IReadOnlyList<RecordingTrack> Subtitles { get; init; } = [];

    /// <summary>The parts that are not in the result.</summary>
    public IReadOnlyList<Omission> Omissions { get; init; } = [];
}
