namespace Broadsheet.Contracts;

/// <summary>An unfinished conversion of a recording.</summary>
/// <param name="State">Whether it waits, runs, has failed or cannot run on this site.</param>
/// <param name="Percent">Its progress, from 0 to 100.</param>
/// <param name="Fault">The reason for the last failure, or for the need of a conversion that is unavailable.</param>
public sealed record ConversionStatus(ConversionState State, int Percent, RecordingFault? Fault)
{
    /// <summary>The ability that ffmpeg lacks for this file, such as <c>decoder hevc</c>.</summary>
    public string? MissingAbility { get; init; }

    /// <summary>The fault and its remedy in English.</summary>
    public string? Problem => Fault is { } fault ? RecordingFaults.Describe(fault, MissingAbility) : null;
}
