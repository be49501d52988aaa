using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Makes planned changes at their moment, and announces articles that a crash or a broker outage left unannounced.
/// </summary>
internal sealed partial class AnnouncementSweep(
    IArticleStore store,
    ArticleAnnouncer announcer,
    ArticleEditor editor,
    IOptions<StorageOptions> options,
    TimeProvider time,
    ILogger<AnnouncementSweep> logger
) : Job(new("announcements", options.Value.SweepEvery) { FirstPause = MinPause, IsPolling = true })
{
    private const int BatchSize = 200;
    private const int MaxUpgradesAtStart = 10_000;

    // Between batches, and before the first one after a start: its changes may be overdue.
    private static readonly TimeSpan MinPause = TimeSpan.FromMilliseconds(50);

    private bool hasUpgraded;
    private DateTimeOffset nextRepeat;

    public override async Task RunAsync(CancellationToken stopping)
    {
        // An idle run is one query. It still comes as often, because any process may plan a change at short notice.
        var isRepeatDue = time.Now() >= nextRepeat;
        if (!isRepeatDue && await FindNextDueAsync(stopping) is null)
            return;

        await SweepAsync(stopping);
        // Wakes up at the very moment of the next change.
        if (await FindNextDueAsync(stopping) is { } due)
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

        foreach (var due in await store.FindDueAsync(time.Now(), BatchSize, stopping))
            await editor.ApplyDueAsync(due, stopping);
        var unannounced = await store.FindUnannouncedAsync(
            time.Now() - options.Value.AnnounceWithin,
            time.Now(),
            BatchSize,
            stopping
        );
        foreach (var stored in unannounced)
        {
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stopping);
            timeout.CancelAfter(TimeSpan.FromSeconds(10));
            await announcer.AnnounceAsync(await editor.UpgradeAsync(stored, timeout.Token), timeout.Token);
        }
        if (unannounced.Count > 0)
            Log.Repeated(logger, unannounced.Count);
        else
            nextRepeat = time.Now() + options.Value.AnnounceWithin;
    }

    private async Task<long?> FindNextDueAsync(CancellationToken stopping) =>
        (await store.FindDueAsync(time.Now() + options.Value.SweepEvery, 1, stopping)).SingleOrDefault()?.Due;

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Announced {Count} overdue articles")]
        public static partial void Repeated(ILogger logger, int count);
    }
}
