using System.Collections.Concurrent;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>
/// Sends an article again when its late pictures have arrived, unless it has changed meanwhile. The work is on record,
/// so it goes on after a restart. If two processes do it, the second copy changes nothing.
/// </summary>
internal sealed partial class LatePictureSender(
    DocumentCollection<LatePictures> records,
    IAcceptanceStore store,
    PictureAttacher pictures,
    ChangeLog changes,
    IServiceProvider services,
    TimeProvider time,
    ILogger<LatePictureSender> logger
) : Job(new("late-pictures", TimeSpan.FromSeconds(5)) { IsPolling = true })
{
    private const int MaxResumed = 16;

    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(1);

    private readonly ConcurrentDictionary<string, bool> running = new();
    private readonly DueWatch<LatePictures> watch = new(records, SelectDue, time);

    protected override bool HasWork => !running.IsEmpty;

    /// <summary>A released copy has the ids of the photos that its editor has seen, so all others are held.</summary>
    public static PhotoHold ChooseHold(CopyOrigin? origin) =>
        origin?.IsReleased == true ? PhotoHold.All : PhotoHold.Embargoed;

    /// <summary>Records an article before it is sent without some pictures.</summary>
    public async Task<LatePictures> RecordAsync(Acceptance acceptance, Article sent, CancellationToken stopping)
    {
        // The next version must not undo a change that the desk has made meanwhile.
        var origin = acceptance.Origin is null ? null : acceptance.Origin with { IsDesk = false };
        var pending = new PendingArticle(acceptance.Article!, acceptance.Fingerprint, acceptance.Rank, origin);
        var late = new LatePictures(
            $"{acceptance.Id:N}",
            acceptance.ArticleId,
            pending,
            ArticlePictures.CountFetched(sent),
            time.Now() + RetryPause
        );
        await GuardAsync(late.ArticleId, () => records.SetAsync(late, stopping), stopping);
        return late;
    }

    /// <summary>Waits for the downloads, and sends the article again. It never throws.</summary>
    public async Task FollowAsync(LatePictures late, Task downloads, CancellationToken stopping)
    {
        if (!running.TryAdd(late.Id, true))
            return;

        await GuardAsync(
            late.ArticleId,
            async () =>
            {
                await downloads.WaitAsync(stopping);
                if (await TryFinishAsync(late, stopping))
                    await records.RemoveAsync(late.Id, stopping);
            },
            stopping
        );
        running.TryRemove(late.Id, out _);
    }

    /// <summary>
    /// Tells the receipts of the newest copy why pictures are missing. It never holds up the article.
    /// </summary>
    public Task RecordMissingAsync(string? fingerprint, PictureAttachResult result, CancellationToken stopping) =>
        GuardAsync(
            result.Article.Id,
            async () =>
            {
                if (result.Changes.Count > 0 && await IsNewestAsync(result.Article.Id, fingerprint, stopping))
                    await changes.AddAsync(result.Article.Id, fingerprint, result.Changes, stopping);
            },
            stopping
        );

    public override async Task RunAsync(CancellationToken stopping)
    {
        foreach (var late in await records.ListAsync(SelectDue(time.Now()), stopping))
        {
            if (running.Count >= MaxResumed)
                return;

            if (
                await records.ChangeAsync(late.Id, known => known with { Due = time.Now() + RetryPause }, stopping)
                is not null
            )
                _ = FollowAsync(late, Task.CompletedTask, stopping);
        }
    }

    protected override Task<bool> MayBeDueAsync(CancellationToken stopping) => watch.MayBeDueAsync(stopping);

    private static DocumentQuery<LatePictures> SelectDue(DateTimeOffset until) =>
        new(LatePictures.ByDue.AtMost(until)) { OrderBy = LatePictures.ByDue, Limit = MaxResumed };

    // False while Storage cannot store the pictures.
    private async Task<bool> TryFinishAsync(LatePictures late, CancellationToken stopping)
    {
        var pending = late.Pending;
        if (!await IsNewestAsync(late.ArticleId, pending.Fingerprint, stopping))
            return true;

        // An outage of any length is waited out: Storage has not taken the article either.
        var acceptanceId = Guid.Parse(late.Id);
        var isLastAttempt =
            time.Now() - Acceptance.GetTime(acceptanceId) >= MaxAge
            && (await store.FilterWaitingAsync([acceptanceId], stopping)).Count == 0;
        var hold = ChooseHold(pending.Origin);
        var result = await pictures.AttachPicturesAsync(pending.Article, stopping, extraWait: MaxAge, hold: hold);
        if (result.ShouldRetry && !isLastAttempt)
            return false;

        await RecordMissingAsync(
            pending.Fingerprint,
            result with
            {
                Changes = [.. result.Changes, .. result.Unstored],
            },
            stopping
        );
        // Feeds give the source's URL of a picture without a copy, so a held one must leave the article.
        var isChanged = ArticlePictures.CountFetched(result.Article) > late.Fetched || result.HasHeldPhoto;
        // Resolved late, because the outbox needs this class.
        if (isChanged && await IsNewestAsync(late.ArticleId, pending.Fingerprint, stopping))
            await services
                .GetRequiredService<Outbox>()
                .AcceptWithPicturesAsync(pending with { Article = result.Article }, stopping);
        return true;
    }

    private async Task<bool> IsNewestAsync(string articleId, string? fingerprint, CancellationToken stopping) =>
        (await store.FindAsync(articleId, stopping))?.Fingerprint == fingerprint;

    private async Task GuardAsync(string articleId, Func<Task> work, CancellationToken stopping)
    {
        try
        {
            await work();
        }
        catch (Exception exception)
        {
            if (!stopping.IsCancellationRequested)
                Log.Failed(logger, articleId, exception);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not follow up the pictures of article {Id}")]
        public static partial void Failed(ILogger logger, string id, Exception exception);
    }
}
