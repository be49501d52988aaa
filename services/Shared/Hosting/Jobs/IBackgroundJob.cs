namespace Broadsheet.Hosting.Jobs;

/// <summary>
/// Work that a process does outside requests and events. A host asks all its jobs to learn whether the site has
/// settled. It finds them among the hosted services, and those that are registered as this type or as a job.
/// </summary>
public interface IBackgroundJob
{
    /// <summary>Whether the job has nothing to do until time passes or somebody gives it work.</summary>
    bool IsIdle { get; }

    /// <summary>
    /// Looks for due work now, in a job that polls for it. Jobs that only make up for lost events do nothing, so that
    /// they cannot hide such a loss.
    /// </summary>
    void PollNow() { }
}
