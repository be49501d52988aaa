namespace Broadsheet.Contracts;

/// <summary>
/// The health of a running process, for <c>broadsheet status</c>. Every process repeats it every ten seconds.
/// </summary>
[SentBy]
public sealed record ProcessStateReported
{
    /// <summary>The program: the name of a service, <c>gateway</c> or <c>all-in-one</c>.</summary>
    public required string Service { get; init; }

    /// <summary>Name of the process, the same after a restart.</summary>
    public required string Process { get; init; }

    /// <summary>Version of the program.</summary>
    public required string Version { get; init; }

    /// <summary>The commit that the program was built from, or empty; null from earlier releases.</summary>
    public string? Revision { get; init; }

    /// <summary>Time of this report.</summary>
    public required DateTimeOffset ReportedAt { get; init; }

    /// <summary>Dependencies that keep the process from being ready, each with the reason.</summary>
    public required IReadOnlyDictionary<string, string> Missing { get; init; }

    /// <summary>Conditions that will become a problem, each with a sentence.</summary>
    public required IReadOnlyDictionary<string, string> Warnings { get; init; }

    /// <summary>The latest rebuild of each of its services since its start.</summary>
    public IReadOnlyList<RebuildProgress> Rebuilds { get; init; } = [];

    /// <summary>The implementation of each part that has several, such as <c>media</c>; null if it has none.</summary>
    public IReadOnlyDictionary<string, string>? Backends { get; init; }

    /// <summary>The last run of each of its jobs; null from earlier releases.</summary>
    public IReadOnlyList<JobStatus>? Jobs { get; init; }

    /// <summary>The outside services that it uses; null from earlier releases.</summary>
    public IReadOnlyList<OutsideServiceStatus>? OutsideServices { get; init; }

    /// <summary>The disk that has its data; null if it keeps none, or does not tell.</summary>
    public DiskUsage? Disk { get; init; }

    /// <summary>See <see cref="ProcessStatus.ObsoleteData"/>; null if it has none.</summary>
    public IReadOnlyList<string>? ObsoleteData { get; init; }

    /// <summary>Whether this is the last report, because the process stops.</summary>
    public bool IsStopping { get; init; }
}
