namespace Broadsheet.Contracts;

/// <summary>The state of a picture or a recording in Storage.</summary>
/// <param name="Id">Id of the medium.</param>
/// <param name="IsStored">False if it was killed, erased or never stored.</param>
/// <param name="IsWithdrawn">Whether only withdrawn articles use it, so that readers cannot load it.</param>
public sealed record MediumStatus(string Id, bool IsStored, bool IsWithdrawn)
{
    /// <summary>The files of a video or an audio file.</summary>
    public Playback? Playback { get; init; }

    /// <summary>Its conversion, while that is unfinished.</summary>
    public ConversionStatus? Conversion { get; init; }

    /// <summary>The parts of a recording that readers do not get; null if none are known.</summary>
    public IReadOnlyList<Omission>? Omissions { get; init; }

    /// <summary>The uploaded file of a recording.</summary>
    public RecordingSource? Source { get; init; }
}
