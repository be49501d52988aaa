namespace Broadsheet.Contracts;

/// <summary>The lease of one Transcoder on one recording, with the work to do.</summary>
/// <param name="Id">Id of the recording.</param>
/// <param name="Holder">The name of the lease, which every further request carries.</param>
/// <param name="Size">Size of the source file in bytes.</param>
public sealed record ConversionClaim(string Id, string Holder, long Size)
{
    /// <summary>Time after the last renewal at which another Transcoder may take the recording.</summary>
    public static readonly TimeSpan LeaseDuration = TimeSpan.FromSeconds(20);

    /// <summary>Whether the recording's URL is that of an audio file.</summary>
    public bool IsAudio { get; init; }

    /// <summary>Whether the source is public, in a container that needs no repacking.</summary>
    public bool IsStreamable { get; init; }

    /// <summary>Whether the source still has frames that were cut away. ffprobe does not tell.</summary>
    public bool IsTrimmed { get; init; }

    /// <summary>Whether an earlier attempt has stored the main file, which must not be made again.</summary>
    public bool IsConverted { get; init; }

    /// <summary>Whether only the light copy remains. It has its own turn, after other uploads.</summary>
    public bool IsForLightCopy { get; init; }

    /// <summary>Whether nobody waits for it, so that it pauses for new uploads.</summary>
    public bool IsBackground { get; init; }

    /// <summary>The numbers of the sound tracks that an editor has chosen; null leaves it to the plan.</summary>
    public IReadOnlyList<int>? Sounds { get; init; }
}
