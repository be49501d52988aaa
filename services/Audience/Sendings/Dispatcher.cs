using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Sendings;

/// <summary>
/// Moves the due sendings of a channel on, a batch of each in turn, so that a correction never waits for a large
/// newsletter. One process runs it at a time, which keeps the rate limit. The claims alone prevent double messages.
/// </summary>
internal sealed partial class Dispatcher<TChannel>(
    TChannel channel,
    DocumentCollection<Sending> sendings,
    DocumentCollection<Recipient> recipients,
    SendingStore store,
    RenderingServiceClient rendering,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<SendingBatch> logger
)
    : Job(
        new(channel.IsPush ? "push-sendings" : "mail-sendings", TimeSpan.FromSeconds(10))
        {
            IsPolling = true,
            ExclusiveIn = AudienceService.Name,
        }
    )
    where TChannel : IChannel
{
    private const int BatchSize = 500;

    private readonly DueWatch<Sending> watch = new(sendings, until => SelectDue(channel.IsPush, until), time);

    private TimeSpan Patience => TimeSpan.FromHours(channel.IsPush ? 1 : 6);

    public override async Task RunAsync(CancellationToken stopping)
    {
        try
        {
            while (await sendings.ListAsync(SelectDue(channel.IsPush, time.Now()), stopping) is [_, ..] due)
                foreach (var sending in due)
                {
                    stopping.ThrowIfCancellationRequested();
                    var change = await StepAsync(sending, stopping);
                    // A person's order counts more than the outcome of a step that began before it.
                    var stored = await sendings.ChangeAsync(
                        sending.Id,
                        now => now.State == SendingState.Active && now.Moved == sending.Moved ? change(now) : now,
                        CancellationToken.None
                    );
                    if (stored is { Obstacle: { } obstacle } && obstacle != sending.Obstacle)
                        Log.Stopped(logger, sending.Id, obstacle, stored.Reason);
                }
        }
        finally
        {
            await channel.CloseAsync();
        }
    }

    protected override Task<bool> MayBeDueAsync(CancellationToken stopping) => watch.MayBeDueAsync(stopping);

    private static DocumentQuery<Sending> SelectDue(bool isPush, DateTimeOffset until) =>
        new(Sending.ByState.Is(SendingState.Active), Sending.ByNotBefore.AtMost(until), Sending.ByIsPush.Is(isPush))
        {
            OrderBy = Sending.ByNotBefore,
        };

    private async Task<Func<Sending, Sending>> StepAsync(Sending sending, CancellationToken stopping)
    {
        if (time.Now() - (channel.IsPush ? sending.Due : sending.Moved) > Patience)
            return now => now.Halt(SendingObstacle.Overdue, now.Reason);
        var batch = new SendingBatch(sending, channel, store, recipients, rendering, time);
        if (!sending.IsBegun)
            return await BeginAsync(sending, batch, stopping);
        if (sending.IsListed)
            return await RetryAsync(sending, batch, stopping);
        var (ids, last) = await channel.ListAsync(sending, BatchSize, stopping);
        if (sending.Kind == MessageKind.Correction)
            ids = await KeepReachedAsync(sending, ids, stopping);
        await batch.SendAsync(ids, stopping);
        return batch.IsStopped
            ? now => Obstruct(now, batch)
            : now => Advance(now) with { Cursor = last ?? now.Cursor, IsListed = last is null };
    }

    // The story cards in an article become stories of its sending, so that their corrections reach its readers.
    private async Task<Func<Sending, Sending>> BeginAsync(
        Sending sending,
        SendingBatch batch,
        CancellationToken stopping
    )
    {
        // This message is not sent. It has all levels, since cards may stand behind the paywall.
        var levels = channel.IsPush ? [] : AccessLevels.ForTiers(site.Value.Tiers.Select(tier => tier.Id));
        if (await batch.RenderAsync(sending.ListArticleIds(), levels) is not { } message)
            return now => Obstruct(now, batch);
        var articles = string.Join(' ', sending.ListArticleIds().Union(message.ArticleIds));
        var total = await channel.CountAsync(sending, stopping);
        var due = new[] { sending.Due, time.Now() }.Min();
        return now => Advance(now) with { IsBegun = true, Due = due, Articles = articles, Total = total };
    }

    private async Task<Func<Sending, Sending>> RetryAsync(
        Sending sending,
        SendingBatch batch,
        CancellationToken stopping
    )
    {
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
            var counts = await store.CountAsync(sending.Id, isFinished: true, stopping);
            return now => Advance(now) with { State = SendingState.Done, Counts = counts };
        }
        if (next.Time > time.Now())
            return now => Advance(now) with { NotBefore = next.Time, Moved = next.Time };
        await batch.SendAsync(
            [.. waiting.Where(row => row.Time <= time.Now()).Select(row => row.GetReaderId())],
            stopping
        );
        return now => batch.IsStopped ? Obstruct(now, batch) : Advance(now);
    }

    private async Task<List<string>> KeepReachedAsync(Sending correction, List<string> ids, CancellationToken stopping)
    {
        var (articleId, reached) = (correction.ListArticleIds()[0], new HashSet<string>());
        foreach (var source in await store.ListWithStoryAsync(articleId, stopping))
        {
            var rows = await store.FindRecipientsAsync(ids.Select(id => Recipient.CreateId(source.Id, id)), stopping);
            var letter = source.ToLetters([articleId]);
            reached.UnionWith(
                rows.Where(row =>
                        (Recipient.Reached.Contains(row.State) || (channel.IsSaving && row.IsSaved == true))
                        && row.Stories.Contains(letter, StringComparison.Ordinal)
                    )
                    .Select(row => row.GetReaderId())
            );
        }
        return ids.FindAll(reached.Contains);
    }

    private Sending Advance(Sending sending) => sending.Activate(time.Now()) with { Due = sending.Due };

    // A scheduled story comes out a moment after its time. One that goes while it is being sent was taken down.
    private Sending Obstruct(Sending sending, SendingBatch batch) =>
        batch.Obstacle switch
        {
            null => sending,
            _ when !sending.IsBegun && sending.Due > time.Now() => sending with
            {
                NotBefore = time.Now().AddSeconds(10),
            },
            SendingObstacle.RelayRejects => sending.Halt(SendingObstacle.RelayRejects, batch.Reason),
            SendingObstacle.NoStories when sending.IsBegun => sending.Halt(SendingObstacle.NoStories),
            var passing => sending with
            {
                Obstacle = passing,
                Reason = batch.Reason,
                NotBefore = time.Now().AddSeconds(passing == SendingObstacle.RelayDown ? 60 : 10),
                Moved = batch.HasProgress ? time.Now() : sending.Moved,
            },
        };

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "The sending {Id} does not go on: {Obstacle} {Reason}")]
        public static partial void Stopped(ILogger logger, string id, SendingObstacle obstacle, string? reason);
    }
}
