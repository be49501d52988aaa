using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Finds every reason against a request to publish, before anything is changed.</summary>
internal sealed class PublishGuard(
    DraftChecker checker,
    SiteChecklist siteChecklist,
    PublishMailer mailer,
    PublishFronts fronts,
    IngestionClient api,
    UiText text,
    IOptions<SiteOptions> site,
    TimeProvider clock
)
{
    public async Task<Result<ApprovedOrder>> ApproveAsync(Draft draft, PublishOrder order)
    {
        if (mailer.Check(order.Newsletter) is { } unmailable)
            return unmailable;
        var time = order.Time is null ? null : WallTime.Parse(order.Time, site.Value.FindZone());
        if (order.Time is not null && !(time > clock.GetUtcNow()))
            return new Problem(text["publish.error.time"]).At("time");
        var checkedDraft = await checker.CheckAsync(draft);
        if (checkedDraft.Value is not { } check)
            return checkedDraft.Problem!;
        if (FindFault(check, order) is { } fault)
            return fault;
        if (draft.IsPage)
            return ApprovePage(draft, check, order);

        var kept = order.LiftsEmbargo ? null : check.Time;
        var expires = check.Current?.ReadArticle()?.Expires;
        // The dialog asks before a translation overtakes its original, and a program gets a notice.
        var release = ReleaseOutcome.Decide(
            time ?? kept,
            [siteChecklist.ReadExpiry(draft), expires],
            original: null,
            clock.GetUtcNow()
        );
        if (release is { Time: not null, MissedEnd: not null })
            return new Problem(text["publish.error.expiry"]);
        if (time is not null)
            release = await WaitingTranslations.AddAsync(release, check.Current, api);
        if (release.MissedTranslationEnd is { } end)
            return new Problem(text["release.missedTranslation", text.FormatTime(end)]);
        // The draft's text includes that of its scheduled change, which must not come out early by accident.
        // Nor must the translation of an article under embargo.
        if (draft.Origin?.PlanId is not null || check.Current is null)
            time ??= kept;
        var approved = AddDate(new(draft, check, order, release) { Time = time });
        var problem = approved.Problem
            ?? fronts.Check(order.FrontHeadlines ?? [], time)
            ?? await CheckPostsAsync(approved.Value!);
        return problem is null ? approved : problem;
    }

    private Problem? FindFault(PublishCheck check, PublishOrder order)
    {
        if (order.Version is { } version && version != check.Version)
            return new(text["draft.error.outdated"], StatusCodes.Status412PreconditionFailed);
        var faults = check.Checklist.Where(item => item.IsRequired).Select(item => item.Message).ToList();
        if (faults.Count > 0)
            return new(string.Join(' ', faults), StatusCodes.Status422UnprocessableEntity)
            {
                Extensions = new Dictionary<string, object?> { ["checklist"] = check.Checklist },
            };
        if (check.Conflicts.Count > 0 && !order.Overwrites)
            return new(
                $"{DraftChecker.DescribeConflicts(check, text)} {text["publish.error.conflict"]}",
                StatusCodes.Status409Conflict
            );
        if (check.Holds.Count > 0 && !order.ConfirmsHolds)
            return new($"{string.Join(' ', check.Holds)} {text["publish.error.holds"]}", StatusCodes.Status409Conflict)
            {
                Code = "draft.holds",
                Field = "confirmsHolds",
            };
        return null;
    }

    private Result<ApprovedOrder> ApprovePage(Draft draft, PublishCheck check, PublishOrder order)
    {
        var hasTime = (order.Time ?? order.FirstPublished) is not null;
        var hasExtras =
            order is not { Note: null, Newsletter: null, Alert: null, Social: null or [], FrontHeadlines: null or [] };
        return hasTime || hasExtras
            ? new Problem(text["publish.error.page"])
            : new ApprovedOrder(draft, check, order, new(null, null, false));
    }

    private Result<ApprovedOrder> AddDate(ApprovedOrder order)
    {
        if (order.Choices.FirstPublished is not { } typed)
            return order;
        var date = WallTime.Parse(typed, site.Value.FindZone());
        if (date is null || date > clock.GetUtcNow())
            return new Problem(text["publish.error.date"]).At("date");
        if (order.Time is not null || !order.Check.MayBeDated)
            return new Problem(text["publish.error.dated"]);
        return order with { FirstPublished = date };
    }

    // These posts are chosen only after the article has changed, when it is too late to refuse.
    private async Task<Problem?> CheckPostsAsync(ApprovedOrder order)
    {
        var later = PublishPlanner.ListPosts(order, isAfterChange: true);
        if (later is [])
            return null;
        return order.Time is null
            ? await api.Social.ChooseAsync(order.Check.ArticleId, later, dryRun: true)
            : new(text["social.error.scheduled"]);
    }
}
