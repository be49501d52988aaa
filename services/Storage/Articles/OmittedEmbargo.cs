using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Storage.Copies;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Keeps a running embargo for a later version that says nothing of it. If that version is a source's, the desk gets a
/// proposal to release the story.
/// </summary>
internal static class OmittedEmbargo
{
    /// <summary>The copy with the embargo of its earlier version, if it leaves that out.</summary>
    public static ArticleReceived Keep(ArticleReceived copy, StoredArticle? current, WaitingWrites waiting)
    {
        // A withdrawal passes the embargo on to the version that ends it.
        if (!IsSilent(copy))
            return copy;
        // Events arrive in any order, so the version before may still be on its way.
        var overtaken = waiting
            .Copies.Where(other => other.Article.Id == copy.Article.Id && WaitingWriteRules.IsNewer(copy, other))
            .Where(other => !IsSilent(other) && !WaitingWriteRules.IsKnown(other, current))
            .MaxBy(other => CopyStamp.FromCopy(other, isFirst: false));
        return Keep(copy, overtaken is null ? FindEnd(current, copy) : overtaken.Article.Embargo);
    }

    /// <summary>
    /// The end of an article's embargo, if a copy of its text with another id must keep that. Only the same source's
    /// copy does, because no source may hold back another's.
    /// </summary>
    public static DateTimeOffset? FindEndOfSameText(StoredArticle holder, ArticleReceived copy) =>
        IsSilent(copy)
        && copy.Origin is not { IsDesk: true }
        && holder.IsUnderEmbargo
        && CopyRules.IsSameSource(holder.Article.Source, copy.Article.Source)
            ? holder.Article.Embargo
            : null;

    /// <summary>The copy under an embargo that it has left out, if that was still running.</summary>
    public static ArticleReceived Keep(ArticleReceived copy, DateTimeOffset? end)
    {
        // The time of acceptance counts, so that a late delivery cannot overtake a postponement.
        if (!(end > copy.ReceivedAt))
            return copy;
        return copy with
        {
            Article = copy.Article with { Embargo = end },
            Origin = (copy.Origin ?? new()) with { IsEmbargoKept = true },
        };
    }

    /// <summary>
    /// The refusal of a whole text without an embargo that changes what a planned text under embargo changes. It may
    /// follow the planned text or the public one, and either guess would do harm. Null for other edits.
    /// </summary>
    public static Problem? FindObjection(StoredArticle current, ArticleEdit edit)
    {
        if (edit.OmitsEmbargo != true || FindPlannedText(current) is not { } plan)
            return null;
        if (!plan.GetFields().Intersect(edit.Fields ?? []).Any())
            return null;
        return new Problem(
            $"embargo: a text under embargo waits until {plan.Time:u}. Give that time to replace it, "
                + "or null to change the public text now.",
            StatusCodes.Status409Conflict
        ).At("embargo");
    }

    /// <summary>The article with a note of whether its source still names its embargo.</summary>
    public static StoredArticle Record(
        StoredArticle? current,
        StoredArticle next,
        ArticleCommand? command,
        SiteOptions site,
        DateTimeOffset now
    )
    {
        // A revival brings the embargo back, and the question with it.
        var isStanding = next.Article.Kill is not null || next.DroppedEmbargo?.End == FindRunningEnd(next);
        var dropped = isStanding ? next.DroppedEmbargo : null;
        if (command is ArticleCommand.Receive(var copy) && IsShownText(copy.Article, next))
        {
            var wasSources = current is null || WireStories.FindEmbargo(current, site, now) is not null;
            if (copy.Origin?.IsEmbargoKept != true)
                dropped = null;
            else if (!copy.Origin.IsDesk && wasSources && copy.Article.Embargo is { } end)
                dropped ??= new(end, IsAnswered: false);
        }
        return dropped == next.DroppedEmbargo ? next : next with { DroppedEmbargo = dropped };
    }

    /// <summary>The proposal to release the story; null if there is none.</summary>
    public static ListedProposal? FindProposal(StoredArticle stored)
    {
        if (stored.DroppedEmbargo is not { IsAnswered: false } dropped || dropped.End != FindRunningEnd(stored))
            return null;
        var copy = (FindPlannedText(stored)?.To ?? stored.CopyOf(stored.ShownId)) with { Embargo = null };
        return new(
            ListedProposal.DroppedEmbargoId,
            copy.Source.Name,
            stored.Others.FirstOrDefault(other => other.Article.Id == stored.ShownId)?.Newest.ReceivedAt
                ?? stored.Newest.ReceivedAt,
            ArticleStatus.Published,
            copy.Headline,
            copy.Standfirst,
            copy.Body,
            [ArticleMerge.Embargo],
            copy
        )
        {
            DroppedEmbargo = dropped.End,
        };
    }

    /// <summary>Ends the embargo, now or at a time. The source keeps the article, so its updates go on.</summary>
    public static Result<StoredArticle> Release(
        StoredArticle current,
        string? by,
        DateTimeOffset? time,
        DateTimeOffset now
    )
    {
        const string Note = "Released, because its source no longer names an embargo";
        if (FindProposal(current) is not { } proposal)
            return DescribeMissing(current);
        if (FindPlannedText(current) is { } plan)
            return time is { } later
                ? ArticleSchedule.MovePlan(current, plan.Id, later, now)
                : ArticleSchedule.ApplyPlan(current, plan with { By = by, Note = Note, Time = now }, now);
        var next = current with
        {
            SourceEmbargo = null,
            Others =
            [
                .. current.Others.Select(other =>
                    other.Article.Id == current.ShownId ? other with { Article = proposal.Article } : other
                ),
            ],
        };
        // If the desk has edited the article, this also takes the source's newest words.
        next = SourceOrders.Apply(next, proposal.Article with { Id = current.ShownId }, current.Article, now);
        return next.Change(next.Article with { Embargo = time }, by, Note);
    }

    /// <summary>Answers the proposal by leaving the embargo as it is.</summary>
    public static Result<StoredArticle> Decline(StoredArticle current) =>
        FindProposal(current) is null
            ? DescribeMissing(current)
            : current with
            {
                DroppedEmbargo = current.DroppedEmbargo! with { IsAnswered = true },
            };

    private static bool IsShownText(Article copy, StoredArticle stored) =>
        copy.Id == stored.ShownId && copy.Status == ArticleStatus.Published;

    // An archive states of each post whether it is public.
    private static bool IsSilent(ArticleReceived copy) =>
        copy.Article is { Embargo: null, ImportedVersion: null } && copy.Origin?.LiftsEmbargo != true;

    private static DateTimeOffset? FindEnd(StoredArticle? current, ArticleReceived copy)
    {
        if (current is null)
            return null;
        var isDesk = copy.Origin is { IsDesk: true };
        if (copy.Article.Id != current.ShownId || (current.IsKeptByDesk && !isDesk))
            return current.Others.FirstOrDefault(other => other.Article.Id == copy.Article.Id)?.Article.Embargo;
        // The desk's text does not follow one that the source has planned.
        var plan = FindPlannedText(current) ?? FindStoppedText(current);
        return plan?.IsDesk == isDesk ? plan.Time : current.Article.Embargo;
    }

    private static DateTimeOffset? FindRunningEnd(StoredArticle stored) =>
        stored.IsUnderEmbargo ? stored.Article.Embargo : FindPlannedText(stored)?.Time;

    // A whole text under embargo for a public article.
    private static PlannedChange? FindPlannedText(StoredArticle stored) =>
        stored.Plans.FirstOrDefault(plan => plan.Id == stored.ShownId && plan.Problem is null);

    // A conflict stops such a text, but its embargo runs on until a newer version says otherwise.
    private static PlannedChange? FindStoppedText(StoredArticle stored) =>
        stored.Plans.LastOrDefault(plan => plan.Id == stored.ShownId && plan.To.Updated >= stored.Newest.Updated);

    private static Problem DescribeMissing(StoredArticle current) =>
        new($"No dropped embargo of article {current.Id} waits for a decision.", StatusCodes.Status404NotFound);
}
