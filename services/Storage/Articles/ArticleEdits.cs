using Broadsheet.Contracts;
using Broadsheet.Storage.Copies;

namespace Broadsheet.Storage.Articles;

/// <summary>Decides how a change by the desk changes a stored article.</summary>
internal static class ArticleEdits
{
    /// <summary>The article after the edit, or with a plan for it; the same object if nothing differs.</summary>
    public static Result<StoredArticle> Apply(StoredArticle current, ArticleEdit edit, DateTimeOffset now)
    {
        var planId = ChoosePlanId(current, edit.Replaces, now);
        var hasReplaced = current.Plans.Any(plan => plan.Id == edit.Replaces);
        current = ArticleSchedule.RemovePlan(current, edit.Replaces);
        var named = edit.Fields ?? [.. ArticleMerge.FindChanges(current.Article, edit.Article), ArticleMerge.Embargo];
        var embargo = named.Contains(ArticleMerge.Embargo) ? edit.Article.Embargo : current.Article.Embargo;
        var change = new PlannedChange
        {
            Id = planId,
            Time = edit.Time ?? now,
            By = edit.By,
            Note = edit.Note,
            From = current.Article,
            To = edit.Article,
            Fields = [.. named.Except([ArticleMerge.Embargo])],
            IsDesk = true,
        };
        if (
            SourceOrders.FindObjection(current, change, isExplicit: !edit.IsWhole && change.Time <= now, now) is
            { } objection
        )
            return new Problem(objection, 409).WithCode("article.expired");
        if (change.Time > now)
            return embargo != current.Article.Embargo
                    ? new Problem("embargo: an embargo has its own time. Set it by PATCH, without time.")
                : change.Fields.Count == 0 ? new Problem("Give the fields that the plan changes, beside its time.")
                : ArticleSchedule.AddPlan(current, change);
        if (current.IsPublic && embargo > now)
        {
            if (edit.IsWhole)
                return ArticleSchedule.PlanWholeArticle(current, edit.Article, edit.By, edit.Note, isDesk: true);
            if (change.Fields.Count > 0)
                return ArticleSchedule.AddPlan(current, change with { Time = embargo.Value });
        }
        // Mail that waits for a plan goes out with the change that takes its place.
        if (hasReplaced)
            current = ArticleSchedule.MarkApplied(current, edit.Replaces!);
        var next = ApplyChange(current, change, now);
        return embargo == current.Article.Embargo
            ? next
            : KeepByDesk(next, now).Change(next.Article with { Embargo = embargo }, edit.By, edit.Note);
    }

    // A plan keeps the id of the one that it replaces, so that repeating the edit makes no second plan. Mail follows
    // the ids of applied plans, so such an id is not given again.
    private static string ChoosePlanId(StoredArticle current, string? replaced, DateTimeOffset now)
    {
        var isApplied =
            current.AppliedPlans?.Contains(replaced) == true && current.Plans.All(plan => plan.Id != replaced);
        return replaced is null || isApplied ? PlannedChange.CreateId(current, now) : replaced;
    }

    /// <summary>Makes a change now: an edit, a plan that is due or a proposal that was taken.</summary>
    public static StoredArticle ApplyChange(StoredArticle current, PlannedChange change, DateTimeOffset now)
    {
        var fields = change.GetFields();
        // An article that the desk has withdrawn too must not return with its source's next usable version.
        if (change.IsDesk && fields.Contains(ArticleMerge.Status) && current.StatusBeforeOrder is not null)
            current = KeepByDesk(current, now) with { StatusBeforeOrder = change.To.Status };
        var merged = ArticleMerge.Merge(current.Article, change.From, change.To, fields);
        var before = current.Article;
        if (!fields.Contains("alert"))
            merged = merged with { Alert = merged.Alert?.Follow(before, merged) };
        var isSame = HasSame(before);
        if (isSame && ReferenceEquals(ArticleComparison.TakeDecorationMarks(before, merged), before))
            return current;
        // An alert about an agency's story must not stop its updates.
        var isAlertOnly = merged.Alert != before.Alert && HasSame(before with { Alert = merged.Alert });
        return (change.IsDesk && !isAlertOnly ? KeepByDesk(current, now) : current).Change(
            merged with
            {
                Updated = now > merged.Updated ? now : merged.Updated,
            },
            change.By,
            change.Note
        );

        bool HasSame(Article other) => ArticleComparison.HasSameContent(other, merged);
    }

    /// <summary>
    /// The article with its words taken over by the desk. The text of its source is kept beside it, so that a newer one
    /// is recognised as a proposal.
    /// </summary>
    public static StoredArticle KeepByDesk(StoredArticle current, DateTimeOffset now)
    {
        var shownId = current.Lead ?? current.Id;
        var edit = new CopyStamp(now, now);
        return current with
        {
            IsKeptByDesk = true,
            Newest = edit.CompareTo(current.Newest) > 0 ? edit : current.Newest,
            Others = current.Others.Any(other => other.Article.Id == shownId)
                ? current.Others
                :
                [
                    .. current.Others,
                    new SourceCopy(
                        current.Article with
                        {
                            Id = shownId,
                            Version = 0,
                            Path = null,
                            Pin = null,
                            PinnedUntil = null,
                            AlsoFrom = [],
                            AlsoAs = [],
                        },
                        current.Newest,
                        Named: true
                    )
                    {
                        Rank = current.Rank,
                    },
                ],
        };
    }
}
