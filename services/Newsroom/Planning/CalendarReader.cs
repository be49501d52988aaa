using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.Overview;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Planning;

/// <summary>Reads the entries that the actor reaches, each from the one place that has its time.</summary>
internal sealed class CalendarReader(
    DraftLists drafts,
    DocumentCollection<Draft> stored,
    IngestionClient ingestion,
    IOptions<SiteOptions> site
)
{
    private const int PageSize = 500;
    private const int MaxPages = 6;

    private readonly IngestionClient api = ingestion.Within(OverviewRoutes.CardLimit);
    private readonly TimeZoneInfo zone = site.Value.FindZone();
    private string? notice;

    public async Task<CalendarContent> ReadAsync(DateOnly since, DateOnly before, CancellationToken cancellation)
    {
        var desk = new ArticleListQuery(PageSize) { IsDeskOnly = true, IsOldestFirst = true };
        var launches = ListLaunchesAsync();
        // In this order, a story that comes out between the two reads is in the second.
        var scheduled = await ListArticlesAsync(desk with { State = ArticleStates.Scheduled });
        var dated = await ListArticlesAsync(
            desk with
            {
                PublishedSince = PlanRules.Format(since),
                PublishedBefore = PlanRules.Format(before),
            }
        );
        var articles = dated.UnionBy(scheduled, article => article.Id).ToDictionary(article => article.Id);
        var planned = await ListPlannedAsync(since, before, articles, cancellation);
        var writers = await FindWritersAsync(articles.Keys, cancellation);
        var timed = articles
            .Values.SelectMany(article =>
                CalendarEntry.FromArticle(article, zone, writers[article.Id].FirstOrDefault())
            )
            .Concat(await launches);
        return new([.. planned, .. timed.Where(entry => entry.Day >= since && entry.Day < before)], notice);
    }

    /// <summary>The stories of a day that are only planned.</summary>
    public async Task<CalendarContent> ReadPlannedAsync(DateOnly day, CancellationToken cancellation) =>
        new(await ListPlannedAsync(day, day.AddDays(1), [], cancellation), notice);

    // Adds the articles of the planned drafts to those that are known.
    private async Task<List<CalendarEntry>> ListPlannedAsync(
        DateOnly since,
        DateOnly before,
        Dictionary<string, ListedArticle> articles,
        CancellationToken cancellation
    )
    {
        var planned = await drafts.ListPlannedAsync(since, before, cancellation);
        var unknown = planned.Select(draft => draft.ArticleId).OfType<string>().Except(articles.Keys).ToList();
        foreach (var ids in unknown.Chunk(ArticleFilter.MaxIds))
        {
            var page = await ReadPageAsync(new(ids.Length) { Ids = string.Join(',', ids) });
            // A story that may be scheduled must not look as if it were only planned.
            if (page is null)
                planned.RemoveAll(draft => ids.Contains(draft.ArticleId));
            foreach (var article in page?.Articles ?? [])
                articles[article.Id] = article;
        }
        var entries = new List<CalendarEntry>();
        foreach (var draft in planned)
        {
            var article = articles.GetValueOrDefault(draft.ArticleId ?? "");
            if (CalendarEntry.IsPlanned(draft, article))
                entries.Add(
                    CalendarEntry.FromDraft(await FollowAsync(draft, article, cancellation), site.Value.GetTaxonomy())
                );
        }
        return entries;
    }

    // No event tells Newsroom that a story was taken off the schedule by the API or on the article's page.
    private async Task<Draft> FollowAsync(Draft draft, ListedArticle? article, CancellationToken cancellation)
    {
        if (article is null || article.Stored < draft.Changed || PlanRules.Reopen(draft) == draft)
            return draft;
        var changed = await stored.ChangeAsync(
            draft.Id,
            known => known.Changed == draft.Changed ? PlanRules.Reopen(known) : known,
            cancellation
        );
        return changed?.PlannedDay is null ? draft : changed;
    }

    // A story stays with its writer, whatever its byline says.
    private async Task<ILookup<string, StoryPerson?>> FindWritersAsync(
        IEnumerable<string> ids,
        CancellationToken cancellation
    )
    {
        var sent = await stored.ListAsync(
            new(Draft.ByArticleId.In(ids), Draft.ByPlannedDay.IsNot(null)) { OrderBy = Draft.ByArticleId },
            cancellation
        );
        return sent.ToLookup(draft => draft.ArticleId!, draft => draft.Writer);
    }

    private async Task<List<ListedArticle>> ListArticlesAsync(ArticleListQuery query)
    {
        var articles = new List<ListedArticle>();
        for (var count = 0; count < MaxPages; count++)
        {
            var page = await ReadPageAsync(query);
            articles.AddRange(page?.Articles ?? []);
            if (page?.Next is null)
                return articles;
            query = query with { After = page.Next };
        }
        notice = "calendar.cut";
        return articles;
    }

    private async Task<ArticleListPage?> ReadPageAsync(ArticleListQuery query)
    {
        // Each further request would wait for its own time-out.
        var page = notice == "calendar.down" ? null : await api.Articles.ListAsync(query).OrNullIfUnavailableAsync();
        if (page is null)
            notice = "calendar.down";
        return page;
    }

    private async Task<List<CalendarEntry>> ListLaunchesAsync()
    {
        var list = await api.Fronts.ListAsync().OrNullIfUnavailableAsync();
        if (list is null)
            notice ??= "calendar.frontsDown";
        return
        [
            .. from front in list?.Fronts ?? []
            from time in front.Planned
            let url = $"/newsroom/fronts/{Uri.EscapeDataString(front.Id)}"
            select new CalendarEntry(
                EntryKind.Launch,
                "front:" + front.Id,
                url,
                front.Name,
                PlanRules.GetDay(time, zone),
                time
            )
            {
                SectionPath = front.Path.Trim('/'),
            },
        ];
    }
}
