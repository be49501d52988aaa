using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;

namespace Broadsheet.Admin.Processes;

/// <summary>The latest report of every process of the site. It is in memory, so it needs no database.</summary>
internal sealed class ProcessRegistry(TimeProvider time)
{
    private static readonly TimeSpan SilentAfter = 3 * ProcessReporter.Interval;

    // A process that crashed may have been replaced by one with another name.
    private static readonly TimeSpan ForgottenAfter = TimeSpan.FromMinutes(5);

    private readonly Dictionary<(string, string), (ProcessStateReported State, long ReceivedAt)> reports = [];

    /// <summary>The processes at Storage's last report. It outlasts an outage of Storage or of the broker.</summary>
    public IReadOnlyList<ProcessStatus> LastWithStorage { get; private set; } = [];

    public void Record(ProcessStateReported state)
    {
        lock (reports)
        {
            foreach (var old in reports.Where(report => GetAge(report.Value.ReceivedAt) > ForgottenAfter).ToList())
                reports.Remove(old.Key);
            var key = (state.Service, state.Process);
            if (!reports.TryGetValue(key, out var known) || known.State.ReportedAt <= state.ReportedAt)
                reports[key] = (state, time.GetTimestamp());
            if (state is { Service: "storage", IsStopping: false })
                LastWithStorage = List();
        }
    }

    /// <summary>Forgets all reports. Without the broker, silence says nothing about a process.</summary>
    public void Clear()
    {
        lock (reports)
            reports.Clear();
    }

    /// <summary>This process, and the others that have not said that they stop.</summary>
    public async Task<IReadOnlyList<ProcessStatus>> ListAsync(ProcessStateReader own)
    {
        Record(await own.ReadAsync());
        return List();
    }

    internal IReadOnlyList<ProcessStatus> List()
    {
        lock (reports)
            return
            [
                .. reports
                    .Values.Where(report => !report.State.IsStopping && GetAge(report.ReceivedAt) <= ForgottenAfter)
                    .Select(report => Describe(report.State, GetAge(report.ReceivedAt) > SilentAfter))
                    .OrderBy(process => process.Name, StringComparer.Ordinal)
                    .ThenBy(process => process.Process, StringComparer.Ordinal),
            ];
    }

    private TimeSpan GetAge(long receivedAt) => time.GetElapsedTime(receivedAt);

    private static ProcessStatus Describe(ProcessStateReported state, bool isSilent) =>
        new(
            state.Service,
            state.Process,
            isSilent ? "silent" : Health.GetStatus(state.Missing, state.Warnings),
            isSilent ? new Dictionary<string, string>() : state.Missing,
            isSilent ? new Dictionary<string, string>() : state.Warnings,
            state.Version,
            state.ReportedAt,
            state.Rebuilds,
            state.Backends ?? new Dictionary<string, string>()
        )
        {
            Jobs = state.Jobs ?? [],
            OutsideServices = isSilent ? [] : state.OutsideServices ?? [],
            Disk = isSilent ? null : state.Disk,
            ObsoleteData = state.ObsoleteData ?? [],
        };
}
