using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Metrics;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Ends embargoes and makes planned changes at their moment, once Storage has all that Ingestion accepted before. Also
/// announces articles that a crash or a broker outage left unannounced.
/// </summary>
internal sealed partial class AnnouncementSweep(
    IArticleStore store,
    ArticleAnnouncer announcer,
    ArticleEditor editor,
    ReleaseGuard guard,
    IOptions<StorageOptions> options,
    TimeProvider time,
    ILogger<AnnouncementSweep> logger,
    BusConnectionMonitor? connection = null
) : Job(new("announcements", options.Value.SweepEvery) { FirstPause = MinPause, IsPolling = true })
{
    private const int BatchSize = 200;
    private const int MaxUpgradesAtStart = 10_000;

    // Between batches, and before the first one after a start: its changes may be overdue.
    private static readonly TimeSpan MinPause = TimeSpan.FromMilliseconds(50);

    // A write that is on its way arrives much sooner on a healthy site.
    private static readonly TimeSpan WarnAfter = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan RecheckPause = TimeSpan.FromMilliseconds(500);

    // The articles whose release waits, and since when this process has known it.
    private volatile Dictionary<string, DateTimeOffset> waitingSince = [];
    private bool hasUpgraded;
    private bool wasCutOff;
    private DateTimeOffset nextRepeat;

    /// <summary>The articles that are past their time, because a write of them may be on its way.</summary>
    public Backlog WaitingReleases => new(waitingSince.Count, waitingSince.Values.Min(since => (DateTimeOffset?)since));

    /// <summary>A sentence about releases that wait for long, or null.</summary>
    public string? Warning
    {
        get
        {
            var waiting = WaitingReleases;
            if (!(time.Now() - waiting.Oldest > WarnAfter))
                return null;
            var reason = guard.IsIngestionSilent
                ? "Ingestion does not say whether they were changed"
                : "accepted changes of them have not reached Storage";
            return $"Scheduled stories are held back past their time ({waiting.Count}), because {reason}.";
        }
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        // An idle run is one query. It still comes as often, because any process may plan a change at short notice.
        var isRepeatDue = time.Now() >= nextRepeat || wasCutOff;
        if (!isRepeatDue && waitingSince.Count == 0 && await FindNextDueAsync(stopping) is null)
            return;

        await SweepAsync(stopping);
        // Wakes up at the very moment of the next change.
        var waiting = waitingSince;
        var upcoming = await store.FindDueAsync(time.Now() + options.Value.SweepEvery, waiting.Count + 1, stopping);
        if (waiting.Count > 0)
            NextPause = RecheckPause;
        if (upcoming.FirstOrDefault(stored => !waiting.ContainsKey(stored.Id))?.Due is { } due)
        {
            var wait = DateTimeOffset.FromUnixTimeMilliseconds(due) - time.GetUtcNow();
            NextPause = wait > MinPause ? wait : MinPause;
        }
    }

    public override void PollNow()
    {
        nextRepeat = default;
        base.PollNow();
    }

    internal async Task SweepAsync(CancellationToken stopping)
    {
        // An earlier release may have hidden a public article behind a correction under embargo.
        if (!hasUpgraded)
            foreach (
                var held in await store.FindUnannouncedAsync(
                    DateTimeOffset.UnixEpoch,
                    DateTimeOffset.MaxValue,
                    MaxUpgradesAtStart,
                    stopping
                )
            )
                await editor.UpgradeAsync(held, stopping);
        hasUpgraded = true;

        await ApplyDueAsync(stopping);
        // Without the broker, each announcement would only delay the next release or expiry.
        if (connection?.IsConnected == false)
            wasCutOff = true;
        else
            await RepeatAnnouncementsAsync(stopping);
    }

    private async Task ApplyDueAsync(CancellationToken stopping)
    {
        var now = time.Now();
        // Those that wait come first in the list, and must not keep the others out of it.
        var due = await store.FindDueAsync(now, BatchSize + waitingSince.Count, stopping);
        var verdicts = await Task.WhenAll(
            due.Select(stored =>
                guard.IsClearAsync(stored, DateTimeOffset.FromUnixTimeMilliseconds(stored.Due!.Value), stopping)
            )
        );
        var waiting = new Dictionary<string, DateTimeOffset>();
        foreach (var (stored, isClear) in due.Zip(verdicts))
        {
            var after = await editor.ApplyDueAsync(stored, isClear ? now : DateTimeOffset.MinValue, stopping);
            if (!isClear && after.Due <= now.ToUnixTimeMilliseconds())
                waiting[stored.Id] = waitingSince.GetValueOrDefault(stored.Id, now);
        }
        waitingSince = waiting;
    }

    private async Task RepeatAnnouncementsAsync(CancellationToken stopping)
    {
        var storedBefore = wasCutOff ? time.Now() : time.Now() - options.Value.AnnounceWithin;
        var found = await store.FindUnannouncedAsync(
            storedBefore,
            time.Now(),
            BatchSize + waitingSince.Count,
            stopping
        );
        var unannounced = found.Where(stored => !waitingSince.ContainsKey(stored.Id)).ToList();
        foreach (var stored in unannounced)
        {
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stopping);
            timeout.CancelAfter(TimeSpan.FromSeconds(10));
            await announcer.AnnounceAsync(await editor.UpgradeAsync(stored, timeout.Token), timeout.Token);
        }
        wasCutOff = false;
        nextRepeat = unannounced.Count > 0 ? default : time.Now() + options.Value.AnnounceWithin;
        if (unannounced.Count > 0)
            Log.Repeated(logger, unannounced.Count);
    }

    private async Task<long?> FindNextDueAsync(CancellationToken stopping) =>
        (await store.FindDueAsync(time.Now() + options.Value.SweepEvery, 1, stopping)).SingleOrDefault()?.Due;

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Announced {Count} overdue articles")]
        public static partial void Repeated(ILogger logger, int count);
    }
}
