using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.History;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Planning;

/// <summary>
/// Moves entries to another day. It changes the time that Storage has, which newsletters and social posts follow.
/// </summary>
internal sealed class CalendarMover(
    DraftStore store,
    StoryPlanner planner,
    StoredArticles stored,
    ReleaseCheck releases,
    IngestionClient api,
    Actor actor,
    UiText text,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    public async Task<Problem?> MovePlannedAsync(string draftId, DateOnly day, CancellationToken cancellation)
    {
        var found = await store.FindAsync(draftId, cancellation);
        if (found.Value is not { } draft)
            return found.Problem;
        var plan = new PlanChange(PlannedDay: PlanRules.Format(day));
        return await planner.CheckAsync(draft, plan) ?? (await planner.ChangeAsync(draft, plan, cancellation)).Problem;
    }

    /// <summary>Works out the move of something scheduled, or the reason against it. It changes nothing.</summary>
    public async Task<Result<PendingMove>> PrepareAsync(ArticleOverview current, string key, DateOnly day)
    {
        if (!actor.May(Permissions.Publish))
            return new Problem(text["error.needsPublish"], StatusCodes.Status403Forbidden);
        var page = await api.Articles.ListAsync(new(1) { Ids = current.Article.Id });
        if (!page.Ok)
            return page.Problem;
        var zone = site.Value.FindZone();
        var listed = page.Value.Articles.FirstOrDefault();
        var entry = listed is null
            ? null
            : CalendarEntry.FromArticle(listed, zone).FirstOrDefault(one => one.Key == key);
        if (entry is not { Kind: EntryKind.Scheduled or EntryKind.Change, Time: { } before })
            return new Problem(text["calendar.error.gone"], StatusCodes.Status409Conflict);

        var moved = PlanRules.MoveToDay(before, day, zone);
        if (moved <= time.Now())
            return new Problem(text["calendar.error.past", text.FormatTime(moved)]);
        if (listed!.SourceEmbargo is { } embargo && moved < embargo)
            return new Problem(text["calendar.error.embargo", text.FormatTime(embargo)]);
        var move = new PendingMove(entry, day, moved);
        var outcome = (await releases.DecideAsync(current, ToAction(move)))!;
        if (outcome.MissedEnd is { } end)
            return new Problem(text["calendar.error.expiry", text.FormatTime(end)]);
        if (outcome.MissedTranslationEnd is not null)
            return new Problem(ReleaseCheck.Describe(outcome, text));
        return move with { IsAheadOfOriginal = outcome.IsAheadOfOriginal };
    }

    public Task<Result<ActionOutcome>> ApplyAsync(ArticleOverview current, PendingMove move) =>
        stored.ApplyAsync(current, current.Seen, ToAction(move) with { MayPrecedeOriginal = move.IsAheadOfOriginal });

    private static ArticleAction ToAction(PendingMove move) =>
        move.Entry.Key.Split(':') is ["change", _, var plan]
            ? ArticleAction.MovePlan(plan, move.Time)
            : ArticleAction.Reschedule(move.Time);
}
