using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Drafts.Publishing;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Planning;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Finds and stops what a draft has scheduled: an embargo, or a change of a live article.</summary>
internal sealed class DraftSchedule(
    DraftStore store,
    PageDrafts pages,
    IngestionClient api,
    Actor actor,
    AuditLog audit,
    UiText text
)
{
    /// <summary>The state of a draft's article, and the time at which the draft's text comes out.</summary>
    public async Task<Result<ScheduleState>> FindAsync(Draft draft)
    {
        if (draft.IsPage && await pages.FindPageAsync(draft) is ({ } page, _))
            return new ScheduleState(
                page.IsDraft ? ArticleStates.Withdrawn : ArticleStates.Published,
                page.Version,
                null
            );
        if (draft.ArticleId is not { } id)
            return new ScheduleState(null, 0, null);
        var read = await api.Articles.FindWithContentAsync(id);
        if (read.Value is not { } article)
            return read.Problem!;
        var stored = article.State is ArticleStates.Published or ArticleStates.Embargoed ? article.ReadArticle() : null;
        var state = new ScheduleState(article.State, article.Version, null, EndTime: stored?.UnpublishAt);
        if (article.State == ArticleStates.Embargoed)
            return state with { Time = stored!.Embargo };
        var plans = draft.Origin?.PlanId is null ? Array.Empty<ListedPlan>() : await api.Articles.ListPlansAsync(id);
        return plans.Then<ScheduleState>(all =>
            all.FirstOrDefault(plan => plan.Id == draft.Origin!.PlanId) is var plan && plan?.Problem is null
                ? state with
                {
                    Time = plan?.Time,
                }
                : state with
                {
                    StoppedTime = plan.Time,
                }
        );
    }

    /// <summary>Takes a draft off the schedule, if it is on it.</summary>
    public async Task<Problem?> StopAsync(Draft draft)
    {
        var found = await FindAsync(draft);
        if (found.Value is not { Time: not null } state)
            return found.Problem;
        if (state.State != ArticleStates.Embargoed)
            return await SendAsync(draft, "planCancelled", () => CancelPlanAsync(draft));
        var refusal = await SendAsync(draft, "unscheduled", () =>
            api.Articles.UnscheduleAsync(draft.ArticleId!, state.Version)
        );
        return refusal ?? (await store.ChangeAsync(draft.Id, known => PlanRules.Reopen(known), default)).Problem;
    }

    /// <summary>Takes a draft's article or page off the site, and the draft off the schedule.</summary>
    public async Task<Problem?> UnpublishAsync(Draft draft)
    {
        if (draft.PageId is { } pageId)
        {
            var saved = await api.Pages.SaveAsync(pageId, new() { IsDraft = true }, 0);
            if (saved.Ok)
                await audit.RecordAsync(actor, "page.drafted", draft.Headline, draft.GetUrl());
            return saved.Problem;
        }
        if (await StopAsync(draft) is { } problem)
            return problem;
        var found = await FindAsync(draft);
        return found.Value is { State: ArticleStates.Published } state
            ? await SendAsync(draft, "unpublished", () =>
                api.Articles.SetStatusAsync(draft.ArticleId!, ArticleStatus.Withdrawn, null, state.Version)
            )
            : found.Problem;
    }

    /// <summary>Applies the choice of somebody who bins or returns a draft. A person must make one.</summary>
    public async Task<Problem?> ApplyChoiceAsync(Draft draft, bool? stopsSchedule)
    {
        if (draft.IsPage)
            return null;
        if (stopsSchedule is true)
            return await StopAsync(draft);
        // Programs that were written before this choice existed keep the schedule.
        if (stopsSchedule is false || actor.Authorization is not null)
            return null;
        var found = await FindAsync(draft);
        return found.Value?.Time is { } time
            ? new(text["draft.error.scheduled", text.FormatTime(time)], StatusCodes.Status409Conflict)
            : null;
    }

    // The notes are written down first, because only the plan has them.
    private async Task<Result<WriteOutcome>> CancelPlanAsync(Draft draft)
    {
        var planId = draft.Origin!.PlanId!;
        var plans = await api.Articles.ListPlansAsync(draft.ArticleId!).RequireAsync();
        var notes = plans.FirstOrDefault(plan => plan.Id == planId)?.Notes;
        var kept = await store.ChangeAsync(
            draft.Id,
            known => known with { Origin = known.Origin! with { WaitingNotes = notes ?? known.Origin.WaitingNotes } },
            CancellationToken.None
        );
        return kept.Ok ? await api.Articles.CancelPlanAsync(draft.ArticleId!, planId) : kept.Problem;
    }

    private async Task<Problem?> SendAsync(Draft draft, string action, Func<Task<Result<WriteOutcome>>> send)
    {
        if (!actor.May(Permissions.Publish))
            return new(text["error.needsPublish"], StatusCodes.Status403Forbidden);
        var sent = await send();
        if (sent.Ok)
            await audit.RecordAsync(
                actor,
                "article." + action,
                draft.Headline,
                $"/newsroom/articles/{draft.ArticleId}"
            );
        return sent.Problem;
    }

    /// <summary>An article's state, version and expiry, and the time of a running or stopped schedule.</summary>
    internal sealed record ScheduleState(
        string? State,
        int Version,
        DateTimeOffset? Time,
        DateTimeOffset? StoppedTime = null,
        DateTimeOffset? EndTime = null
    );
}
