using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Layout;
using static Broadsheet.Newsroom.Drafts.Publishing.PublishStep;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Compares the draft of a static page with the page, and sends the edited fields to it.</summary>
internal sealed class PagePublisher(PageDrafts pages, DraftMarker drafts, IngestionClient api, UiText text)
{
    /// <summary>The check with what publishing changes. A page that is gone is created again.</summary>
    public async Task<Result<PublishCheck>> CompareAsync(PublishCheck check, Draft draft)
    {
        var (page, problem) = await pages.FindPageAsync(draft);
        if (problem is not null)
            return problem;
        if (page is null)
            return check;
        var merge = DraftMerge.ForArticle(draft, draft.Origin!, PageDrafts.ToContent(page));
        return check with
        {
            Page = page,
            Patch = merge.Patch,
            IsChanged = page.IsDraft || merge.Patch.Count > 0,
            Conflicts = merge.Conflicts,
            Difference = page.IsDraft ? null : DraftArticle.Compare(draft.Origin!.Article, draft.Article, default),
        };
    }

    public static SavePage Plan(PublishCheck check, PublishOrder order) =>
        new(
            check.Page?.Id,
            check.Page?.Version ?? 0,
            CreateRequest(check.Patch) with
            {
                IsDraft = false,
                IsHidden = !order.IsInFooter,
            },
            check.Preview?.Body
        );

    public async Task<Result<OrderProgress>> SaveAsync(SavePage step, StepContext context)
    {
        if (context.IsLate && await FindArrivedAsync(step) is { } arrived)
            return context.Progress with { Page = arrived };
        if (!context.MaySend)
            return new Problem(text["order.overtaken"], StatusCodes.Status409Conflict);
        var saved = await api.Pages.SaveAsync(step.PageId, step.Request, step.SeenVersion);
        return saved.Then<OrderProgress>(page => context.Progress.AddNotices(page.Changes ?? []) with { Page = page });
    }

    public async Task<OrderProgress> MarkDraftAsync(MarkPageDraft step, StepContext context)
    {
        var page = context.Progress.Page!;
        var marked = await drafts.ChangeAsync(context.Order, step.Text, draft =>
            draft with
            {
                PageId = page.Id,
                Origin = new(step.Text, DraftArticle.Hash(PageDrafts.ToContent(page))),
                SectionPath = pages.GetSectionPath(page),
                ShareSecret = null,
                ShareExpires = null,
            }
        );
        if (marked.Ok)
            marked = await pages.RefreshAsync(marked.Value, page, CancellationToken.None);
        var progress = context.Progress with { Outcome = ArticleStates.Published, Headline = page.Title };
        return progress.AddNotices(marked.Problem?.Detail);
    }

    // An attempt whose response was lost has made the next version of the page, with the words of the request.
    private async Task<StaticPageReport?> FindArrivedAsync(SavePage step)
    {
        var request = step.Request;
        var list = await api.Pages.ListAsync().RequireAsync();
        var listed = list.Pages.FirstOrDefault(page =>
            page is { IsFile: false, IsDraft: false }
            && page.Version == step.SeenVersion + 1
            && (request.Title is null || page.Title == request.Title)
            && (request.Path is null ? step.PageId is null || page.Id == step.PageId : page.Path == request.Path)
        );
        var stored = listed is null ? null : await api.Pages.FindAsync(listed.Id).OrNullIfMissingAsync();
        return request.Body is null || stored?.Body == request.Body || stored?.Body == step.CleanBody ? stored : null;
    }

    // In a request, null keeps a field and an empty value clears it.
    private static PageRequest CreateRequest(JsonObject patch)
    {
        return new()
        {
            Path = Read("slug"),
            Title = Read("headline"),
            Standfirst = Read("standfirst"),
            Body = Read("body"),
            Language = Read("language"),
            MetaTitle = Read("metaTitle"),
            MetaDescription = Read("metaDescription"),
            CanonicalUrl = Read("canonicalUrl"),
            Template = Read("template"),
            NoIndex = patch.ContainsKey("noIndex") ? patch["noIndex"]?.GetValueKind() is JsonValueKind.True : null,
            Pictures = patch.ContainsKey("pictures")
                ? patch["pictures"].Deserialize<List<Picture>>(JsonDefaults.Options) ?? []
                : null,
        };

        string? Read(string name) => patch.ContainsKey(name) ? DraftArticle.GetText(patch[name]) ?? "" : null;
    }
}
