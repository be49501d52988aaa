using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Sendings;

/// <summary>
/// Moves the due mail sendings on, a batch of each in turn, so that a correction never waits for a large
/// newsletter. One process runs it at a time, which keeps the rate limit. The claims alone prevent double messages.
/// </summary>
internal sealed class MailDispatcher(
    MailChannel channel,
    DocumentCollection<Sending> sendings,
    DocumentCollection<Recipient> recipients,
    SendingStore store,
    ScheduleFollower follower,
    BounceRecorder bounces,
    RenderingServiceClient rendering,
    TimelineClient timelines,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<SendingBatch> logger
) : Job(new("mail-sendings", TimeSpan.FromSeconds(10)) { IsPolling = true, ExclusiveIn = AudienceService.Name })
{
    private const int BatchSize = 500;

    // Long enough for a daily quota to return.
    private static readonly TimeSpan RelayPatience = TimeSpan.FromHours(30);
    private static readonly TimeSpan MailPatience = TimeSpan.FromHours(6);

    private readonly DueWatch<Sending> watch = new(
        sendings,
        until => Sending.SelectDue(isPush: false, until),
        time,
        () => site.Value.Newsletters.Count > 0
    );

    public override async Task RunAsync(CancellationToken stopping)
    {
        try
        {
            while (await sendings.ListAsync(Sending.SelectDue(isPush: false, time.Now()), stopping) is [_, ..] due)
                foreach (var listed in due.OrderBy(sending => sending.Kind != MessageKind.Correction))
                {
                    stopping.ThrowIfCancellationRequested();
                    if (await follower.FindReadyAsync(listed, stopping) is not { } sending)
                        continue;
                    await store.RecordStepAsync(sending, await StepAsync(sending, stopping), logger);
                }
        }
        finally
        {
            await channel.CloseAsync();
        }
    }

    protected override Task<bool> MayBeDueAsync(CancellationToken stopping) => watch.MayBeDueAsync(stopping);

    private async Task<Func<Sending, Sending>> StepAsync(Sending sending, CancellationToken stopping)
    {
        if (IsOverdue(sending))
            return now => now.Halt(SendingObstacle.Overdue, now.Reason);
        var batch = CreateBatch(sending);
        if (!sending.IsBegun)
            return await BeginAsync(sending, batch, stopping);
        if (sending.IsListed)
            return await RetryAsync(sending, batch, stopping);
        var page = await channel.ListAsync(sending, BatchSize, stopping);
        await batch.SendAsync(page.Candidates, isRetry: false, stopping);
        return batch.IsStopped
            ? now => Obstruct(now, batch)
            : now => Advance(now) with { Cursor = page.Last ?? now.Cursor, IsListed = page.Last is null };
    }

    private bool IsOverdue(Sending sending)
    {
        if (sending.Obstacle is SendingObstacle.RelayDown or SendingObstacle.RelayRejects)
            return time.Now() - sending.Moved > RelayPatience;
        return !sending.IsListed && time.Now() - sending.Moved > MailPatience;
    }

    // The story cards in an article become stories of its sending, so that their corrections reach its readers.
    private async Task<Func<Sending, Sending>> BeginAsync(
        Sending sending,
        SendingBatch batch,
        CancellationToken stopping
    )
    {
        // This message is not sent. It has all levels, since cards may stand behind the paywall.
        var levels = AccessLevels.ForTiers(site.Value.Tiers.Select(tier => tier.Id));
        if (await batch.RenderAsync(sending.ListArticleIds(), levels, sending.Newsletter) is not { } message)
            return now => Obstruct(now, batch);
        var articles = string.Join(' ', sending.ListArticleIds().Union(message.ArticleIds));
        var total = await store.LimitTotalAsync(sending, await channel.CountAsync(sending, stopping), stopping);
        var due = new[] { sending.Due, time.Now() }.Min();
        return now => Advance(now) with { IsBegun = true, Due = due, Articles = articles, Total = total };
    }

    private async Task<Func<Sending, Sending>> RetryAsync(
        Sending sending,
        SendingBatch batch,
        CancellationToken stopping
    )
    {
        await batch.SendAsync(await channel.ListMovedAsync(sending, stopping), isRetry: false, stopping);
        if (batch.IsStopped)
            return now => Obstruct(now, batch);
        var waiting = await recipients.ListAsync(
            Recipient.Select(sending.Id, RecipientState.Waiting) with
            {
                OrderBy = Recipient.ByTime,
                Limit = BatchSize,
            },
            stopping
        );
        if (waiting is not [var next, ..])
        {
            var counts = await store.CountAsync(sending.Id, isFinished: true);
            return now => Advance(now) with { State = SendingState.Done, Counts = counts };
        }
        if (!StoredTimes.IsDue(next.Time, time.Now()))
            return await WaitAsync(sending, waiting, stopping);
        var ids = waiting
            .Where(row => StoredTimes.IsDue(row.Time, time.Now()))
            .Select(row => row.GetReaderId())
            .ToList();
        var retry = CreateBatch(sending);
        await retry.SendAsync(await channel.FindAllAsync(ids, stopping), isRetry: true, stopping);
        if (retry.IsStopped)
            return now => Obstruct(now, retry);
        return now =>
            Advance(now) with
            {
                Moved = retry.HasProgress ? time.Now() : now.Moved,
                RelayReplies = retry.RelayReplies,
            };
    }

    private async Task<Func<Sending, Sending>> WaitAsync(
        Sending sending,
        IReadOnlyList<Recipient> waiting,
        CancellationToken stopping
    )
    {
        var next = waiting[0];
        // A short list cannot show a long run of refusals, but it can show that nobody gets the mail.
        var accepted = await recipients.ListAsync(
            Recipient.Select(sending.Id, RecipientState.Accepted) with
            {
                OrderBy = Recipient.ByTime,
                Limit = 1,
            },
            stopping
        );
        SendingObstacle? obstacle = accepted is [] ? SendingObstacle.RelayRejects : null;
        if (obstacle is not null || time.Now() - sending.Moved <= RelayPatience)
            return now => now with { NotBefore = next.Time, Obstacle = obstacle, Reason = next.Reply, Notice = null };
        foreach (var row in waiting)
        {
            await recipients.ChangeAsync(
                row.Id,
                known => known == row ? row with { State = RecipientState.Refused, Time = time.Now() } : known,
                stopping
            );
            if (row.Reply is not null)
                await bounces.RecordAsync(row.GetReaderId(), sending.Id, new(row.Reply, IsHard: false));
        }
        return now => now;
    }

    private SendingBatch CreateBatch(Sending sending) =>
        new(sending, channel, store, recipients, bounces, rendering, timelines, site, time);

    private Sending Advance(Sending sending) => sending.Activate(time.Now()) with { Due = sending.Due };

    // A scheduled story comes out a moment after its time. One that goes while it is being sent was taken down.
    private Sending Obstruct(Sending sending, SendingBatch batch) =>
        batch.Obstacle switch
        {
            _ when batch.Notice == SendingNotice.Throttled => sending.Activate(batch.Wait!.Value) with
            {
                Notice = batch.Notice,
            },
            _ when batch.Notice is not null => sending.Halt(batch.Obstacle, batch.Reason) with
            {
                Notice = batch.Notice,
            },
            null => sending,
            _ when !sending.IsBegun && sending.Due > time.Now() => sending with
            {
                NotBefore = time.Now().AddSeconds(10),
            },
            SendingObstacle.RelayRejects or SendingObstacle.RelayDown => WaitForRelay(sending, batch),
            SendingObstacle.NoStories when sending.IsBegun => sending.Halt(SendingObstacle.NoStories),
            var passing => sending with
            {
                Obstacle = passing,
                Reason = batch.Reason,
                NotBefore = time.Now().AddSeconds(10),
                Moved = batch.HasProgress ? time.Now() : sending.Moved,
            },
        };

    private Sending WaitForRelay(Sending sending, SendingBatch batch)
    {
        var moved = batch.HasProgress ? time.Now() : sending.Moved;
        // The longer a fault lasts, the less often the relay is bothered.
        var minutes = Math.Clamp((int)(time.Now() - moved).TotalMinutes / 4, 1, 15);
        var retry = time.Now().AddMinutes(minutes);
        return sending with
        {
            Obstacle = batch.Obstacle,
            Reason = batch.Reason,
            Notice = null,
            RelayReplies = batch.RelayReplies,
            NotBefore = batch.Wait > retry ? batch.Wait.Value : retry,
            Moved = moved,
        };
    }
}
