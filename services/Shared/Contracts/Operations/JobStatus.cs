namespace Broadsheet.Contracts;

/// <summary>The state of a job in one process.</summary>
/// <param name="Name">Identifies the background job within its process.</param>
/// <param name="LastRunAt">End of its last run; absent before the first.</param>
/// <param name="Failures">Number of its last runs that failed in a row.</param>
/// <param name="Error">The reason why the last run failed; absent if it did not.</param>
public sealed record JobStatus(string Name, DateTimeOffset? LastRunAt = null, int Failures = 0, string? Error = null)
{
    /// <summary>Seconds by which it is behind the changes of articles; absent if it follows none.</summary>
    public int? LagSeconds { get; init; }
}
