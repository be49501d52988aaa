namespace Broadsheet.Contracts;

/// <summary>
/// The files that readers get of an uploaded video or audio file. The site sets it in every article that has the
/// recording, and keeps it current.
/// </summary>
public sealed record Playback : ExtensibleRecord
{
    /// <summary>Whether readers can play it. False until an upload that needs conversion has been converted.</summary>
    public bool IsReady { get; init; }

    /// <summary>Path of the file to play. It differs from the recording's URL if a better file was made.</summary>
    public required string Path { get; init; }

    /// <summary>Media type of that file.</summary>
    public required string Type { get; init; }

    /// <summary>Its size in bytes; absent until it is ready.</summary>
    public long? Size { get; init; }

    /// <summary>Length in seconds, if known.</summary>
    public double? Duration { get; init; }

    /// <summary>Width of a video in pixels, as it is shown.</summary>
    public int? Width { get; init; }

    /// <summary>Height of a video in pixels, as it is shown.</summary>
    public int? Height { get; init; }

    /// <summary>A frame of the video. It has the recording's id, so every rule for that id covers it too.</summary>
    public Picture? Poster { get; init; }

    /// <summary>Path of the copy for slow connections; absent if there is none.</summary>
    public string? LightPath { get; init; }

    /// <summary>Size of that copy in bytes.</summary>
    public long? LightSize { get; init; }
}
