namespace Broadsheet.Contracts;

/// <summary>
/// A recording waits for a Transcoder. Storage sends it. It only saves time, because Transcoders also ask for work at
/// intervals.
/// </summary>
[SentBy("Storage")]
public sealed record RecordingUploaded
{
    /// <summary>Id of the recording.</summary>
    public required string Id { get; init; }

    /// <summary>Time from which it waits.</summary>
    public required DateTimeOffset QueuedAt { get; init; }
}
