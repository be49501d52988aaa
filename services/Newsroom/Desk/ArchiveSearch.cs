using System.Globalization;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Search;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site.Terms;

namespace Broadsheet.Newsroom.Desk;

/// <summary>
/// Finds published articles by the site's search, which covers the whole archive. The article API compares the words
/// with only 10,000 articles a request.
/// </summary>
internal sealed class ArchiveSearch(SearchClient search, IngestionClient api, Actor actor, UiText text)
{
    private const string PagePrefix = "page-";

    // Search knows neither authors nor section limits, so a page of its hits may have no row.
    private const int MaxPagesRead = 5;

    /// <summary>
    /// The best matches. Null if the article API should be asked instead: it also finds parts of words, and works while
    /// Search is down.
    /// </summary>
    public async Task<RowGroup?> FindAsync(DeskQuery query, CancellationToken cancellation)
    {
        if (ParsePage(query.After) is not { } first)
            return null;
        for (var page = first; ; page++)
        {
            var response = await search.FindExactAsync(query.Words!, page, cancellation).OrNullIfUnavailableAsync();
            if (page == 1 && response is null or { Hits.Count: 0 })
                return null;
            if (response is null)
                return new(query, [], null) { Notice = text["error.down"] };
            var ids = response
                .Hits.Where(hit => actor.Reaches(SectionLimit.ToPath(hit.Section)))
                .Select(hit => hit.Id)
                .ToList();
            var found = await ListAsync(ids, query).CatchOutageAsync();
            // The API's own list then names the wrong filter.
            if (found.Problem?.Status == StatusCodes.Status400BadRequest)
                return null;
            if (!found.Ok)
                return new(query, [], null) { Notice = text["desk.articlesDown"] };
            var listed = found.Value.Articles.ToDictionary(article => article.Id);
            var rows = ids.Where(listed.ContainsKey).Select(id => DeskRow.FromArticle(listed[id])).ToList();
            var next = page < response.Pages ? PagePrefix + (page + 1) : null;
            if (rows.Count > 0 || next is null || page - first + 1 == MaxPagesRead)
                return new(query, rows, next)
                {
                    Notice = rows.Count > 0 && response.WithAllWords is not null ? text["desk.someWords"] : null,
                };
        }
    }

    private static int? ParsePage(string? after) =>
        after is null ? 1
        : after.StartsWith(PagePrefix, StringComparison.Ordinal)
        && int.TryParse(after[PagePrefix.Length..], NumberStyles.None, CultureInfo.InvariantCulture, out var page)
            ? page
        : null;

    private async Task<Result<ArticleListPage>> ListAsync(List<string> ids, DeskQuery query)
    {
        if (ids is [])
            return new ArticleListPage([], null);
        return await api.Articles.ListAsync(
            new(ids.Count, ArticleStates.Published)
            {
                Ids = string.Join(',', ids),
                Section = query.Section,
                Author = query.Author,
                Kind = query.Kind,
                Language = query.Language,
                PublishedSince = DeskQuery.Format(query.From),
                PublishedBefore = query.Before,
            }
        );
    }
}
