namespace Broadsheet.Hosting.Jobs;

/// <summary>Tells the <see cref="JobRunner"/> when and where a job runs.</summary>
/// <param name="Name">Its name in logs, metrics and the status, such as <c>receipt-expiry</c>.</param>
/// <param name="Interval">Time from the start of a run to the next. No pause after a failure is much longer.</param>
public sealed record JobSchedule(string Name, TimeSpan Interval)
{
    /// <summary>Time from the start of the process to the first run.</summary>
    public TimeSpan FirstPause { get; init; }

    /// <summary>Time after which a run is cancelled and counts as failed; null for none.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>False if the settings switch the job off.</summary>
    public bool IsEnabled { get; init; } = true;

    /// <summary>Whether it looks for work that others leave, see <see cref="IBackgroundJob.PollNow"/>.</summary>
    public bool IsPolling { get; init; }

    /// <summary>
    /// Whether it only watches something that reports its outages itself. These are logged at the level Debug,
    /// and it counts as idle while it runs.
    /// </summary>
    public bool IsMonitor { get; init; }

    /// <summary>Whether it sends requests also on an idle site. Like a monitor's, they start no trace.</summary>
    public bool IsRoutine { get; init; }

    /// <summary>Whether it runs once more when the process stops, to write what it has collected.</summary>
    public bool RunsAtStop { get; init; }

    /// <summary>The service of whose processes only one may run it at a time; null if all may.</summary>
    public string? ExclusiveIn { get; init; }
}
