namespace Broadsheet.Contracts;

/// <summary>The state of one process, from its latest report.</summary>
/// <param name="Name">The program: the name of a service, <c>gateway</c> or <c>all-in-one</c>.</param>
/// <param name="Process">The machine, and a number that tells its processes apart.</param>
/// <param name="Status">
/// <c>healthy</c>, <c>degraded</c> or <c>unhealthy</c>; <c>silent</c> if its reports have stopped.
/// </param>
/// <param name="Missing">Dependencies that are missing, each with the reason.</param>
/// <param name="Warnings">Conditions that will become a problem.</param>
/// <param name="Version">Version of its program.</param>
/// <param name="ReportedAt">Time of the report.</param>
/// <param name="Rebuilds">The latest rebuild of each of its services.</param>
/// <param name="Backends">The implementation of each part that has several, such as <c>media</c>.</param>
public sealed record ProcessStatus(
    string Name,
    string Process,
    string Status,
    IReadOnlyDictionary<string, string> Missing,
    IReadOnlyDictionary<string, string> Warnings,
    string Version,
    DateTimeOffset ReportedAt,
    IReadOnlyList<RebuildProgress> Rebuilds,
    IReadOnlyDictionary<string, string> Backends
)
{
    /// <summary>The last run of each of its jobs.</summary>
    public IReadOnlyList<JobStatus> Jobs { get; init; } = [];

    /// <summary>The outside services that it uses.</summary>
    public IReadOnlyList<OutsideServiceStatus> OutsideServices { get; init; } = [];

    /// <summary>The disk that has its data; absent if it keeps none, or does not tell.</summary>
    public DiskUsage? Disk { get; init; }

    /// <summary>The files or collections of an earlier release's read model, which can be deleted.</summary>
    public IReadOnlyList<string> ObsoleteData { get; init; } = [];
}
