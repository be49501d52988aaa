using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Senders;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Sendings;

/// <summary>Answers questions about sendings and their recipients.</summary>
internal sealed partial class SendingStore(
    DocumentCollection<Sending> sendings,
    DocumentCollection<Recipient> recipients,
    TimeProvider time,
    SendingHold? hold = null
)
{
    private const int IssuesPerPage = 30;
    private const int SampleSize = 25;
    private static readonly TimeSpan BlockWarningTime = TimeSpan.FromDays(3);

    // No attempt takes longer, so an older claim is that of a process that has ended.
    private static readonly TimeSpan ClaimLifetime = TimeSpan.FromMinutes(3);

    public Task<Sending?> FindAsync(string id, CancellationToken cancellation) => sendings.FindAsync(id, cancellation);

    /// <summary>The sendings of a channel, the latest first.</summary>
    public Task<IReadOnlyList<Sending>> ListAsync(
        bool isPush,
        int limit,
        CancellationToken cancellation,
        params DocumentCondition<Sending>[] conditions
    ) =>
        sendings.ListAsync(
            new([Sending.ByIsPush.Is(isPush), .. conditions])
            {
                OrderBy = Sending.ByDue,
                IsDescending = true,
                Limit = limit,
            },
            cancellation
        );

    /// <summary>The sendings of mail that were due before a time and follow a place, the latest first.</summary>
    public async Task<List<Sending>> ListMailAsync(DateTimeOffset before, TimePosition? after, int limit)
    {
        var query = new DocumentQuery<Sending>(Sending.ByIsPush.Is(false), Sending.ByDue.LessThan(before))
        {
            Limit = limit,
        };
        return await TimePosition
            .ReadNewestAsync(sendings, query, Sending.ByDue, Locate, after)
            .Take(limit)
            .ToListAsync();
    }

    public static TimePosition Locate(Sending sending) => new(sending.Due, sending.Id);

    public Task<IReadOnlyList<Sending>> ListAboutAsync(string articleId, CancellationToken cancellation) =>
        sendings.ListAsync(new(Sending.ByStory.Has(articleId)), cancellation);

    /// <summary>The sendings that have told readers a story. Corrections are not among them.</summary>
    public async Task<List<Sending>> ListWithStoryAsync(string articleId, CancellationToken cancellation) =>
        [
            .. (await ListAboutAsync(articleId, cancellation)).Where(sending =>
                sending is { IsBegun: true, Kind: not MessageKind.Correction }
            ),
        ];

    /// <summary>The most recipients of a sending. A correction has no more than its story had.</summary>
    public async Task<long> LimitTotalAsync(Sending sending, long total, CancellationToken cancellation)
    {
        if (sending.Kind != MessageKind.Correction)
            return total;
        var sources = await ListWithStoryAsync(sending.Articles, cancellation);
        return Math.Min(total, sources.Where(source => source.IsPush == sending.IsPush).Sum(source => source.Total));
    }

    /// <summary>Stores the outcome of a step, unless an order has come since that step began.</summary>
    public async Task RecordStepAsync(Sending sending, Func<Sending, Sending> change, ILogger logger)
    {
        var stored = await sendings.ChangeAsync(
            sending.Id,
            now => now.State == SendingState.Active && now.Moved == sending.Moved ? change(now) : now,
            CancellationToken.None
        );
        if (stored is { Obstacle: { } obstacle } && obstacle != sending.Obstacle)
            Log.Stopped(logger, sending.Id, obstacle, stored.Reason);
    }

    /// <summary>A page of an edition's archive. <paramref name="before"/> is a Unix time in milliseconds.</summary>
    public async Task<(List<PastIssue> Issues, bool HasOlder)> ListIssuesAsync(string language, long? before)
    {
        var end = DateTimeOffset.FromUnixTimeMilliseconds(
            Math.Clamp(before ?? long.MaxValue, 0, DateTimeOffset.MaxValue.ToUnixTimeMilliseconds())
        );
        var found = await ListAsync(
            isPush: false,
            IssuesPerPage + 1,
            default,
            Sending.ByDue.LessThan(end),
            Sending.ByLanguage.Is(language),
            Sending.ByNewsletter.IsNot(null),
            Sending.ByIsBegun.Is(true)
        );
        return ([.. found.Take(IssuesPerPage).Select(sending => sending.ToIssue())], found.Count > IssuesPerPage);
    }

    /// <summary>The mails of one reader that are still on record.</summary>
    public async Task<IReadOnlyList<Recipient>> ListRecipientsAsync(Reader reader)
    {
        var kept = await ListAsync(false, int.MaxValue, default, Sending.ByIsPurged.Is(false));
        return await FindRecipientsAsync(
            kept.SelectMany(new SendingCandidate(reader.Id, reader).ListRecipientIds),
            default
        );
    }

    public Task<IReadOnlyList<Recipient>> FindRecipientsAsync(
        IEnumerable<string> ids,
        CancellationToken cancellation
    ) => recipients.ListAsync(new(Recipient.ById.In(ids.ToList())), cancellation);

    public async Task<RecipientCounts> CountAsync(string id, bool isFinished) =>
        (await CountAllAsync([id], isFinished))[id];

    /// <summary>The messages of a sending with a story. Without its recipients, all its messages count.</summary>
    public async Task<long> CountReachedAsync(Sending sending, string articleId, CancellationToken cancellation)
    {
        if (sending is { IsPurged: true, Counts: { } counts })
            return counts.Accepted + counts.Unknown;
        var (total, hasStory) = (0L, Recipient.ByStories.Contains(sending.ToLetters([articleId])));
        foreach (var state in Recipient.Reached)
            total += await recipients.CountAsync(Recipient.Select(sending.Id, state, hasStory), cancellation);
        return total;
    }

    public async Task<DomainTally> TallyAsync(string sendingId, string domain)
    {
        var refused = Recipient.SelectRefused(sendingId, domain);
        DocumentQuery<Recipient> accepted = new(
            Recipient.ByDomainKey.Is(Recipient.GetDomainKey(sendingId, domain)),
            Recipient.ByState.Is(RecipientState.Accepted)
        );
        var tally = new DomainTally(
            await recipients.CountAsync(accepted, default),
            await recipients.CountAsync(refused, default)
        );
        if (tally.Refused <= tally.Accepted)
            return tally;

        var sample = await recipients.ListAsync(refused with { Limit = SampleSize }, default);
        var usual = sample.GroupBy(row => RefusalJudge.GetSignature(row.Reply)).MaxBy(rows => rows.Count());
        return tally with { Reply = usual?.First().Reply ?? "" };
    }

    /// <summary>The blocks of the last three days' sendings, the latest for each domain.</summary>
    public async Task<List<DomainBlock>> ListRecentBlocksAsync(CancellationToken cancellation)
    {
        var isRecent = Sending.ByDue.AtLeast(time.Now() - BlockWarningTime);
        var blocks = new List<DomainBlock>();
        foreach (var sending in await ListAsync(isPush: false, int.MaxValue, cancellation, isRecent))
            blocks.AddRange(await ListBlocksAsync(sending));
        return [.. blocks.DistinctBy(block => block.Domain)];
    }

    public async Task<SendingReport> ReportAsync(Sending sending) => (await ReportAllAsync([sending]))[0];

    public async Task<List<SendingReport>> ReportAllAsync(IReadOnlyList<Sending> listed)
    {
        var unfinished = listed.Where(sending => sending.Counts is null).Select(sending => sending.Id);
        var counts = await CountAllAsync([.. unfinished], isFinished: false);
        var reports = new List<SendingReport>();
        foreach (var sending in listed)
            reports.Add(Report(sending, sending.Counts ?? counts[sending.Id], await ListBlocksAsync(sending)));
        return reports;
    }

    private SendingReport Report(Sending sending, RecipientCounts counts, List<DomainBlock> blocks) =>
        new()
        {
            Id = sending.Id,
            Kind = sending.Kind,
            IsPush = sending.IsPush,
            Newsletter = sending.Newsletter,
            ArticleIds = sending.ListArticleIds(),
            Due = sending.Due,
            State = sending.State,
            Obstacle = sending.Obstacle,
            Reason = sending.Reason,
            Notice = sending.Notice,
            IsOnHold = sending.State == SendingState.Active && hold?.IsOn == true,
            NextAttempt =
                sending is { State: SendingState.Active, IsBegun: true } && sending.NotBefore > time.Now()
                    ? sending.NotBefore
                    : null,
            HasMassBounce = sending.HasMassBounce,
            Blocks = blocks,
            Total = sending.Total,
            Counts = counts,
        };

    /// <summary>Restores a sending. An unfinished one may have gone on after the backup, so a person decides.</summary>
    public Task RestoreAsync(Sending restored, CancellationToken cancellation) =>
        sendings.UpsertAsync(
            restored.Id,
            known =>
                known is not null && (known.Obstacle != SendingObstacle.Restored || known.Moved > restored.Moved)
                    ? known
                : restored.State is SendingState.Active or SendingState.Paused ? restored.Halt(SendingObstacle.Restored)
                : restored,
            cancellation
        );

    private async Task<Dictionary<string, RecipientCounts>> CountAllAsync(List<string> ids, bool isFinished)
    {
        var accepted = await CountInAsync(RecipientState.Accepted);
        var waiting = await CountInAsync(RecipientState.Waiting);
        var saved = await CountInAsync(RecipientState.Refused, Recipient.ByIsSaved.Is(true));
        var limited = await CountInAsync(RecipientState.Refused, Recipient.BySkipReason.Is(SkipReason.DailyLimit));
        var overtaken = await CountInAsync(RecipientState.Refused, Recipient.BySkipReason.Is(SkipReason.Overtaken));
        var refused = await CountInAsync(RecipientState.Refused, Recipient.BySkipReason.Is(null));
        var unknown = await CountInAsync(RecipientState.Unknown);
        var abandoned = await CountInAsync(
            RecipientState.Claimed,
            isFinished ? [] : [Recipient.ByTime.LessThan(time.Now() - ClaimLifetime)]
        );
        return ids.ToDictionary(
            id => id,
            id => new RecipientCounts(
                accepted.GetValueOrDefault(id),
                waiting.GetValueOrDefault(id),
                refused.GetValueOrDefault(id) - saved.GetValueOrDefault(id),
                unknown.GetValueOrDefault(id) + abandoned.GetValueOrDefault(id)
            )
            {
                Saved = saved.GetValueOrDefault(id),
                OverLimit = limited.GetValueOrDefault(id),
                Overtaken = overtaken.GetValueOrDefault(id),
            }
        );

        Task<Dictionary<string, long>> CountInAsync(RecipientState state, params DocumentCondition<Recipient>[] more) =>
            recipients.CountByAsync(Recipient.BySendingId, ids, [Recipient.ByState.Is(state), .. more]);
    }

    // Counted anew, so that a block ends when its mails have been sent again.
    private async Task<List<DomainBlock>> ListBlocksAsync(Sending sending)
    {
        var blocks = new List<DomainBlock>();
        foreach (var domain in sending.BlockedDomains)
        {
            var tally = await TallyAsync(sending.Id, domain.Name);
            if (tally.IsBlocking)
                blocks.Add(new(sending.Id, domain.Name, tally.Refused, tally.Reply, domain.Noticed));
        }
        return blocks;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "The sending {Id} does not go on: {Obstacle} {Reason}")]
        public static partial void Stopped(ILogger logger, string id, SendingObstacle obstacle, string? reason);
    }
}
