namespace Broadsheet.Hosting.Jobs;

/// <summary>A schedule and a method. The <see cref="JobRunner"/> repeats the method, and logs its failures.</summary>
public abstract class Job(JobSchedule schedule) : IBackgroundJob
{
    /// <inheritdoc />
    public bool IsIdle => !schedule.IsEnabled || schedule.IsMonitor || (Timer?.IsWaiting == true && !HasWork);

    /// <summary>The time by which it is behind the changes that it follows; null if it follows none.</summary>
    public virtual TimeSpan? Lag => null;

    internal JobSchedule Schedule => schedule;

    internal JobTimer? Timer { get; set; }

    /// <summary>Replaces the interval once, if the run that sets it succeeds.</summary>
    protected internal TimeSpan? NextPause { get; set; }

    /// <summary>Whether work goes on, or is about to, between two runs.</summary>
    protected virtual bool HasWork => false;

    /// <summary>False skips a run before it takes its lease, which costs more than a look for work.</summary>
    protected internal virtual Task<bool> MayBeDueAsync(CancellationToken stopping) => Task.FromResult(true);

    /// <summary>Does the work that is due. It may throw.</summary>
    public abstract Task RunAsync(CancellationToken stopping);

    /// <summary>Ends or gives back work that outlives a run, when the process stops.</summary>
    public virtual Task ReleaseAsync(CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>Runs the job now, or as soon as its current run has ended.</summary>
    public void Wake() => Timer?.Wake();

    /// <inheritdoc />
    public virtual void PollNow()
    {
        if (schedule.IsPolling)
            Wake();
    }

    public override string ToString() => schedule.Name;
}
