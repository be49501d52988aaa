using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Newsletters;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>
/// Sends a draft to the article API. A new article has the draft's id in its guid, so repeating a request makes no
/// second article, and a scheduled change replaces the draft's earlier one. Of a stored article only the edited fields
/// are sent, so other people's changes stay.
/// </summary>
internal sealed class DraftPublisher(
    DraftStore store,
    DraftChecker checker,
    DraftOpener opener,
    PagePublisher pages,
    QuickFixes fixes,
    SiteChecklist siteChecklist,
    PublishMailer mailer,
    PublishFronts fronts,
    IngestionClient api,
    Actor actor,
    AuditLog audit,
    UiText text,
    IOptions<SiteOptions> site,
    TimeProvider clock
)
{
    public async Task<Result<PublishReport>> PublishAsync(string id, PublishOrder order, CancellationToken cancellation)
    {
        if (!actor.May(Permissions.Publish))
            return new Problem(text["error.needsPublish"], StatusCodes.Status403Forbidden);
        if (mailer.Check(order.Newsletter) is { } unmailable)
            return unmailable;
        var time = order.Time is null ? null : WallTime.Parse(order.Time, site.Value.FindZone());
        if (order.Time is not null && !(time > clock.GetUtcNow()))
            return new Problem(text["publish.error.time"]).At("time");
        var read = await store.FindAsync(id, cancellation);
        if (read.Value is not { } draft)
            return read.Problem!;
        var checkedDraft = (await checker.CheckAsync(draft))
            .Then(check => Allow(check, order))
            .Then(check => RequireConfirmation(check, order));
        if (checkedDraft.Value is not { } check)
            return checkedDraft.Problem!;
        if (draft.IsPage)
            return
                order
                    is {
                        Time: null,
                        FirstPublished: null,
                        Note: null,
                        Newsletter: null,
                        Alert: null,
                        Social: null or [],
                        FrontHeadlines: null or []
                    }
                ? await pages.PublishAsync(draft, check, order)
                : new Problem(text["publish.error.page"]);
        // The draft's text includes that of its scheduled change, which must not come out early by accident.
        // Nor must the translation of an article under embargo.
        if ((draft.Origin?.PlanId is not null || check.Current is null) && !order.LiftsEmbargo)
            time ??= check.Time;
        if (siteChecklist.ReadExpiry(draft) <= (time ?? (order.LiftsEmbargo ? null : check.Time)))
            return new Problem(text["publish.error.expiry"]);
        if (order.FirstPublished is { } typed)
        {
            if (WallTime.Parse(typed, site.Value.FindZone()) is not { } date || date > clock.GetUtcNow())
                return new Problem(text["publish.error.date"]).At("date");
            if (time is not null || !check.MayBeDated)
                return new Problem(text["publish.error.dated"]);
            check.Patch["firstPublished"] = date;
        }
        if (fronts.Check(order.FrontHeadlines ?? [], time) is { } unplaceable)
            return unplaceable;
        var poster = new PublishPoster(api, text, check, order.Social ?? []);
        if (await poster.PrepareAsync(time) is { } unpostable)
            return unpostable;
        var sent = await SendAsync(draft, check, order, time);
        if (sent.Ok)
        {
            var notices = await fronts.FinishAsync(
                check.ArticleId,
                order.FrontHeadlines ?? [],
                sent.Value.ListNotices()
            );
            sent = sent.Value with
            {
                Notice = null,
                Notices = ChangeNotice.Append(notices, await poster.FinishAsync()),
            };
        }
        var recorded = sent.Ok ? await RecordAsync(draft, check, sent.Value, time) : sent.Problem;
        if (order.Newsletter is not { } newsletter || recorded.Value is not { } report)
            return recorded;

        var mailed = await mailer.SendAsync(newsletter, report.ArticleId!, report.Time, sent.Value!.Plan);
        return report with { Notice = ChangeReport.JoinNotices([report.Notice, mailed]) };
    }

    private Result<PublishCheck> Allow(PublishCheck check, PublishOrder order) =>
        order.Version is { } version && version != check.Version
            ? new Problem(text["draft.error.outdated"], StatusCodes.Status412PreconditionFailed)
        : check.Checklist.Where(item => item.IsRequired).ToList() is [_, ..] faults
            ? new Problem(
                string.Join(' ', faults.Select(item => item.Message)),
                StatusCodes.Status422UnprocessableEntity
            )
            {
                Extensions = new Dictionary<string, object?> { ["checklist"] = check.Checklist },
            }
        : check.Conflicts.Count > 0 && !order.Overwrites
            ? new Problem(
                $"{DraftChecker.DescribeConflicts(check, text)} {text["publish.error.conflict"]}",
                StatusCodes.Status409Conflict
            )
        : check;

    private Result<PublishCheck> RequireConfirmation(PublishCheck check, PublishOrder order) =>
        check.Holds is [] || order.ConfirmsHolds
            ? check
            : new Problem(
                $"{string.Join(' ', check.Holds)} {text["publish.error.holds"]}",
                StatusCodes.Status409Conflict
            )
            {
                Code = "draft.holds",
                Field = "confirmsHolds",
            };

    private async Task<Result<WriteOutcome>> SendAsync(
        Draft draft,
        PublishCheck check,
        PublishOrder order,
        DateTimeOffset? time
    )
    {
        var (current, fields) = (check.Current, check.Patch);
        if (order.Note is { } note && !HasArrived(note, draft, check))
        {
            var earlier = current?.Article!["notes"]?.AsArray() ?? [];
            fields["notes"] = new JsonArray([.. earlier.Append(note).Select(one => one!.DeepClone())]);
        }
        // Words that are sent again outlast a new headline.
        if (
            order.Alert is { } alert
            && ((alert.Title ?? alert.Text) is not null || alert != (check.StoredAlert ?? new()))
        )
            fields["alert"] = ArticlesClient.ToPatch(alert);
        if (current is null)
        {
            // A translation without an embargo would take its original's.
            var isFreed = order.LiftsEmbargo && draft.OriginalId is not null;
            fields["guid"] = DraftChecker.GetGuid(draft);
            fields["embargo"] = time ?? (isFreed ? clock.Now() : null);
            // A draft of unknown age must not pass for a new one.
            return await api.Articles.CreateAsync(fields, draft.Created ?? DateTimeOffset.UnixEpoch);
        }
        if (check.ReviewTag is { } tag)
            return await api.Articles.ReleaseAsync(current.Id, tag, time, fields.Count > 0 ? fields : null);
        if (current.State == ArticleStates.Withdrawn)
            fields["status"] = nameof(ArticleStatus.Published);
        if (current.State == ArticleStates.Embargoed && (time is not null || order.LiftsEmbargo))
            (fields["embargo"], time) = (time, null);
        if (fields.Count == 0)
            return await CancelPlanAsync(draft);
        fields["replaces"] = GetPlanId(draft);
        if (draft.IsQuickFix)
            fields["mergesPlans"] = true;
        return time is { } at
            ? await api.Articles.AddPlanAsync(current.Id, fields, at, current.Version)
            : await api.Articles.ChangeAsync(current.Id, fields, current.Version);
    }

    // An attempt whose response was lost has stored the note together with the edits.
    private static bool HasArrived(JsonObject note, Draft draft, PublishCheck check) =>
        check.Current?.Article is { } stored
        && JsonNode.DeepEquals(stored["notes"]?.AsArray().LastOrDefault()?["text"], note["text"])
        && draft.Origin!.FindChanged(stored).Any(check.Patch.ContainsKey);

    // The id of a first plan is derived, so that the next attempt also replaces one whose response was lost.
    private static string GetPlanId(Draft draft) =>
        draft.Origin!.PlanId
        ?? Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(draft.Id + draft.Origin.Article)), 0, 16);

    // A draft whose edits were all undone has nothing to put in the place of its plan.
    private async Task<Result<WriteOutcome>> CancelPlanAsync(Draft draft)
    {
        if (draft.Origin!.PlanId is not { } planId)
            return new WriteOutcome();
        var cancelled = await api.Articles.CancelPlanAsync(draft.ArticleId!, planId);
        return cancelled.Problem is { Status: not StatusCodes.Status404NotFound } refusal
            ? refusal
            : new WriteOutcome();
    }

    // The article has changed, so the rest is not cancelled with the request.
    private async Task<Result<PublishReport>> RecordAsync(
        Draft draft,
        PublishCheck check,
        WriteOutcome response,
        DateTimeOffset? time
    )
    {
        var before = check.Current;
        var (articleId, planId) = (before?.Id ?? response.Id!, response.Plan);
        var notice = ChangeReport.JoinNotices(response.ListNotices().Select(one => Describe(one, draft)));
        if (draft.Origin?.ProposalId is { } proposal)
            notice = ChangeReport.JoinNotices([notice, await DropProposalAsync(articleId, proposal)]);
        var read = await api.Articles.FindWithContentAsync(articleId).OrNullIfUnavailableAsync();
        var after = read is { Waiting: 0 } ? read : null;
        var hashes = after is null ? [] : DraftArticle.Hash(after.Article!);
        // A translation may have taken its original's restriction. An outdated hash brings that into the draft.
        if (
            planId is null
            && after?.Article!["restrictedTo"] is not null
            && DraftArticle.Parse(draft.Article)["restrictedTo"] is null
        )
            hashes["restrictedTo"] = "";
        var origin =
            planId is not null && before?.Article is { } live
                ? new DraftOrigin(
                    draft.Origin is { ReviewTag: null } own ? own.Article : DraftArticle.Serialize(live),
                    hashes
                )
                {
                    PlanId = planId,
                }
                : new DraftOrigin(draft.Article, KeepUnseenChanges(draft, check, hashes));
        var isOut = planId is null && after?.State != ArticleStates.Embargoed;
        var recorded = await store.ChangeAsync(
            draft.Id,
            now =>
                DraftRules.Move(
                    now with
                    {
                        ArticleId = articleId,
                        Origin = origin,
                        SectionPath = after?.ReadSectionPath() ?? now.SectionPath,
                        // The link's holders were shown this text, and not the next correction.
                        ShareSecret = isOut ? null : now.ShareSecret,
                        ShareExpires = isOut ? null : now.ShareExpires,
                    },
                    // Somebody may have typed on meanwhile.
                    now.Article == draft.Article
                        ? DraftState.Published
                        : DraftState.Draft,
                    actor,
                    clock.Now()
                ),
            CancellationToken.None
        );
        if (recorded.Ok && after is not null)
            recorded = await opener.RefreshAsync(recorded.Value, after, CancellationToken.None);
        if (draft.IsQuickFix && after is not null)
            await fixes.ShareAsync(after);
        var outcome = after?.State switch
        {
            null => "accepted",
            _ when planId is not null => "scheduled",
            _ when after.Version == before?.Version
                    && after.State == before.State
                    && after.State != ArticleStates.Embargoed => "unchanged",
            ArticleStates.Embargoed => "scheduled",
            var state => state,
        };
        if (outcome != "unchanged")
            await audit.RecordAsync(
                actor,
                outcome == "scheduled" ? "draft.scheduled" : "draft.Published",
                draft.Headline,
                $"/newsroom/articles/{articleId}"
            );
        return new PublishReport(
            articleId,
            recorded.Value?.Headline ?? draft.Headline,
            outcome,
            outcome == "scheduled" ? time ?? after!.ReadArticle()!.Embargo : null,
            ChangeReport.JoinNotices([notice, .. response.Changes ?? []])
        );
    }

    // Returns a warning if the proposal may still wait in the inbox.
    private async Task<string?> DropProposalAsync(string articleId, string proposal)
    {
        var dropped = await api.Articles.IgnoreProposalAsync(articleId, proposal).CatchOutageAsync();
        return dropped.Problem is null or { Status: StatusCodes.Status404NotFound }
            ? null
            : text["publish.proposalKept"];
    }

    // The API names a stopped plan by its id. The draft's own needs no word, because the draft replaces it.
    private string? Describe(ChangeNotice notice, Draft draft)
    {
        if (notice.Code != ChangeNotice.PlanStopped)
            return notice.Detail;
        if (notice.Arguments!["plan"] == draft.Origin?.PlanId)
            return null;
        var planned = DateTimeOffset.Parse(notice.Arguments["time"], CultureInfo.InvariantCulture);
        return text["publish.stopped", text.FormatTime(planned)];
    }

    // A field in which others' changes were kept is outdated in the draft. Its old hash says so.
    private static Dictionary<string, string> KeepUnseenChanges(
        Draft draft,
        PublishCheck check,
        Dictionary<string, string> hashes
    )
    {
        if (draft.Origin is not { } origin || check.ReviewTag is not null)
            return hashes;
        foreach (var name in origin.FindChanged(check.Current!.Article!).Except(check.Conflicts))
            hashes[name] = origin.Stored[name];
        return hashes;
    }
}
