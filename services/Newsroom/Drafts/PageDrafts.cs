using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Gives a static page the one draft in which everybody edits it.</summary>
internal sealed class PageDrafts(
    DocumentCollection<Draft> drafts,
    DraftStore store,
    IngestionClient api,
    Actor actor,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    /// <summary>The section of a new page. No limit includes it, because no section's path has an underscore.</summary>
    public const string NoSection = "_page";

    /// <summary>A page as the content of a draft.</summary>
    public static JsonObject ToContent(StaticPageReport page) =>
        DraftArticle.Parse(
            DraftArticle.Serialize(
                new()
                {
                    ["headline"] = page.Title,
                    ["standfirst"] = page.Standfirst,
                    ["body"] = page.Body,
                    ["pictures"] = JsonSerializer.SerializeToNode(page.Pictures, JsonDefaults.Options),
                    ["language"] = page.Language,
                    ["slug"] = page.Path,
                    ["metaTitle"] = page.MetaTitle,
                    ["metaDescription"] = page.MetaDescription,
                    ["canonicalUrl"] = page.CanonicalUrl,
                    ["template"] = page.Template,
                    ["noIndex"] = page.NoIndex,
                }
            )
        );

    /// <summary>The page's draft. One without pending edits is brought up to date first.</summary>
    public async Task<Result<Draft>> OpenAsync(string pageId, CancellationToken cancellation)
    {
        var read = await api.Pages.FindAsync(pageId);
        if (read.Value is not { } page)
            return read.Problem!;
        var known = await ListAsync(page.Id, cancellation);
        if (known.Where(draft => draft.State != DraftState.Binned).MaxBy(draft => draft.Changed) is { } open)
            return await RefreshAsync(open, page, cancellation);
        // The id is the same for two people who open the page at once. A renamed page has taken its draft along.
        var prefix = "page-" + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(page.Id)), 0, 6);
        var number = 1;
        while (
            await drafts.FindAsync($"{prefix}-{number}", cancellation) is { } taken
            && (taken.State == DraftState.Binned || taken.PageId != page.Id)
        )
            number++;
        var blank = new Draft
        {
            Id = $"{prefix}-{number}",
            IsPage = true,
            Changed = time.Now(),
        };
        return await store.AddAsync(Align(blank, page), cancellation);
    }

    /// <summary>The page of a draft; null if it is new, or was deleted or renamed by somebody else.</summary>
    public async Task<(StaticPageReport? Page, Problem? Problem)> FindPageAsync(Draft draft)
    {
        var read = draft.PageId is null ? default : await api.Pages.FindAsync(draft.PageId);
        return (read.Value, read.Problem?.Status == StatusCodes.Status404NotFound ? null : read.Problem);
    }

    /// <summary>Brings a draft without pending edits up to date. It stays as it is if the API is down.</summary>
    public async Task<Result<Draft>> RefreshAsync(Draft draft, CancellationToken cancellation)
    {
        var page = draft.PageId is null ? null : await api.Pages.FindAsync(draft.PageId).OrNullIfUnavailableAsync();
        return await RefreshAsync(draft, page, cancellation);
    }

    /// <summary>Takes this state of the page into a draft without pending edits.</summary>
    public async Task<Result<Draft>> RefreshAsync(
        Draft draft,
        StaticPageReport? page,
        CancellationToken cancellation
    ) =>
        page is not null
        && draft.State == DraftState.Published
        && draft.Article != DraftArticle.Serialize(ToContent(page))
        && await store.AppendAsync(draft, null, current => Align(current, page), cancellation) is { Ok: true } aligned
            ? aligned
            : await store.FindAsync(draft.Id, cancellation);

    /// <summary>The drafts of pages that have unpublished text.</summary>
    public async Task<IReadOnlyList<Draft>> ListPendingAsync(CancellationToken cancellation) =>
        [
            .. (await drafts.ListAsync(new(Draft.ByState.In(DraftRules.OpenStates)), cancellation)).Where(draft =>
                draft.IsPage && actor.Reaches(draft.SectionPath) && !DraftArticle.IsBlank(draft.Article)
            ),
        ];

    /// <summary>Deletes the drafts of a deleted page, with their history.</summary>
    public async Task RemoveAsync(string pageId)
    {
        foreach (var draft in await ListAsync(pageId, CancellationToken.None))
        {
            await drafts.ChangeAsync(
                draft.Id,
                known => known with { State = DraftState.Binned },
                CancellationToken.None
            );
            await store.RemoveAsync(draft.Id, CancellationToken.None);
        }
    }

    /// <summary>The path by which section limits reach a page: its own, without the edition.</summary>
    public string GetSectionPath(StaticPageReport page) =>
        page.Path.Split('/', 2) is [var first, var rest] && site.Value.Editions.Exists(one => one.Segment == first)
            ? rest
            : page.Path;

    private Task<IReadOnlyList<Draft>> ListAsync(string pageId, CancellationToken cancellation) =>
        drafts.ListAsync(new(Draft.ByArticleId.Is(null), Draft.ByPageId.Is(pageId)), cancellation);

    private Draft Align(Draft draft, StaticPageReport page)
    {
        var content = ToContent(page);
        var json = DraftArticle.Serialize(content);
        return DraftRules.SetArticle(draft, json, actor) with
        {
            PageId = page.Id,
            Origin = new(json, DraftArticle.Hash(content)),
            State = DraftState.Published,
            SectionPath = GetSectionPath(page),
            Editing = null,
        };
    }
}
