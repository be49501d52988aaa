namespace Broadsheet.Contracts;

/// <summary>A track of sound or subtitles in an uploaded recording.</summary>
/// <param name="Number">Its number among the tracks of its type, from 1.</param>
public sealed record RecordingTrack(int Number) : ExtensibleRecord
{
    /// <summary>Its language as a BCP 47 tag, if the file states it.</summary>
    public string? Language { get; init; }

    /// <summary>Whether it is in the file that readers play.</summary>
    public bool IsPublished { get; init; }
}
