using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Admin.Removals;

/// <summary>
/// The queue of CDN purges. Gateways have the CDN's settings but no store, so the queue is here, and one gateway at a
/// time takes batches from it. A tag stays until the CDN has confirmed it.
/// </summary>
internal sealed class PurgeQueue(IPurgeStore store, IRemovalStore removals, TimeProvider time)
{
    /// <summary>Name of the CDN in receipts and reports.</summary>
    public const string ServiceName = "cdn";

    private const int MaxInspected = 1_000;

    // Static pages are read at the start, and no event tells of their changes.
    private const string StaticPagesTag = "house";

    // A batch is handed out with at least 15 seconds left, more than a request to the CDN may take.
    private static readonly TimeSpan LeaseTime = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan RenewalInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RejectionPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(5);

    // If no gateway has asked for this long, the site has no CDN any more.
    private static readonly TimeSpan MaxAbsence = TimeSpan.FromDays(1);

    /// <summary>Queues the tags of a change, if the site has a CDN.</summary>
    public Task AddAsync(PagesChanged changed, CancellationToken cancellation)
    {
        var gone = changed.Gone.Concat(changed.Restricted ?? []).ToHashSet();
        // Some lists do not name their articles, so all tags of a withdrawal are urgent unless others share its event.
        var isWithdrawal =
            gone.Count > 0 && changed.Tags.All(tag => gone.Contains(tag) || !ArticleTag.TryGetId(tag, out _));
        return AddAsync(
            changed
                .Tags.Union(gone)
                .Select(tag => Create(tag, isWithdrawal || gone.Contains(tag) || PictureTag.Matches(tag))),
            cancellation
        );
    }

    /// <summary>
    /// Queues the pages and pictures that a gateway has just dropped. Until then the CDN could fetch them there again,
    /// so only this purge earns a receipt.
    /// </summary>
    public Task AddAsync(IEnumerable<ArticleRemoved> receipts, CancellationToken cancellation) =>
        AddAsync(
            receipts
                .Where(receipt => receipt.Service == KillTracker.Gateway)
                .SelectMany(receipt =>
                    PictureTag.Matches(receipt.ArticleId)
                        ? [Create(receipt.ArticleId, isUrgent: true) with { Version = receipt.Version }]
                        : new[]
                        {
                            Create("headline:" + receipt.ArticleId, isUrgent: true),
                            Create("card:" + receipt.ArticleId, isUrgent: true),
                            Create(ArticleTag.FromId(receipt.ArticleId), isUrgent: true) with
                            {
                                Version = receipt.Version,
                            },
                        }
                ),
            cancellation
        );

    /// <summary>Whether a takedown of the article's pages, or of any picture, still waits.</summary>
    public async Task<bool> IsPendingAsync(string articleId, CancellationToken cancellation) =>
        (await store.ListAsync(isRejected: false, MaxInspected, cancellation))
            .Concat(await store.ListAsync(isRejected: true, MaxInspected, cancellation))
            .Any(purge =>
                purge.IsUrgent
                && (PictureTag.Matches(purge.Id) || purge.Id.EndsWith(articleId, StringComparison.Ordinal))
            );

    /// <summary>Records the outcome of a gateway's last batch, and gives it the next if it has the lease.</summary>
    public async Task<PurgeBatch> PollAsync(PurgePoll poll, CancellationToken cancellation)
    {
        if (poll.Outcome is { } outcome)
            await RecordAsync(outcome, poll.Process, cancellation);
        if (poll.Takedowns.Count > 0)
            await store.AddAsync([.. poll.Takedowns.Select(tag => Create(tag, isUrgent: true))], cancellation);
        if (poll.HasGap)
            await store.AddAsync([Create(PurgePoll.AllPagesTag, isUrgent: false)], cancellation);
        if (poll.IsFirst)
            await store.AddAsync([Create(StaticPagesTag, isUrgent: false)], cancellation);
        var lease = await ClaimAsync(poll, cancellation);
        var now = time.Now();
        var isTurn = lease?.Process == poll.Process && !(lease.PausedUntil > now);
        var waiting = await store.ListAsync(isRejected: false, isTurn ? poll.Limit : 1, cancellation);
        var rejected = await store.ListAsync(isRejected: true, isTurn ? poll.Limit : 1, cancellation);
        var trouble = lease?.Failure
            ?? (
                rejected.Count > 0 ? "it rejects some tags"
                : waiting.Any(purge => now - purge.Queued > MaxWait) ? "purges wait for more than five minutes"
                : null
            );
        return new PurgeBatch(
            !isTurn ? []
                : waiting.Count > 0 ? waiting
                : [.. rejected.Where(purge => now - purge.Queued >= RejectionPause)],
            now,
            trouble is null ? null : $"The CDN may serve outdated or killed pages: {trouble}."
        );
    }

    private async Task RecordAsync(PurgeOutcome outcome, string process, CancellationToken cancellation)
    {
        var purges = outcome.Batch.Purges;
        if (outcome.Failure is null)
            foreach (var purge in purges)
                if (purge.Version > 0)
                    await removals.RecordAsync(
                        new ArticleRemoved
                        {
                            ArticleId = ArticleTag.TryGetId(purge.Id, out var id) ? id : purge.Id,
                            Version = purge.Version,
                            Service = ServiceName,
                            Process = process,
                            RemovedAt = outcome.Batch.Taken,
                        },
                        cancellation
                    );
        if (outcome.Failure is null || (outcome.IsRejected && purges.Count == 1))
            await store.SettleAsync(purges, outcome.IsRejected, time.Now(), cancellation);
    }

    // The lease as it is afterwards, whoever has it; null if another process changed it meanwhile.
    private async Task<PurgeLease?> ClaimAsync(PurgePoll poll, CancellationToken cancellation)
    {
        var (known, now) = (await store.FindLeaseAsync(cancellation), time.Now());
        if (
            known is not null
            && StoredTimes.IsLeased(known.Ends, LeaseTime, now)
            && (
                known.Process != poll.Process
                || (poll.Outcome is null && known.Ends > now + LeaseTime - RenewalInterval)
            )
        )
            return known;
        if (!IsInUse(known) || known?.Release != poll.Release)
            await store.AddAsync([Create(PurgePoll.AllPagesTag, isUrgent: false)], cancellation);
        var lease = new PurgeLease
        {
            Process = poll.Process,
            Release = poll.Release,
            Ends = now + LeaseTime,
            PausedUntil = now + poll.Outcome?.Pause ?? known?.PausedUntil,
            Failure = poll.Outcome is null ? known?.Failure : poll.Outcome.Failure,
            Revision = (known?.Revision ?? 0) + 1,
        };
        return await store.TrySaveAsync(lease, cancellation) ? lease : null;
    }

    private async Task AddAsync(IEnumerable<PendingPurge> purges, CancellationToken cancellation)
    {
        if (IsInUse(await store.FindLeaseAsync(cancellation)) && purges.ToList() is { Count: > 0 } added)
            await store.AddAsync(added, cancellation);
    }

    private bool IsInUse(PurgeLease? lease) => lease?.Ends > time.Now() - MaxAbsence;

    private PendingPurge Create(string tag, bool isUrgent) =>
        new()
        {
            Id = tag,
            Stamp = Guid.NewGuid(),
            Queued = time.Now(),
            IsUrgent = isUrgent,
        };
}
