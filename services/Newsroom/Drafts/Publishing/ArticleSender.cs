using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Layout;
using static Broadsheet.Newsroom.Drafts.Publishing.PublishStep;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>
/// Sends the article of an order. A later attempt first looks whether an earlier one has arrived, and sends nothing
/// against what somebody has done since.
/// </summary>
internal sealed class ArticleSender(IngestionClient api, UiText text, TimeProvider time)
{
    public async Task<Result<OrderProgress>> SendAsync(ArticleStep step, StepContext context)
    {
        if (!context.IsLate)
            return await SendNowAsync(step, context);
        var found = await api.Articles.FindAsync(context.ArticleId);
        if (found.Problem is { Status: not StatusCodes.Status404NotFound } refusal)
            return refusal;
        var article = found.Value;
        if (step is CreateArticle && article is not null)
            return context.Progress;
        // A write that Storage has yet to take may be this one, or one against it.
        if (article is { Waiting: > 0 })
            throw new OutageException(new Problem(text["error.down"], StatusCodes.Status503ServiceUnavailable));
        var plans = article is { Plans: > 0 } or { StoppedPlans: > 0 }
            ? await api.Articles.ListPlansAsync(article.Id).RequireAsync()
            : [];
        if (HasArrived(step, article, plans, context.Order))
            return context.Progress with { PlanId = FindPlan(plans, context)?.Id };
        if (!context.MaySend || await IsOvertakenAsync(step, article, plans))
            return Overtaken;
        var sent = await SendNowAsync(step, context);
        return sent.Problem?.Status == StatusCodes.Status412PreconditionFailed ? Overtaken : sent;
    }

    private Problem Overtaken => new(text["order.overtaken"], StatusCodes.Status409Conflict);

    private static bool HasArrived(ArticleStep step, ArticleDetails? article, ListedPlan[] plans, StoredOrder order) =>
        step is CancelPlan cancel
            ? plans.All(plan => plan.Id != cancel.PlanId)
            : article?.ChangeIds?.Contains(order.ActId) == true;

    // The plan may have been moved since, and a release makes one under an id of its own.
    private static ListedPlan? FindPlan(ListedPlan[] plans, StepContext context) =>
        context.Progress.Steps[0] is ChangeArticle change
            ? plans.FirstOrDefault(plan => plan.Id == change.PlanId)
                ?? plans.FirstOrDefault(plan => plan.Time == change.Time)
            : plans.FirstOrDefault(plan => plan.Time == context.Progress.Time);

    // Storage itself refuses the change of another version.
    private async Task<bool> IsOvertakenAsync(ArticleStep step, ArticleDetails? article, ListedPlan[] plans) =>
        step switch
        {
            CreateArticle { OriginalId: { } id } create => await IsHeldBackAsync(id, create.OriginalEmbargo),
            ChangeArticle change => plans.FirstOrDefault(plan => plan.Id == change.PlanId)?.Time != change.SeenPlanTime,
            ReleaseItem item => article?.Version != item.SeenVersion || article.ReadReview()?.State != item.SeenState,
            _ => false,
        };

    private async Task<bool> IsHeldBackAsync(string originalId, DateTimeOffset? seenEmbargo)
    {
        var original = (await api.Articles.FindAsync(originalId)).Value;
        return original?.State switch
        {
            ArticleStates.Published => false,
            ArticleStates.Embargoed => !(original.ReadArticle()!.Embargo <= seenEmbargo),
            _ => true,
        };
    }

    private async Task<Result<OrderProgress>> SendNowAsync(ArticleStep step, StepContext context)
    {
        var id = context.ArticleId;
        var changeId = context.Order.ActId;
        var sent = await (
            step switch
            {
                CreateArticle create => api.Articles.CreateAsync(
                    create.Change.ToPatch(new { create.Guid }),
                    create.Drafted
                ),
                ReleaseItem { Change: var change } item => api.Articles.ReleaseAsync(
                    id,
                    item.Tag,
                    KeepIfComing(item.Time),
                    change.IsEmpty ? null : change.ToPatch(),
                    changeId
                ),
                ChangeArticle change => ChangeAsync(id, change, changeId),
                _ => CancelAsync(id, (CancelPlan)step),
            }
        );
        if (sent.Value is not { } response)
            return sent.Problem!;
        var progress = context.Progress with
        {
            ArticleId = step is CreateArticle ? response.Id : id,
            PlanId = response.Plan,
            Notices = [.. response.ListNotices().Where(notice => !IsAboutOwnPlan(notice, step))],
        };
        return progress.AddNotices(response.Changes ?? []);
    }

    private Task<Result<WriteOutcome>> ChangeAsync(string id, ChangeArticle step, string changeId)
    {
        var patch = step.Change.ToPatch(
            new
            {
                Replaces = step.PlanId,
                step.MergesPlans,
                changeId,
            }
        );
        return KeepIfComing(step.Time) is { } later
            ? api.Articles.AddPlanAsync(id, patch, later, step.SeenVersion)
            : api.Articles.ChangeAsync(id, patch, step.SeenVersion);
    }

    private async Task<Result<WriteOutcome>> CancelAsync(string id, CancelPlan step)
    {
        var refusal = step.PlanId is null ? null : (await api.Articles.CancelPlanAsync(id, step.PlanId)).Problem;
        return refusal is null or { Status: StatusCodes.Status404NotFound } ? new WriteOutcome() : refusal;
    }

    // The time may pass while the order waits.
    private DateTimeOffset? KeepIfComing(DateTimeOffset? wanted) => wanted > time.GetUtcNow() ? wanted : null;

    // The draft's own plan needs no word, because the draft replaces it.
    private static bool IsAboutOwnPlan(ChangeNotice notice, ArticleStep step) =>
        notice.Code == ChangeNotice.PlanStopped && notice.Arguments!["plan"] == (step as ChangeArticle)?.PlanId;
}
