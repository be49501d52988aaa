using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Compares the draft of a static page with the page, and sends the edited fields to it.</summary>
internal sealed class PagePublisher(
    PageDrafts pages,
    DraftStore store,
    IngestionClient api,
    Actor actor,
    AuditLog audit,
    TimeProvider time
)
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

    public async Task<Result<PublishReport>> PublishAsync(Draft draft, PublishCheck check, PublishOrder order)
    {
        var request = CreateRequest(check.Patch) with { IsDraft = false, IsHidden = !order.IsInFooter };
        var saved = await api.Pages.SaveAsync(check.Page?.Id, request, check.Page?.Version ?? 0);
        if (check.Page is null && saved.Problem?.Status == StatusCodes.Status409Conflict)
            saved = await FindTwinAsync(request, check) is { } twin ? twin : saved;
        if (saved.Value is not { } page)
            return saved.Problem!;
        // The page has changed, so the rest is not cancelled with the request.
        var recorded = await store.ChangeAsync(
            draft.Id,
            now =>
                DraftRules.Move(
                    now with
                    {
                        PageId = page.Id,
                        Origin = new(draft.Article, DraftArticle.Hash(PageDrafts.ToContent(page))),
                        SectionPath = pages.GetSectionPath(page),
                        ShareSecret = null,
                        ShareExpires = null,
                    },
                    // Somebody may have typed on meanwhile.
                    now.Article == draft.Article
                        ? DraftState.Published
                        : DraftState.Draft,
                    actor,
                    time.Now()
                ),
            CancellationToken.None
        );
        if (recorded.Ok)
            recorded = await pages.RefreshAsync(recorded.Value, page, CancellationToken.None);
        await audit.RecordAsync(actor, "page.published", page.Title, draft.GetUrl());
        return new PublishReport(
            null,
            page.Title,
            "published",
            null,
            ChangeReport.JoinNotices([recorded.Problem?.Detail, .. page.Changes ?? []])
        )
        {
            PageId = page.Id,
            Url = page.Url,
        };
    }

    // An attempt whose response was lost has created the page, and the draft does not know it yet.
    private async Task<StaticPageReport?> FindTwinAsync(PageRequest request, PublishCheck check)
    {
        var list = await api.Pages.ListAsync().RequireAsync();
        var listed = list.Pages.FirstOrDefault(page =>
            page is { IsFile: false, IsDraft: false, Version: 1 }
            && page.Title == request.Title
            && (request.Path is null || page.Path == request.Path)
        );
        var stored = listed is null ? null : await api.Pages.FindAsync(listed.Id).OrNullIfMissingAsync();
        return stored?.Body == request.Body || stored?.Body == check.Preview?.Body ? stored : null;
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
