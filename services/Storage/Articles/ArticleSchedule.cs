using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Decides on planned changes of an article, and makes them when their time has come. A plan sets its fields on top of
/// the plans before it. Only an unplanned change to one of these fields stops it.
/// </summary>
internal static class ArticleSchedule
{
    private const int MaxPlans = 50;
    private const int MaxStopped = 20;

    // Each plan holds the body twice, in the article's own document. MongoDB takes 16 MB for that.
    private const int MaxPlanMegabytes = 8;

    /// <summary>The article with one more plan, or a problem if it has too many or they are too large.</summary>
    public static Result<StoredArticle> AddPlan(StoredArticle current, PlannedChange plan)
    {
        if (current.Plans.Count(other => other.Problem is null && other.Id != plan.Id) >= MaxPlans)
            return new Problem($"The article has {MaxPlans} planned changes. Cancel one first.", 409).WithCode(
                "article.tooManyPlans"
            );
        var next = PutPlan(current, plan);
        // A plan that only moves adds nothing, also if an earlier release stored more.
        return CountPlanBytes(next) <= Math.Max(MaxPlanMegabytes << 20, CountPlanBytes(current))
            ? next
            : new Problem(
                $"The scheduled changes of this long article would exceed {MaxPlanMegabytes} MB. Cancel one first.",
                409
            ).WithCode("article.tooManyPlans");
    }

    private static long CountPlanBytes(StoredArticle article) =>
        article.Plans.Sum(plan =>
            (long)Encoding.UTF8.GetByteCount(plan.From.Body) + Encoding.UTF8.GetByteCount(plan.To.Body)
        );

    /// <summary>
    /// Plans a whole text under embargo for a public article, which readers keep until then. It replaces the one that
    /// was sent before, whose embargo may have been moved.
    /// </summary>
    public static StoredArticle PlanWholeArticle(
        StoredArticle current,
        Article article,
        string? by,
        string? note,
        bool isDesk
    ) =>
        PutPlan(
            current,
            new PlannedChange
            {
                Id = current.ShownId,
                Time = article.Embargo!.Value,
                By = by,
                Note = note,
                From = current.Article,
                To = article,
                Fields = ArticleMerge.FindChanges(current.Article, article),
                IsDesk = isDesk,
            }
        );

    /// <summary>Gives a plan another time. A stopped plan then waits again.</summary>
    public static Result<StoredArticle> MovePlan(
        StoredArticle current,
        string id,
        DateTimeOffset time,
        DateTimeOffset now
    ) =>
        FindPlan(current, id)
            .Then(plan =>
                time > now
                    ? AddPlan(
                        current,
                        plan with
                        {
                            Time = time,
                            Fields = plan.GetFields(),
                            IsDesk = plan.IsDesk || plan.Problem is not null,
                            Problem = null,
                        }
                    )
                    : new Problem("time: this time has passed. Give a later one, or make the change now by PATCH.")
                        .WithCode("timePassed")
                        .At("time")
            );

    public static Result<StoredArticle> CancelPlan(StoredArticle current, string id) =>
        FindPlan(current, id).Then<StoredArticle>(plan => RemovePlan(current, plan.Id));

    /// <summary>Stops the plans that would undo an unplanned change, so that its maker can be told at once.</summary>
    /// <param name="before">The article before the change.</param>
    /// <param name="next">The article after it.</param>
    /// <param name="mergesBodies">Whether a plan that changes other paragraphs takes the change in.</param>
    public static StoredArticle StopOverruled(Article before, StoredArticle next, bool mergesBodies)
    {
        var stopped = StopPlans(next, plan => FindTakeover(next, plan) ?? FindConflict(plan, before, next.Article));
        return !mergesBodies ? stopped : stopped with { Plans = [.. next.Plans.Zip(stopped.Plans, Merge)] };

        PlannedChange Merge(PlannedChange plan, PlannedChange judged) =>
            (plan.Problem ?? FindTakeover(next, plan)) is null
            && ListConflicts(plan, before, next.Article) is ["body"]
            && BodyMerge.Merge(before.Body, plan.To.Body, next.Article.Body) is { } body
                ? plan with
                {
                    To = plan.To with { Body = body },
                    Fields = plan.GetFields(),
                }
                : judged;
    }

    /// <summary>Stops each waiting plan for which there is a reason.</summary>
    public static StoredArticle StopPlans(StoredArticle current, Func<PlannedChange, string?> findReason) =>
        current with
        {
            Plans = [.. current.Plans.Select(plan => plan with { Problem = plan.Problem ?? findReason(plan) })],
        };

    /// <summary>
    /// The article after the first change whose time has come; the same object if there is none. Repeat it, so that
    /// each change is a version of its own.
    /// </summary>
    public static StoredArticle ApplyDue(StoredArticle current, DateTimeOffset clearUntil, DateTimeOffset now)
    {
        if (!(current.Due <= now.ToUnixTimeMilliseconds()))
            return current;
        if (current.Article.PinnedUntil <= now)
            return current.Change(current.Article with { Pin = null, PinnedUntil = null }, null, "The pin ended");

        // Earlier releases looked for conflicts only when a plan was due.
        var next = StopPlans(current, plan =>
            plan.Fields is null ? FindConflict(plan, plan.From, current.Article) : null
        );
        next = next with { Plans = [.. next.Plans.Select(plan => plan with { Fields = plan.GetFields() })] };
        if (FindDuePlan(next, clearUntil, now) is { } due)
            return ApplyPlan(next, due, now);
        var article = next.Article;
        if (article.Expires <= now && next.StatusBeforeOrder is null)
            return next.Change(article, null, "The right to publish expired");
        if (article.UnpublishAt <= now && article.Status == ArticleStatus.Published)
            return next.Change(article, null, "Its time on the site ended");
        return current.Due <= clearUntil.ToUnixTimeMilliseconds()
            ? next.Change(article, null, "The embargo ended")
            : current;
    }

    // A takedown overtakes the plans that wait, unless one of them would undo it afterwards.
    private static PlannedChange? FindDuePlan(StoredArticle current, DateTimeOffset clearUntil, DateTimeOffset now)
    {
        var overtaken = new HashSet<string>();
        foreach (var plan in current.Plans.Where(plan => plan.Problem is null && plan.Time <= now))
        {
            var fields = plan.GetFields();
            if (plan.Time <= clearUntil || (IsTakedown(plan, current.Article) && !overtaken.Overlaps(fields)))
                return plan;
            overtaken.UnionWith(fields);
        }
        return null;
    }

    private static bool IsTakedown(PlannedChange plan, Article article) =>
        plan.GetFields() switch
        {
            var fields when fields.Contains(ArticleMerge.Status) => plan.To.Status == ArticleStatus.Withdrawn,
            ["restrictedTo"] => RestrictionRules.TakesReaders(article, plan.To),
            _ => false,
        };

    /// <summary>Makes a planned change now, or stops it if it must not be made.</summary>
    public static StoredArticle ApplyPlan(StoredArticle current, PlannedChange plan, DateTimeOffset now)
    {
        var problem = current.Article.Kill is not null
            ? "The article was killed."
            : FindTakeover(current, plan) ?? SourceOrders.FindObjection(current, plan, isExplicit: false, now);
        if (problem is not null)
            return StopPlans(current, other => other.Id == plan.Id ? problem : null);
        if (!current.WasPublic && plan.GetFields().Contains(ArticleMerge.Status))
            current = current with { IsScheduled = true };
        // A note is as old as the change that it tells of.
        var notes = plan.To.Notes.Select(note =>
            plan.From.Notes.Any(note.IsSameAs) ? note : note with { Time = plan.Time }
        );
        return ArticleEdits.ApplyChange(
            MarkApplied(RemovePlan(current, plan.Id), plan.Id),
            plan with
            {
                To = plan.To with { Notes = [.. notes] },
            },
            now
        );
    }

    /// <summary>Notes that a plan's change was made, see <see cref="StoredArticle.AppliedPlans"/>.</summary>
    public static StoredArticle MarkApplied(StoredArticle current, string id) =>
        current with
        {
            AppliedPlans = [.. current.AppliedPlans?.TakeLast(MaxPlans) ?? [], id],
        };

    private static string? FindTakeover(StoredArticle current, PlannedChange plan) =>
        current.IsKeptByDesk && !plan.IsDesk ? "The desk took the article over from its source." : null;

    private static string? FindConflict(PlannedChange plan, Article before, Article after) =>
        ListConflicts(plan, before, after) is [_, ..] conflicts
            ? $"Meanwhile another change was made to: {string.Join(", ", conflicts)}."
            : null;

    // Notes are merged, and a planned withdrawal holds however often the article left and returned before it.
    private static List<string> ListConflicts(PlannedChange plan, Article before, Article after) =>
        [
            .. plan.GetFields()
                .Except([ArticleMerge.Notes, ArticleMerge.Status])
                .Intersect(ArticleMerge.FindChanges(before, after))
                .Intersect(ArticleMerge.FindChanges(plan.To, after)),
        ];

    /// <summary>The article with a plan, in place of one with the same id. It does not check their number.</summary>
    public static StoredArticle PutPlan(StoredArticle current, PlannedChange plan)
    {
        var others = RemovePlan(current, plan.Id).Plans.ToLookup(other => other.Problem is null);
        return current with
        {
            Plans =
            [
                .. others[false].TakeLast(MaxStopped).Concat(others[true]).Append(plan).OrderBy(next => next.Time),
            ],
        };
    }

    /// <summary>The article without a plan; the same object if it has none with this id.</summary>
    public static StoredArticle RemovePlan(StoredArticle current, string? id) =>
        current.Plans.Any(plan => plan.Id == id)
            ? current with
            {
                Plans = [.. current.Plans.Where(other => other.Id != id)],
            }
            : current;

    /// <summary>The plan with an id, or status 404.</summary>
    public static Result<PlannedChange> FindPlan(StoredArticle current, string id) =>
        current.Plans.FirstOrDefault(plan => plan.Id == id) is { } plan
            ? plan
            : new Problem(
                $"Article {current.Id} has no planned change {id}. It was made or cancelled; "
                    + $"GET /api/articles/{current.Id}/plans lists the others.",
                404
            );
}
