using System.Collections.Concurrent;
using Broadsheet.Clients;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Admin.Removals;

/// <summary>
/// Collects the receipts of a kill. A restart or a broker outage can lose an event or its receipt, so the withdrawal is
/// announced again while a receipt is overdue. Every consumer confirms a repeated one.
/// </summary>
internal sealed partial class KillReportReader(
    IIntake intake,
    IRemovalStore removals,
    PurgeQueue purges,
    ProcessReporter reporter,
    StorageClient storage,
    BusConnectionMonitor connection,
    ModuleCatalog modules,
    ModuleClient remote,
    IServiceProvider services,
    TimeProvider time,
    ILogger<KillReportReader> logger
)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RepeatInterval = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<string, DateTimeOffset> repeatedAt = new(StringComparer.Ordinal);

    /// <summary>The report with a target for each translation that readers have had, also of a translation.</summary>
    public async Task<KillReport> ReadWithTranslationsAsync(ArticleState killed, CancellationToken cancellation)
    {
        var report = await ReadAsync(killed, cancellation);
        var targets = report.Targets.ToList();
        // Articles may name each other as their originals.
        HashSet<string> visited = [killed.Id];
        var originals = new Queue<string>(visited);
        while (originals.TryDequeue(out var id))
        {
            var page = await storage.ListTranslationsAsync(id, cancellation).RequireAsync();
            foreach (var translation in page.Articles.Where(listed => visited.Add(listed.Id)))
            {
                originals.Enqueue(translation.Id);
                if (translation.IsUnreleased != true && translation.State != ArticleStates.Withdrawn)
                    targets.Add(await ReadTranslationAsync(translation.Id, cancellation));
            }
        }
        return report with { Targets = targets };
    }

    /// <summary>The report for the article alone.</summary>
    public async Task<KillReport> ReadAsync(ArticleState killed, CancellationToken cancellation)
    {
        var (id, now) = (killed.Article.Id, time.Now());
        var receipts = await removals.ListRemovalsAsync(id, cancellation);
        // Read after the receipts: a gateway's receipt is recorded only once its purge is queued.
        var isPurging = await purges.IsPendingAsync(id, cancellation);
        var report = KillTracker.Create(
            killed,
            await intake.FindVisibleTimeAsync(id, killed.Article.Version, cancellation),
            receipts,
            reporter.IsOnlyProcess
                ? reporter.CreateReports()
                : await removals.ListProcessesAsync(now - KillTracker.MaxSilence, cancellation),
            isPurging,
            now
        );
        foreach (var module in killed.WasPublic ? modules.ListHosted(ServiceOptions.IngestionName) : [])
            if (await module.ListKillNoticesAsync(services, killed, cancellation) is [_, ..] times)
                report = report with
                {
                    Targets =
                    [
                        .. report.Targets,
                        KillTracker.CreateShared(module.Manifest.Name, times.Contains(null) ? null : times.Max()),
                    ],
                };
        if (modules.Modules.FirstOrDefault(module => module.SentCountPath is not null) is { } sender)
            report = report with
            {
                Sent = await remote.CountSentAsync(sender, id, cancellation).OrNullIfUnavailableAsync(),
            };
        if (
            now - killed.Stored > Patience
            && report.Targets.Any(target =>
                target.State == RemovalTarget.Waiting && !(isPurging && target.Service == PurgeQueue.ServiceName)
            )
        )
            await RepeatAsync(id, now, cancellation);
        var outside = await OutsideTargets.ListAsync(services, id, cancellation);
        return report with { Targets = [.. report.Targets, .. outside] };
    }

    private async Task<RemovalTarget> ReadTranslationAsync(string id, CancellationToken cancellation)
    {
        var state = await storage.FindStateAsync(id, cancellation).RequireAsync();
        var own = state.Article.Kill is null ? null : await ReadAsync(state, cancellation);
        return KillTracker.CreateTranslation(state.Article, own);
    }

    private async Task RepeatAsync(string id, DateTimeOffset now, CancellationToken cancellation)
    {
        foreach (var old in repeatedAt.Where(repeated => now - repeated.Value > RepeatInterval))
            repeatedAt.TryRemove(old);
        if (!connection.IsConnected || !repeatedAt.TryAdd(id, now))
            return;
        if (await storage.RepeatWithdrawalAsync(id, cancellation).CatchOutageAsync() is { Problem: { } problem })
            Log.NotRepeated(logger, id, problem.Detail);
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not have the kill of {Id} announced again: {Reason}")]
        public static partial void NotRepeated(ILogger logger, string id, string reason);
    }
}
