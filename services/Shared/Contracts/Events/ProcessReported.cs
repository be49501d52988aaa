namespace Broadsheet.Contracts;

/// <summary>
/// Report of a running process that has pages or an index of its own. It is repeated every ten seconds.
/// </summary>
[SentBy("Gateway", "Search")]
public sealed record ProcessReported
{
    /// <summary>The service: <c>search</c>, <c>gateway</c> or <c>cdn</c>.</summary>
    public required string Service { get; init; }

    /// <summary>Name of the process, the same after a restart.</summary>
    public required string Process { get; init; }

    /// <summary>Start of the process.</summary>
    public required DateTimeOffset StartedAt { get; init; }

    /// <summary>Time of this report.</summary>
    public required DateTimeOffset ReportedAt { get; init; }

    /// <summary>
    /// Longest time for which it serves a withdrawn article once it has long been without the broker. Null from an
    /// earlier release.
    /// </summary>
    public TimeSpan? MaxLag { get; init; }

    /// <summary>Whether this is the last report, because the process stops.</summary>
    public bool IsStopping { get; init; }
}
