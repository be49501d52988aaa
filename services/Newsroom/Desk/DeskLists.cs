using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.History;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Desk;

/// <summary>Reads the rows of the desk's views from the drafts, the article API and the site's search.</summary>
internal sealed class DeskLists(
    DraftLists drafts,
    IngestionClient api,
    StoredArticles stored,
    ArchiveSearch search,
    IOptions<SiteOptions> site,
    UiText text
)
{
    public const int PageSize = 50;

    // Drafts have a group of their own, because a busy wire would push them off a merged list within minutes.
    private const int NewestDrafts = 6;
    private const int ResultsPerView = 10;
    private static readonly string[] SearchedViews = ["drafts", "scheduled", "published", "unpublished", "killed"];

    /// <summary>The groups of a page. One whose source is down has a notice, and the others still list.</summary>
    public async Task<RowGroup[]> ListAsync(DeskQuery query, CancellationToken cancellation)
    {
        IEnumerable<(DeskQuery Query, int Limit)> parts = query switch
        {
            { View: DeskQuery.All, Words: not null } => SearchedViews.Select(view =>
                (query with { View = view, After = null }, ResultsPerView)
            ),
            { View: DeskQuery.All, After: null } => [(query with { View = "drafts" }, NewestDrafts), (query, PageSize)],
            _ => [(query, PageSize)],
        };
        return await Task.WhenAll(parts.Select(part => ListGroupAsync(part.Query, part.Limit, cancellation)));
    }

    private async Task<RowGroup> ListGroupAsync(DeskQuery query, int limit, CancellationToken cancellation)
    {
        // The API lists articles in both orders of time.
        var isSortedHere = query.Sort is not null && (query.Sort != DeskOrder.Changed || query.ListsDrafts);
        var isWhole = isSortedHere && limit == PageSize;
        limit = isWhole ? DeskOrder.MaxRows : limit;
        var group = await (
            query.ListsDrafts
                ? ListDraftsAsync(query, limit, cancellation)
                : ListArticlesAsync(query, limit, cancellation)
        );
        if (isSortedHere)
            group = group with { Rows = DeskOrder.Sort(group.Rows, query.Sort!, text) };
        if (isWhole && group.Next is not null)
            group = group with { Next = null, Notice = text["desk.sortedSome", DeskOrder.MaxRows] };
        var ids = group.Rows.Select(row => row.Article?.Id).OfType<string>().ToList();
        if (ids is [])
            return group;
        var edited = (await drafts.ListEditsAsync(ids, cancellation)).Select(draft => draft.ArticleId!).ToHashSet();
        return group with
        {
            Rows = [.. group.Rows.Select(row => row with { HasPendingEdits = edited.Contains(row.Article?.Id ?? "") })],
        };
    }

    private async Task<RowGroup> ListDraftsAsync(DeskQuery query, int limit, CancellationToken cancellation)
    {
        DraftState? state = Enum.TryParse<DraftState>(query.State, out var known) ? known : null;
        if (query.State is not null && state is null)
            return new(query, [], null) { Notice = text["desk.badFilter"] };
        var filter = new DraftFilter(query.View, query.Words, query.Section, state, query.Author, query.After, limit)
        {
            Since = WallTime.Parse(DeskQuery.Format(query.From) ?? "", site.Value.FindZone()),
            Before = WallTime.Parse(query.Before ?? "", site.Value.FindZone()),
        };
        var page = await drafts.ListAsync(filter, cancellation);
        if (!page.Ok)
            return Fail(query, page.Problem);
        // Only the article knows whether it is still on the site. A mention is answered in the draft.
        var sent = page
            .Value.Drafts.Where(draft => draft.State == DraftState.Published && query.View != "waiting")
            .ToList();
        var found = await stored.FindAllAsync(sent.Select(draft => draft.ArticleId!)).CatchOutageAsync();
        var rows = page.Value.Drafts.Select(draft =>
            draft.State == DraftState.Published && found.Value?.GetValueOrDefault(draft.ArticleId!) is { } article
                ? DeskRow.FromArticle(article)
                : DeskRow.FromDraft(draft)
        );
        return new(query, [.. rows], page.Value.Next) { Notice = found.Ok ? null : text["desk.articlesDown"] };
    }

    private async Task<RowGroup> ListArticlesAsync(DeskQuery query, int limit, CancellationToken cancellation)
    {
        if (
            query is { View: "published", Words: not null, Sort: null }
            && await search.FindAsync(query, cancellation) is { } hits
        )
            return hits;
        var page = await api
            .Articles.ListAsync(
                new(limit, query.ArticleState, query.After)
                {
                    IsOldestFirst = query.Sort == DeskOrder.Changed,
                    HasOriginalChange = query.View == DeskQuery.Outdated,
                    PublishedSince = DeskQuery.Format(query.From),
                    PublishedBefore = query.Before,
                    Text = query.Words,
                    Section = query.Section,
                    Author = query.Author,
                    Kind = query.Kind,
                    Language = query.Language,
                }
            )
            .CatchOutageAsync();
        return page.Ok
            ? new(query, [.. page.Value.Articles.Select(DeskRow.FromArticle)], page.Value.Next)
            : Fail(query, page.Problem);
    }

    private RowGroup Fail(DeskQuery query, Problem problem) =>
        new(query, [], null)
        {
            Notice = text[problem.Status == StatusCodes.Status400BadRequest ? "desk.badFilter" : "desk.articlesDown"],
        };
}
