using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Ingestion.Policy;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>Lists, releases and rejects the items of the review queue, for the API and the operators' page.</summary>
internal sealed partial class ReviewDesk(
    DocumentCollection<ReviewItem> reviews,
    Outbox outbox,
    ChangeLog changes,
    ArticlePreviewer previewer,
    EmbargoHold hold,
    OverdueHolds overdueHolds,
    ReviewEditor editor,
    TranslationReview translations,
    ReviewPhotos photos,
    TimeProvider time,
    ILogger<ReviewDesk> logger
)
{
    private const int ScanSize = 100;
    private const int MaxReason = 1_000;

    private static readonly Problem Outdated = new Problem(
        "The source has sent another version since you read this one. Read it again, then decide.",
        StatusCodes.Status412PreconditionFailed
    ).WithCode("review.newer");

    public Task<ReviewItem?> FindAsync(string id, CancellationToken cancellation) =>
        reviews.FindAsync(id, cancellation);

    /// <summary>Items in a state, the oldest first.</summary>
    /// <param name="state"><see cref="ReviewItem.Waiting"/> or <see cref="ReviewItem.Rejected"/>.</param>
    /// <param name="after">The <see cref="GetCursor"/> of the last item of the page before; null for the first.</param>
    /// <param name="limit">The most items.</param>
    /// <param name="isWanted">Leaves out other items.</param>
    /// <param name="cancellation">Cancels the listing.</param>
    /// <param name="isNewestFirst">Reverses the order. Items of one document keep theirs.</param>
    public async Task<Result<List<ReviewItem>>> ListAsync(
        string state,
        string? after,
        int limit,
        Func<ReviewItem, bool> isWanted,
        CancellationToken cancellation,
        bool isNewestFirst = false
    )
    {
        var (since, id) = (isNewestFirst ? DateTimeOffset.MaxValue : DateTimeOffset.UnixEpoch, "");

        if (after is not null)
        {
            if (
                after.Split('.') is not [{ Length: <= 14 } digits, var last]
                || !long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var milliseconds)
            )
                return new Problem("after: give the value of next from the page before.");
            (since, id) = (DateTimeOffset.FromUnixTimeMilliseconds(milliseconds), last);
        }
        var page = new List<ReviewItem>();
        // Items of one document share their time, so the rest of a begun millisecond comes first.
        var isBegun = after is not null;
        while (page.Count < limit)
        {
            var following = isNewestFirst ? ReviewItem.BySince.LessThan(since) : ReviewItem.BySince.GreaterThan(since);
            var found = isBegun
                ? await ScanAsync(ReviewItem.BySince.Is(since), ReviewItem.ById.GreaterThan(id))
                : await ScanAsync(following);
            page.AddRange(found.Where(isWanted).Take(limit - page.Count));
            if (!isBegun && found.Count < ScanSize)
                break;
            isBegun = found.Count == ScanSize;
            if (isBegun)
                (since, id) = (found[^1].Since, found[^1].Id);
        }
        return page;

        Task<IReadOnlyList<ReviewItem>> ScanAsync(params DocumentCondition<ReviewItem>[] conditions) =>
            reviews.ListAsync(
                new([ReviewItem.ByState.Is(state), .. conditions])
                {
                    OrderBy = ReviewItem.BySince,
                    IsDescending = isNewestFirst,
                    Limit = ScanSize,
                },
                cancellation
            );
    }

    public static string GetCursor(ReviewItem item) =>
        string.Create(CultureInfo.InvariantCulture, $"{item.Since.ToUnixTimeMilliseconds()}.{item.Id}");

    /// <summary>Publishes an item, or schedules it. A rejected one can be released as long as it is kept.</summary>
    public async Task<Result<ChangeReport>> ReleaseAsync(
        string id,
        ReviewRequest request,
        string by,
        string? sections,
        CancellationToken cancellation
    )
    {
        if (EditRequest.CheckId("changeId", request.ChangeId) is { } badId)
            return badId;
        var now = time.Now();
        if (request.Time <= now)
            return new Problem("time: this time has passed. Give a later one, or leave it out to release the item now.")
                .WithCode("timePassed")
                .At("time");
        var found = Check(await reviews.FindAsync(id, cancellation), id, request, sections);
        if (found is not { Ok: true, Value: { Pending: { } sent } item })
            return found.Problem!;
        sent = EarlierHold.KeepEmbargo(sent, item.PostponedFrom, now);
        var edited = editor.Apply(await translations.InheritAsync(sent, cancellation), request.Changes);
        if (edited.Value is not { } pending)
            return edited.Problem!;
        var at = request.Time?.TruncateToMilliseconds();
        var origin = (pending.Origin ?? new()) with { Sections = sections ?? pending.Origin?.Sections };
        pending = pending with
        {
            Article = pending.Article with { Embargo = at ?? pending.Article.Embargo },
            Origin = origin with
            {
                By = by,
                Note = PlainText.ToLine(request.Reason, MaxReason) ?? origin.Note ?? "Released from review.",
                IsReleased = true,
                ChangeId = request.ChangeId,
                // Storage may hold the stored version until this decision.
                LiftsEmbargo = item.PostponedFrom is null ? origin.LiftsEmbargo : true,
                SourceEmbargo = sent.Article.Embargo,
            },
        };
        var report = (await previewer.PreviewAsync([pending], [id], cancellation))[0];
        if (report.Refusal is { } refusal)
            return refusal;
        var illustrated = await photos.AttachAsync(item, pending, cancellation);
        if (!illustrated.Ok)
            return illustrated.Problem;
        pending = illustrated.Value.AddChanges(report);
        // Choosing an imported post's readers is no edit, which would make its import's next copy look outdated.
        if (sent.Article.ImportedVersion is not null && at is null && request.ChangesOnlyAccess())
        {
            pending = pending with { Origin = pending.Origin! with { Edit = null } };
            item = item with { ReleasedTo = pending.Article.RestrictedTo ?? [] };
        }
        if (await SendAsync(item, pending, by, at, cancellation) is { } conflict)
            return conflict;
        List<ChangeNotice> notices = [.. report.Notices ?? []];
        if (pending.Article.Embargo is { } end && end > now)
            notices.Insert(
                0,
                new ChangeNotice($"It appears at {end:u}.").WithCode(ChangeNotice.Embargoed, ("time", $"{end:O}"))
            );
        return report with { Notices = ChangeNotice.Append(notices, pending.Changes.Except(sent.Changes)) };
    }

    /// <summary>
    /// Releases the items that wait only because their sources had no policy, and returns their number. They count as
    /// published by their source, so they get no social posts that are meant for the desk's choices.
    /// </summary>
    public async Task<int> ReleaseFromSourcesAsync(IReadOnlySet<string> sourceIds)
    {
        var count = 0;
        string? after = null;
        while (await ListAsync(ReviewItem.Waiting, after, ScanSize, IsWanted, default) is { Value: [_, ..] page })
        {
            var conflicts = await Task.WhenAll(
                page.Select(item => SendAsync(item, item.Pending!, "the source's policy", null, default))
            );
            count += conflicts.Count(conflict => conflict is null);
            after = GetCursor(page[^1]);
        }
        return count;

        bool IsWanted(ReviewItem item) =>
            item.Pending is { Doubts: [PolicyHold.SourceWithoutPolicy], Article.Source.Id: { } id }
            && sourceIds.Contains(id);
    }

    private async Task<Problem?> SendAsync(
        ReviewItem item,
        PendingArticle pending,
        string by,
        DateTimeOffset? at,
        CancellationToken cancellation
    )
    {
        if (await ChangeAsync(item, known => known with { IsReleasing = true }, cancellation) is { } conflict)
            return conflict;
        // From here on the release must finish, even if the client goes away.
        await outbox.AcceptAsync([pending], CancellationToken.None);
        await changes.AddAsync(item.Id, pending.Fingerprint, pending.Changes, CancellationToken.None);
        var released = new ReviewItem
        {
            Id = item.Id,
            Tag = item.Tag,
            State = ReviewItem.Released,
            Since = time.Now(),
            ReleaseAt = at,
            Decision = by,
            ReleasedTo = item.ReleasedTo,
        };
        await reviews.ChangeAsync(
            item.Id,
            known => known.Tag == item.Tag ? released : known with { ReleaseAt = at },
            CancellationToken.None
        );
        Log.Decided(logger, by, ReviewItem.Released, item.Id);
        return null;
    }

    /// <summary>Rejects an item. A live version of its article stays as it is. Null on success.</summary>
    public async Task<Problem?> RejectAsync(
        string id,
        ReviewRequest request,
        string by,
        string? sections,
        CancellationToken cancellation
    )
    {
        var found = Check(await reviews.FindAsync(id, cancellation), id, request, sections);
        // A later time in the update's own embargo field outlasts its rejection.
        if (found.Value is { AwaitsHold: true } unheld)
            found = Check(await overdueHolds.FinishAsync(unheld, cancellation), id, request, sections);
        if (!found.Ok)
            return found.Problem;
        if (request.Time is not null)
            return new Problem("time: a rejection has no time. Leave it out.");
        if (request.Changes is not null)
            return new Problem("changes: a rejection has no changes. Leave them out.");
        if (found.Value.IsReleasing)
            return new Problem(
                "A release of this item has begun. Finish that, then kill the article.",
                StatusCodes.Status409Conflict
            ).WithCode("review.released");
        var decision = $"{by}: {PlainText.ToLine(request.Reason, MaxReason) ?? "no reason given"}";
        var conflict = await ChangeAsync(
            found.Value,
            known => known with { State = ReviewItem.Rejected, Since = time.Now(), Decision = decision },
            cancellation
        );
        if (conflict is not null)
            return conflict;
        Log.Decided(logger, by, ReviewItem.Rejected, id);
        // If this fails, the client rejects the item again.
        if (found.Value.PostponedFrom is { } end)
            await hold.RestoreAsync(found.Value.Pending!, end, cancellation);
        return null;
    }

    private static Result<ReviewItem> Check(ReviewItem? item, string id, ReviewRequest request, string? sections) =>
        item is null
            ? new Problem(
                $"No item {PlainText.Truncate(id, 40)} waits for review. "
                    + "GET /api/articles?state=review lists those that do.",
                StatusCodes.Status404NotFound
            ).WithCode("notFound")
        : item.Pending is null
            ? new Problem(
                "The item is released already. Edit or kill its article.",
                StatusCodes.Status409Conflict
            ).WithCode("review.released")
        : !SectionLimit.Includes(sections, item.Pending.Article) ? SectionLimit.DescribeRefusal(sections!)
        : item.IsSuperseded
            ? new Problem($"The item is out of date. {item.Decision}", StatusCodes.Status409Conflict).WithCode(
                "outdated"
            )
        : request.Tag is { } tag && tag != item.Tag ? Outdated
        : item;

    // Fails if another decision or another version has come since the item was read.
    private async Task<Problem?> ChangeAsync(
        ReviewItem read,
        Func<ReviewItem, ReviewItem> change,
        CancellationToken cancellation
    )
    {
        var isChanged = false;
        var stored = await reviews.ChangeAsync(
            read.Id,
            known =>
                (
                    isChanged =
                        (known.Tag, known.State, known.IsReleasing, known.IsSuperseded)
                        == (read.Tag, read.State, read.IsReleasing, false)
                )
                    ? change(known)
                    : known,
            cancellation
        );
        return isChanged && stored is not null ? null
            : stored?.Tag != read.Tag ? Outdated
            : new Problem("Somebody else has just decided on this item.", StatusCodes.Status409Conflict).WithCode(
                "outdated"
            );
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Review: {By} {Decision} article {Id}")]
        public static partial void Decided(ILogger logger, string by, string decision, string id);
    }
}
