using Broadsheet.Contracts;

namespace Broadsheet.Commands.Diagnosis;

/// <summary>Describes the jobs of a site's processes for <c>status</c> and <c>doctor</c>.</summary>
internal static class JobReport
{
    // A restart of another service makes a job fail a few times.
    private const int FailuresForTrouble = 5;

    /// <summary>One line for each job: its last run in any process, or the one that keeps failing.</summary>
    public static IEnumerable<string> Describe(SiteState status) =>
        ListJobs(status).Select(job => $"{job.Name}: {DescribeLag(job)}{DescribeLastRun(job)}");

    /// <summary>The jobs that keep failing, unless an outage explains that.</summary>
    public static IEnumerable<Trouble> FindTroubles(SiteState status) =>
        status.Processes.Concat(status.Services).Any(process => process.Status is not ("healthy" or "degraded"))
            ? []
            : ListJobs(status)
                .Where(job => job.Failures >= FailuresForTrouble)
                .Select(job => new Trouble(
                    $"The job {job.Name} has failed {job.Failures} times in a row, last at "
                        + $"{Output.FormatTime(job.LastRunAt!.Value)}: {TroubleFinder.TrimEnd(job.Error!)}.",
                    "Remove the cause; the job is repeated automatically."
                ));

    private static string DescribeLag(JobStatus job) => job.LagSeconds is { } seconds ? $"{seconds} s behind, " : "";

    private static string DescribeLastRun(JobStatus job) =>
        job switch
        {
            { LastRunAt: not { } } => "has not run yet",
            { Error: null } => $"ran at {Output.FormatTime(job.LastRunAt.Value)}",
            _ => $"failed at {Output.FormatTime(job.LastRunAt.Value)}: {job.Error}",
        };

    private static IEnumerable<JobStatus> ListJobs(SiteState status) =>
        status
            .Processes.Where(process => process.Status != "silent")
            .SelectMany(process => process.Jobs)
            .GroupBy(job => job.Name, (_, runs) => runs.MaxBy(run => (run.Failures, run.LagSeconds, run.LastRunAt))!)
            .OrderBy(job => job.Name, StringComparer.Ordinal);
}
