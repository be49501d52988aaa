using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Checks a draft against the checklist, its stored article and a dry run of the article API.</summary>
internal sealed class DraftChecker(
    IngestionClient api,
    SiteChecklist siteChecklist,
    PagePublisher pages,
    QuickFixes fixes,
    Actor actor,
    UiText text,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    public async Task<Result<PublishCheck>> CheckAsync(Draft draft)
    {
        var result = DraftArticle.Parse(draft.Article);
        var files = await siteChecklist.ListFilesAsync(draft);
        var check = new PublishCheck(
            draft.Version,
            [
                .. DraftChecklist.Check(draft, actor, text, site.Value.Language),
                .. siteChecklist.Check(draft),
                .. siteChecklist.CheckFiles(files),
                .. siteChecklist.CheckDeletedFiles(draft, files),
                .. await siteChecklist.CheckCopyAsync(draft),
                .. await siteChecklist.CheckTranslationsAsync(draft),
                .. await siteChecklist.CheckTakenLanguageAsync(draft),
            ],
            IsChanged: true
        )
        {
            Patch = DraftArticle.Parse(draft.Article),
            Time = await siteChecklist.FindOriginalEmbargoAsync(draft),
        };
        if (draft.IsPage)
        {
            var compared = await pages.CompareAsync(check, draft);
            if (!compared.Ok)
                return compared;
            check = compared.Value;
        }
        else if (draft.Origin is { } origin)
        {
            var compared = await CompareAsync(check, draft, origin);
            if (!compared.Ok)
                return compared;
            check = compared.Value;
            if (check.Current!.State == ArticleStates.Killed)
                return check with { Checklist = [new(text["check.killed"], null, true)] };
            if (check.ReviewTag is null)
                result = check.Current.Article!.DeepClone().AsObject();
            foreach (var (name, value) in check.Patch)
                result[name] = value?.DeepClone();
            if (check.Patch.ContainsKey("restrictedTo") && result["restrictedTo"] is null)
            {
                // The dry run keeps a restriction that is merely left out.
                result["restrictedTo"] = new JsonArray();
                check = check with { Checklist = [new(text["check.becomesFree"], null, false), .. check.Checklist] };
            }
            if (check.Patch["restrictedTo"] is not null && check.Current.Article!["restrictedTo"] is null)
                check = check with
                {
                    Checklist = [.. await siteChecklist.CheckRestrictingAsync(check.Current), .. check.Checklist],
                };
            if (draft.IsQuickFix && check.Current.Plans > 0)
                check = check with
                {
                    Checklist = [.. await fixes.CheckAsync(check.Current.Id, result), .. check.Checklist],
                };
        }
        if (draft.State == DraftState.Binned)
            return check with { Checklist = [new(text["check.binned"], null, true)] };
        // An unchanged story that is scheduled can still be brought forward.
        var copiedHolds = await siteChecklist.ListCopiedHoldsAsync(draft);
        check = check with { Holds = [.. check.Holds, .. copiedHolds, .. ListInstructions(files, check)] };
        if (!check.IsChanged)
            return check with { Checklist = [] };
        // A page's slug is its path, which the rules for articles would respell.
        if (draft.IsPage)
            result.Remove("slug");
        if (check.Current is null)
            result["guid"] = GetGuid(draft);
        return check.Checklist.Any(item => item.IsRequired) ? check : await AddDryRunAsync(check, result);
    }

    public static string GetGuid(Draft draft) => $"newsroom-{draft.Id}";

    /// <summary>The check that is shown before publishing, with all that the dialog asks about.</summary>
    public async Task<Result<PublishCheck>> DescribeAsync(Draft draft)
    {
        var check = await CheckAsync(draft);
        if (!check.Ok)
            return check;
        var isOut = check.Value.Current?.State == ArticleStates.Published;
        var link = isOut ? null : DraftArticle.GetOriginal(DraftArticle.Parse(draft.Article));
        var original = link is null ? null : (await api.Articles.FindAsync(link.Id)).Value;
        return check.Value with
        {
            NewSection = await siteChecklist.FindNewSectionAsync(draft),
            End = new[] { siteChecklist.ReadExpiry(draft), check.Value.Current?.ReadArticle()?.Expires }.Min(),
            TranslationEnd = await WaitingTranslations.FindFirstEndAsync(check.Value.Current, api),
            HiddenOriginal = original?.State == ArticleStates.Published ? null : original,
        };
    }

    // No list of words can tell an embargo from other instructions, so a person reads them all, once.
    private IEnumerable<string> ListInstructions(IReadOnlyList<MediaItem> files, PublishCheck check)
    {
        var shown = check.Current?.State == ArticleStates.Published ? check.Current.Article?.ToJsonString() : null;
        if (check.Page is { IsDraft: false } page)
            shown = JsonSerializer.Serialize(page);
        return files
            .Where(file => file.Instructions is not null && shown?.Contains(file.Id, StringComparison.Ordinal) != true)
            .Select(file =>
                text["check.instructions", ("name", file.FileName ?? file.Id), ("text", file.Instructions)]
            );
    }

    private async Task<Result<PublishCheck>> CompareAsync(PublishCheck check, Draft draft, DraftOrigin origin)
    {
        var read = await api.Articles.FindWithContentAsync(draft.ArticleId!);
        if (read.Value is not { Article: { } stored } current)
            return read.Problem!;
        var plans = origin.PlanId is null
            ? Array.Empty<ListedPlan>()
            : await api.Articles.ListPlansAsync(draft.ArticleId!);
        if (!plans.Ok)
            return plans.Problem;
        // Once somebody has released the item, the draft's edits are those of its article.
        var item = origin.ReviewTag is null ? null : current.ReviewArticle;
        var merge = item is null
            ? DraftMerge.ForArticle(draft, origin, stored)
            : DraftMerge.ForItem(draft, origin, item);
        var plan = plans.Value.FirstOrDefault(plan => plan.Id == origin.PlanId);
        var due = plan?.Time ?? (DateTimeOffset?)(item ?? stored)["embargo"];
        var review = item is null ? null : current.ReadReview();
        var notes = (plan?.Notes ?? []).UnionBy(origin.WaitingNotes ?? [], note => (note.Kind, note.Text)).ToList();
        return check with
        {
            Current = current,
            Holds = review?.Reasons ?? [],
            SuggestedTime = review?.SuggestedTime > time.GetUtcNow() ? review.SuggestedTime : null,
            ReviewTag = item is null ? null : current.ReviewTag,
            Patch = merge.Patch,
            Plan = plan,
            WaitingNotes = notes,
            IsChanged = item is not null || merge.Patch.Count > 0 || notes.Count > 0,
            Conflicts =
                current
                    is { State: ArticleStates.Withdrawn }
                        and ({ IsUnreleased: not true } or { IsWithdrawnBySource: true })
                && item is null
                    ? [.. merge.Conflicts, "status"]
                    : merge.Conflicts,
            Time = due > time.GetUtcNow() ? due : null,
        };
    }

    /// <summary>Says what publishing would undo.</summary>
    public static string DescribeConflicts(PublishCheck check, UiText text)
    {
        var (by, fields) = (
            check.Current?.By ?? text["publish.somebody"],
            check.Conflicts.Except(["status"]).Select(name => text["field." + name]).ToList()
        );
        return ChangeReport.JoinNotices(
            fields is []
                ? null
                : text[
                    check.ReviewTag is null ? "publish.conflict" : "publish.newerItem",
                    ("who", by),
                    ("fields", string.Join(", ", fields))
                ],
            check.Conflicts.Contains("status")
                ? text[check.Current!.IsWithdrawnBySource ? "publish.withdrawnBySource" : "publish.offSite", by]
                : null
        )!;
    }

    private async Task<Result<PublishCheck>> AddDryRunAsync(PublishCheck check, JsonObject article)
    {
        var dryRun = await api.Articles.PreviewAsync(
            article,
            check.Current is { Version: > 0 } ? check.Current.Id : null
        );
        if (dryRun.Problem is { Status: StatusCodes.Status507InsufficientStorage } full)
            return full;
        if (dryRun.Value?.Article is { RestrictedTo: not null } shown && EmptyLead.IsIn(shown))
            check = check with { Checklist = [new(text["check.noLead"], "lead", false), .. check.Checklist] };
        return dryRun.Ok
            ? check with
            {
                Checklist = [.. siteChecklist.CheckLanguage(dryRun.Value.Article.Language), .. check.Checklist],
                Preview = dryRun.Value.Article,
                Difference = dryRun.Value.Difference,
                Changes = dryRun.Value.Changes,
            }
            : check with
            {
                Checklist = [new(dryRun.Problem.Detail, dryRun.Problem.Field, true), .. check.Checklist],
            };
    }
}
