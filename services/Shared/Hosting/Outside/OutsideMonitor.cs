using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Hosting.Outside;

/// <summary>
/// Knows whether an outside service works. A probe finds a wrong password before any reader does. Real requests find
/// what no probe can, such as a used-up quota.
/// </summary>
public sealed partial class OutsideMonitor(
    string name,
    TimeSpan interval,
    Func<CancellationToken, Task<string?>> probe,
    TimeProvider time,
    ILogger<OutsideMonitor> logger
) : Job(new($"check-{name}", interval) { IsMonitor = true })
{
    private static readonly TimeSpan IntervalWhileFailing = TimeSpan.FromMinutes(2);

    // On a quiet site, the next request may be days away.
    private static readonly TimeSpan FailureLifetime = TimeSpan.FromMinutes(30);

    private volatile string? probed;
    private volatile FailedRequest? failed;
    private volatile int changes;
    private volatile int probedChanges = -1;

    /// <summary>A sentence that says what is wrong; null if nothing is known to be.</summary>
    public string? Problem =>
        probed ?? (failed is { } last && time.Now() - last.Time < FailureLifetime ? last.Problem : null);

    /// <summary>Whether it was tried with its present settings, and nothing is wrong.</summary>
    public bool IsWorking => probedChanges == changes && Problem is null;

    /// <summary>Tries it again at once, because its settings have changed.</summary>
    public void NoteChange()
    {
        Interlocked.Increment(ref changes);
        Wake();
    }

    /// <summary>Notes a request that the service itself has failed.</summary>
    public void ReportFailure(string problem)
    {
        var before = Problem;
        failed = new(problem, time.Now());
        LogChange(before);
        if (before is null)
            Wake();
    }

    public void ReportSuccess()
    {
        var before = Problem;
        failed = null;
        probed = null;
        LogChange(before);
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        var seenChanges = changes;
        var found = await probe(stopping);
        stopping.ThrowIfCancellationRequested();
        var before = Problem;
        // The probe has seen the outage that failed the request, so it also sees its end.
        if (probed is not null && found is null)
            failed = null;
        probed = found;
        probedChanges = seenChanges;
        LogChange(before);
        if (found is not null && interval > IntervalWhileFailing)
            NextPause = IntervalWhileFailing;
    }

    private void LogChange(string? before)
    {
        var after = Problem;
        if (before is null && after is not null)
            Log.Failing(logger, name, after);
        else if (before is not null && after is null)
            Log.Working(logger, name);
    }

    private sealed record FailedRequest(string Problem, DateTimeOffset Time);

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "The outside service {Name} is failing: {Problem}")]
        public static partial void Failing(ILogger logger, string name, string problem);

        [LoggerMessage(Level = LogLevel.Information, Message = "The outside service {Name} works again")]
        public static partial void Working(ILogger logger, string name);
    }
}
