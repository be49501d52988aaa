using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Messaging;

namespace Broadsheet.Admin.Removals;

/// <summary>Derives the progress of a kill from receipts and from the reports of processes.</summary>
internal static class KillTracker
{
    /// <summary>
    /// Processes that have not reported for longer are ignored, because they were replaced by others.
    /// </summary>
    public static readonly TimeSpan MaxSilence = TimeSpan.FromDays(1);

    private static readonly TimeSpan MaxReportAge = 3 * ProcessReporter.Interval;

    // The extra minute lets a process notice that its connection is dead, and covers differences of clocks.
    private static readonly TimeSpan LostAfter = CutOffTimer.Limit + TimeSpan.FromMinutes(1);

    public const string Gateway = "gateway";

    /// <summary>Creates the report for a killed article.</summary>
    /// <param name="killed">The article.</param>
    /// <param name="renderedAt">Time at which Rendering removed it; null if it has not confirmed that.</param>
    /// <param name="removals">Receipts for the article.</param>
    /// <param name="processes">The last report of each process.</param>
    /// <param name="isPurging">Whether a CDN purge for it still waits.</param>
    /// <param name="now">Present time.</param>
    public static KillReport Create(
        ArticleState killed,
        DateTimeOffset? renderedAt,
        IReadOnlyList<ArticleRemoved> removals,
        IReadOnlyList<ProcessReported> processes,
        bool isPurging,
        DateTimeOffset now
    ) =>
        new()
        {
            Id = killed.Article.Id,
            Kill = killed.Article.Kill!,
            Reason = killed.Note,
            By = killed.By,
            KilledAt = killed.Stored,
            // No service was told of an article that was never public.
            Targets = killed.WasPublic
                ? ListTargets(
                    killed.Stored,
                    renderedAt,
                    [.. removals.Where(removal => removal.Version >= killed.Article.Version)],
                    processes,
                    isPurging,
                    now
                )
                : [CreateShared("storage", killed.Stored)],
        };

    /// <summary>The state of every place that may have something public, by the receipts for its kill.</summary>
    public static List<RemovalTarget> ListTargets(
        DateTimeOffset killedAt,
        DateTimeOffset? renderedAt,
        List<ArticleRemoved> receipts,
        IReadOnlyList<ProcessReported> processes,
        bool isPurging,
        DateTimeOffset now
    )
    {
        List<RemovalTarget> targets = [CreateShared("storage", killedAt)];
        targets.Add(CreateShared("rendering", renderedAt));
        targets.AddRange(processes.Where(process => process.Service != PurgeQueue.ServiceName).Select(CreateTarget));
        foreach (var receipt in receipts)
            if (
                receipt.Service is not (PurgeQueue.ServiceName or RemovalReceipts.HubName)
                && !targets.Any(target => (target.Service, target.Process) == (receipt.Service, receipt.Process))
            )
                targets.Add(new(receipt.Service, receipt.Process, RemovalTarget.Done, receipt.RemovedAt, null));
        targets.Add(CreateShared(RemovalReceipts.HubName, GetTimes(RemovalReceipts.HubName).Min()));
        // Reports of the CDN end when the gateways are restarted without one.
        if (GetLastReport(PurgeQueue.ServiceName) is { } reported && !(GetLastReport(Gateway) > reported + LostAfter))
            targets.Add(CreateShared(PurgeQueue.ServiceName, FindPurgeTime()));
        return targets;

        RemovalTarget CreateTarget(ProcessReported process)
        {
            var removedAt = FindRemovalTime(process) ?? FindLossTime(process);
            var state =
                removedAt is not null ? RemovalTarget.Done
                : now - process.ReportedAt > MaxReportAge ? RemovalTarget.Down
                : RemovalTarget.Waiting;
            return new(process.Service, process.Process, state, removedAt, process.ReportedAt);
        }

        // A gateway starts empty. Search starts with its old index, so it must confirm a recent kill.
        DateTimeOffset? FindRemovalTime(ProcessReported process) =>
            receipts
                .Find(receipt => (receipt.Service, receipt.Process) == (process.Service, process.Process))
                ?.RemovedAt
            ?? (
                process.StartedAt > (process.Service == Gateway ? renderedAt : killedAt + MaxSilence)
                    ? process.StartedAt
                    : null
            );

        // A silent process is dead, or serves only what it has just verified (CutOffTimer).
        DateTimeOffset? FindLossTime(ProcessReported process)
        {
            var (lostAt, verifiedAt) = (process.ReportedAt + LostAfter, renderedAt + (process.MaxLag ?? MaxReportAge));
            var latest = lostAt > verifiedAt ? lostAt : verifiedAt;
            return latest <= now ? latest : null;
        }

        // The CDN could fetch the article again from a gateway that was cut off, so only a later purge counts.
        DateTimeOffset? FindPurgeTime()
        {
            var purgedAt = GetTimes(PurgeQueue.ServiceName).Max();
            var lost = processes.Where(process => process.Service == Gateway && FindRemovalTime(process) is null);
            return isPurging || lost.Any(gateway => FindLossTime(gateway) > purgedAt) ? null : purgedAt;
        }

        IEnumerable<DateTimeOffset?> GetTimes(string service) =>
            receipts.Where(receipt => receipt.Service == service).Select(receipt => (DateTimeOffset?)receipt.RemovedAt);

        DateTimeOffset? GetLastReport(string service) =>
            processes.Where(process => process.Service == service).Max(process => (DateTimeOffset?)process.ReportedAt);
    }

    /// <summary>The target for a translation, from its own report; that is null if it is not killed.</summary>
    public static RemovalTarget CreateTranslation(Article translation, KillReport? report)
    {
        var removedAt = report?.IsComplete == true ? report.Targets.Max(target => target.RemovedAt) : null;
        var needsPerson = report is null || report.Targets.Any(target => target.NeedsPerson == true);
        return CreateShared(RemovalTarget.Translation, removedAt) with
        {
            ArticleId = translation.Id,
            Language = translation.Language,
            NeedsPerson = needsPerson ? true : null,
        };
    }

    /// <summary>A target that all processes of a service share.</summary>
    public static RemovalTarget CreateShared(string service, DateTimeOffset? removedAt) =>
        new(service, null, removedAt is null ? RemovalTarget.Waiting : RemovalTarget.Done, removedAt, null);
}
