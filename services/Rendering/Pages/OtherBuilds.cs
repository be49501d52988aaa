using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// Knows whether Rendering processes of another build run beside this one, as in a rolling upgrade. They may be asked
/// for a stylesheet that they do not have, so pages contain theirs meanwhile. The same holds beside a gateway that is
/// too old to cache a stylesheet with its page.
/// </summary>
internal sealed class OtherBuilds(TimeProvider time)
{
    // Two reports and a half.
    private static readonly TimeSpan Silence = ProcessReporter.Interval * 2.5;

    private readonly Lock gate = new();
    private long? suspectedAt;

    public bool MayBeRunning
    {
        get
        {
            lock (gate)
                return suspectedAt is not null;
        }
    }

    /// <summary>Assumes that there are some, until their reports have had time to arrive.</summary>
    public void Suspect()
    {
        lock (gate)
            suspectedAt = time.GetTimestamp();
    }

    /// <summary>Takes a process's report. Returns true if it is the first sign of another build.</summary>
    public bool Record(ProcessStateReported report)
    {
        var isEarlierGateway = report is { Service: "gateway", Revision: null };
        if (report.IsStopping || (report.Service != "rendering" && !isEarlierGateway))
            return false;
        lock (gate)
        {
            var wasSuspected = suspectedAt is not null;
            if (report.Version != ProductVersion.Current || report.Revision != ProductVersion.Revision)
            {
                suspectedAt = time.GetTimestamp();
                return !wasSuspected;
            }
            // Silence counts only while reports arrive. Without the broker, it says nothing.
            if (suspectedAt is { } since && time.GetElapsedTime(since) > Silence)
                suspectedAt = null;
            return false;
        }
    }
}
