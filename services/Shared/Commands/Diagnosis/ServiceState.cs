using Broadsheet.Contracts;

namespace Broadsheet.Commands.Diagnosis;

/// <summary>The state of one process.</summary>
internal sealed record ServiceState
{
    public string Name { get; init; } = "";

    /// <summary>Name of the process; null if any process of the service was asked at its URL.</summary>
    public string? Process { get; init; }

    /// <summary>The latest rebuild of each of its services.</summary>
    public IReadOnlyList<RebuildProgress> Rebuilds { get; init; } = [];

    /// <summary>
    /// <c>healthy</c>, <c>degraded</c>, <c>unhealthy</c>, <c>unreachable</c>, <c>refused</c> because of its token, or
    /// <c>silent</c> if its reports have stopped.
    /// </summary>
    public string Status { get; init; } = "healthy";

    /// <summary>Missing dependencies, each with the reason.</summary>
    public IReadOnlyDictionary<string, string> Missing { get; init; } = new Dictionary<string, string>();

    public IReadOnlyDictionary<string, string> Warnings { get; init; } = new Dictionary<string, string>();

    /// <summary>The implementation of each part that has several, such as <c>media</c>.</summary>
    public IReadOnlyDictionary<string, string> Backends { get; init; } = new Dictionary<string, string>();

    /// <summary>Version of its program; null if it did not tell.</summary>
    public string? Version { get; init; }

    /// <summary>Seconds by which its clock is ahead of Ingestion's.</summary>
    public double ClockDifference { get; init; }

    /// <summary>The last run of each of its jobs.</summary>
    public IReadOnlyList<JobStatus> Jobs { get; init; } = [];

    /// <summary>The outside services that it uses.</summary>
    public IReadOnlyList<OutsideServiceStatus> OutsideServices { get; init; } = [];

    /// <summary>The disk that has its data; null if it keeps none, or does not tell.</summary>
    public DiskUsage? Disk { get; init; }

    /// <summary>See <see cref="ProcessStatus.ObsoleteData"/>.</summary>
    public IReadOnlyList<string> ObsoleteData { get; init; } = [];
}
