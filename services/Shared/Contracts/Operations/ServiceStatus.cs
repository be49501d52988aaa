namespace Broadsheet.Contracts;

/// <summary>The state of a service, as its <c>/health/ready</c> tells it.</summary>
/// <param name="Name">Identifies the service, such as <c>storage</c> or <c>search</c>.</param>
/// <param name="Status">
/// <c>healthy</c>, <c>degraded</c>, <c>unhealthy</c> or <c>unreachable</c>; <c>refused</c> if its service token is not
/// Ingestion's.
/// </param>
/// <param name="Missing">Dependencies that are missing, each with the reason.</param>
/// <param name="Warnings">Conditions that will become a problem.</param>
/// <param name="Version">Version of its program; absent if it did not tell.</param>
/// <param name="ClockDifference">Seconds by which its clock is ahead of Ingestion's, to about a second.</param>
public sealed record ServiceStatus(
    string Name,
    string Status,
    IReadOnlyDictionary<string, string> Missing,
    IReadOnlyDictionary<string, string> Warnings,
    string? Version,
    double ClockDifference
)
{
    /// <summary>Its <c>bus</c>, and its <c>database</c> if it keeps data that cannot be rebuilt.</summary>
    public IReadOnlyDictionary<string, string> Backends { get; init; } = new Dictionary<string, string>();
}
