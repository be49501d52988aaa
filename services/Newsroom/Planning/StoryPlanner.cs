using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Planning;

/// <summary>Writes the plans of stories. It never changes an article, so a plan publishes and dates nothing.</summary>
internal sealed class StoryPlanner(
    DraftStore store,
    DraftWorkflow workflow,
    DraftNotifier notifier,
    PeopleDirectory people,
    IngestionClient api,
    Actor actor,
    AuditLog audit,
    UiText text,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    /// <summary>Creates a draft together with its plan, and tells its assignee.</summary>
    public async Task<Result<Draft>> CreateAsync(
        JsonObject article,
        PlanChange plan,
        string? assigneeId,
        CancellationToken cancellation,
        bool isPage = false
    )
    {
        var isAssigned = assigneeId is { Length: > 0 };
        var assignee = isAssigned
            ? (await people.ListAsync(cancellation)).FirstOrDefault(one => one.Id == assigneeId)
            : null;
        var created = await workflow.CreateAsync(article, cancellation, isPage, plan: draft =>
            Apply(draft, plan).Then(Assign)
        );
        if (created.Value is { } stored)
            await notifier.QueueAsync(stored with { AssigneeId = null }, stored);
        return created;

        Result<Draft> Assign(Draft draft)
        {
            if (!isAssigned)
                return draft;
            if (assignee?.Reaches(draft.SectionPath) != true)
                return new Problem(text["draft.error.assignee"]).At("assigneeId");
            var assigned = PlanRules.Assign(draft, assignee);
            var signed = article["bylines"] is null ? PlanRules.SignUnwritten(assigned, null) : null;
            return assigned with { Article = signed ?? assigned.Article };
        }
    }

    /// <summary>The reason why a draft cannot get a plan; null if it can.</summary>
    public async Task<Problem?> CheckAsync(Draft draft, PlanChange plan)
    {
        if (Apply(draft, plan).Problem is { } problem)
            return problem;
        var isNewDay = plan.PlannedDay is { Length: > 0 } && plan.PlannedDay != draft.PlannedDay;
        if (!isNewDay || draft.ArticleId is not { } id)
            return null;
        // A second date would promise what the schedule does not keep.
        var found = await api.Articles.ListAsync(new(1) { Ids = id });
        if (!found.Ok)
            return found.Problem;
        return CalendarEntry.IsPlanned(draft, found.Value.Articles.FirstOrDefault())
            ? null
            : new Problem(text["plan.error.dated"], StatusCodes.Status409Conflict).At("plannedDay");
    }

    /// <summary>Stores a plan that <see cref="CheckAsync"/> has allowed.</summary>
    public async Task<Result<Draft>> ChangeAsync(Draft read, PlanChange plan, CancellationToken cancellation)
    {
        var changed = await store.ChangeAsync(read.Id, draft => Change(draft, read, plan), cancellation);
        // The brief is saved while somebody types, like the text, so it gets no entries.
        if (changed.Value is { } next && (next.PlannedDay != read.PlannedDay || next.Deadline != read.Deadline))
            await audit.RecordAsync(actor, "draft.planned", next.Headline, next.GetUrl());
        return changed;
    }

    private Result<Draft> Change(Draft draft, Draft read, PlanChange plan)
    {
        if (plan.PlannedDay is { Length: > 0 } && draft.ArticleId != read.ArticleId)
            return new Problem(text["plan.error.dated"], StatusCodes.Status409Conflict).At("plannedDay");
        return Apply(draft, plan)
            .Then<Draft>(next => next == draft ? draft : DraftRules.Touch(next, actor, time.Now()));
    }

    private Result<Draft> Apply(Draft draft, PlanChange plan) =>
        plan.Apply(draft, site.Value.FindZone(), time.Now(), text);
}
