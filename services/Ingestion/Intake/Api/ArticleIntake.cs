using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Ingestion.Policy;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// The one way in for articles: a doubtful one goes to the review queue, any other to the outbox. No event is sent for
/// an item in review, so no other service knows of it.
/// </summary>
internal sealed class ArticleIntake(
    Outbox outbox,
    IAcceptanceStore acceptances,
    DocumentCollection<ReviewItem> reviews,
    ChangeLog changes,
    KilledArticleFinder finder,
    EmbargoHold hold,
    RestrictionCheck restrictions,
    TranslationReview translations,
    TimeProvider time,
    DiskSpaceMonitor? disk = null
)
{
    // SQLite commits concurrent writes together.
    private const int MaxConcurrency = 32;

    /// <summary>Whether this very copy was accepted or sent to review before, or its article is erased.</summary>
    /// <returns>Null if nothing is known of the article.</returns>
    public async Task<bool?> IsRepeatAsync(PendingArticle pending, CancellationToken cancellation)
    {
        var receipts = await acceptances.FindAsync(pending.Article.Id, cancellation);
        var accepted = receipts?.Fingerprint;
        if (accepted == pending.Fingerprint || receipts?.Version == Erasure.Version)
            return true;
        return await reviews.FindAsync(pending.Article.Id, cancellation) is { } item
                ? item.Tag == ReviewItem.ComputeTag(pending)
            : accepted is null ? null
            : false;
    }

    public async Task<bool> IsWaitingAsync(string id, CancellationToken cancellation) =>
        await reviews.FindAsync(id, cancellation) is { State: ReviewItem.Waiting };

    /// <summary>Stores articles durably. Returns the review items of those that are not published, by id.</summary>
    /// <exception cref="DiskFullException">Only the takedowns were stored. Offer all again later.</exception>
    public async Task<IReadOnlyDictionary<string, ReviewItem>> AcceptAsync(
        IReadOnlyCollection<PendingArticle> articles,
        CancellationToken cancellation,
        WritePriority priority = WritePriority.Bulk
    )
    {
        if (articles.All(IsTakedown) || disk?.HasRoom(priority) != false)
            return await StoreAsync(articles, cancellation);
        foreach (var takedown in articles.Where(IsTakedown))
            if (await IsRepeatAsync(takedown, cancellation) != true)
                await StoreAsync([takedown], cancellation);
        throw new DiskFullException();
    }

    private static bool IsTakedown(PendingArticle pending) =>
        pending.Article.Status == ArticleStatus.Withdrawn || pending.KillSearches is not null;

    private async Task<IReadOnlyDictionary<string, ReviewItem>> StoreAsync(
        IReadOnlyCollection<PendingArticle> articles,
        CancellationToken cancellation
    )
    {
        var options = new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrency, CancellationToken = cancellation };
        var known = (await ListAsync(articles, cancellation)).ToDictionary(item => item.Id);
        articles = await Task.WhenAll(
            articles
                .Select(pending => KeepHold(pending, known.GetValueOrDefault(pending.Article.Id)))
                .Select(pending => KeepRestriction(pending, known.GetValueOrDefault(pending.Article.Id)))
                .Select(CheckRestrictionAsync)
        );
        articles = await translations.HoldAsync(articles, cancellation);
        var clear = articles
            .Where(pending => pending.Doubts.Count == 0)
            .Select(pending => KeepReleaseTime(pending, known.GetValueOrDefault(pending.Article.Id)))
            .ToList();
        if (clear.Count > 0)
            await outbox.AcceptAsync(clear, cancellation);
        await Parallel.ForEachAsync(
            clear.Where(pending => pending.Changes.Count > 0),
            options,
            async (pending, stopping) =>
                await changes.AddAsync(pending.Article.Id, pending.Fingerprint, pending.Changes, stopping)
        );
        foreach (var pending in clear.Where(pending => known.ContainsKey(pending.Article.Id)))
            await reviews.ChangeAsync(pending.Article.Id, item => Supersede(item, pending.Article), cancellation);

        var doubtful = articles.Where(pending => pending.Doubts.Count > 0).ToList();
        await Parallel.ForEachAsync(
            doubtful.GroupBy(pending => pending.Article.Id),
            options,
            async (versions, stopping) =>
            {
                foreach (var pending in versions)
                    await HoldAsync(pending, clear.Find(other => other.Article.Id == versions.Key)?.Article, stopping);
            }
        );
        return (await ListAsync(doubtful, cancellation))
            .Where(item =>
                item.State != ReviewItem.Released
                && doubtful.Exists(pending =>
                    ReviewItem.ComputeTag(pending) == item.Tag
                    || item.State == ReviewItem.Waiting && pending.Article.Id == item.Id
                )
            )
            .ToDictionary(item => item.Id);
    }

    private PendingArticle KeepHold(PendingArticle pending, ReviewItem? known) =>
        known is { HoldsLaterVersions: true } ? EarlierHold.Keep(pending, known.Pending, time.Now()) : pending;

    // Storage keeps a restriction or an original that an update leaves out, but it has never seen an item in review.
    private static PendingArticle KeepRestriction(PendingArticle pending, ReviewItem? known)
    {
        if (known is not { State: ReviewItem.Waiting, Pending.Article: var held })
            return pending;
        var article = pending.Article with { TranslationOf = pending.Article.TranslationOf ?? held.TranslationOf };
        if (article.RestrictedTo is null && held.RestrictedTo is [_, ..])
            article = article with { RestrictedTo = held.RestrictedTo };
        return pending with { Article = article };
    }

    // A dropped file has no sender who could be told, so a person decides. A withdrawal never waits.
    private async Task<PendingArticle> CheckRestrictionAsync(PendingArticle pending) =>
        pending.Article.Status == ArticleStatus.Published
        && await restrictions.FindProblemAsync(pending.Article) is { } problem
            ? pending with
            {
                Doubts = [.. pending.Doubts, problem.Detail],
            }
            : pending;

    private async Task<IReadOnlyList<ReviewItem>> ListAsync(
        IReadOnlyCollection<PendingArticle> articles,
        CancellationToken cancellation
    ) =>
        articles.Count == 0
            ? []
            : await reviews.ListAsync(
                new(ReviewItem.ById.In(articles.Select(pending => pending.Article.Id).ToList())),
                cancellation
            );

    private async Task HoldAsync(PendingArticle pending, Article? sentAlong, CancellationToken cancellation)
    {
        var (id, tag) = (pending.Article.Id, ReviewItem.ComputeTag(pending));
        var receipts = await acceptances.FindAsync(id, cancellation);
        // The site has this very text already, perhaps by a release, or takes no text for this article.
        if (receipts?.Fingerprint == pending.Fingerprint || receipts?.Version == Erasure.Version)
            return;
        var earlier = receipts is null ? null : await reviews.FindAsync(id, cancellation);
        if (
            earlier is { Pending: not null }
            && (earlier.Tag == tag || earlier.State == ReviewItem.Waiting && IsOlder(pending, earlier))
        )
            return;
        var update = pending;
        DateTimeOffset? end = null;
        DateTimeOffset? holdDue = null;
        try
        {
            if (receipts is not null)
                (update, end) = await hold.PostponeAsync(pending, cancellation);
        }
        catch (OutageException)
        {
            holdDue = time.Now();
        }
        var item = new ReviewItem
        {
            Id = id,
            Tag = tag,
            State = ReviewItem.Waiting,
            Since = time.Now(),
            Pending = update,
            IsKept = pending.Article.ImportedVersion is null ? null : true,
            PostponedFrom = end == EmbargoHold.UntilDecided || holdDue is not null ? earlier?.PostponedFrom : end,
            HoldDue = holdDue,
            Candidates = await FindCandidatesAsync(pending, receipts, cancellation),
        };
        await reviews.UpsertAsync(
            id,
            known =>
                known?.Tag == tag && known.State != ReviewItem.Released
                || known is { State: ReviewItem.Waiting } && IsOlder(pending, known)
                    ? known
                // The item keeps its place in the queue, so that frequent updates cannot hide its age.
                : known is { State: ReviewItem.Waiting }
                    ? item with
                    {
                        Since = known.Since,
                        ReleaseAt = known.ReleaseAt,
                    }
                : Supersede(item with { ReleaseAt = known?.ReleaseAt }, sentAlong),
            cancellation
        );
    }

    private async Task<IReadOnlyList<KillCandidate>?> FindCandidatesAsync(
        PendingArticle pending,
        ReceiptState? receipts,
        CancellationToken cancellation
    )
    {
        if (pending.KillSearches is not { } searches)
            return null;
        var found = await finder.FindAsync(searches, cancellation);
        var id = receipts?.PartOf ?? receipts?.Id;
        return id is null || found.Any(candidate => candidate.Id == id)
            ? [.. found.OrderByDescending(candidate => candidate.Id == id)]
            : [new(id, "The article with the same id", $"/articles/{id}"), .. found];
    }

    private static bool IsOlder(PendingArticle pending, ReviewItem known) =>
        pending.Article.Updated < known.Pending!.Article.Updated && !pending.IsUndated && !known.Pending.IsUndated;

    // A kill, or a version that lifts the hold and is not older, settles the question. The item stays for the record.
    private ReviewItem Supersede(ReviewItem item, Article? article) =>
        article is not null
        && item is { Pending: not null, IsSuperseded: false }
        && (
            article.Status == ArticleStatus.Withdrawn
            || article.Updated >= item.Pending!.Article.Updated
            || item.Pending.IsUndated
        )
            ? item with
            {
                State = ReviewItem.Rejected,
                IsSuperseded = true,
                IsWithdrawn = article.Status == ArticleStatus.Withdrawn ? true : null,
                Since = time.Now(),
                Decision =
                    article.Status == ArticleStatus.Withdrawn
                        ? "Its source has withdrawn it."
                        : "A version that lifts its hold has replaced it.",
            }
            : item;

    // A source's update must not lift the time that a person has set.
    private PendingArticle KeepReleaseTime(PendingArticle pending, ReviewItem? known) =>
        known?.ReleaseAt is { } at
        && at > time.Now()
        && pending is { Article: { Embargo: null, Status: ArticleStatus.Published }, Origin: null or { IsDesk: false } }
            ? pending with
            {
                Article = pending.Article with { Embargo = at },
                Changes = [.. pending.Changes, $"Embargoed until {at:u}, the time of its release from review."],
            }
            : pending;
}
