using Broadsheet.Contracts;
using Broadsheet.Search.Engines;
using Broadsheet.Search.Indexing;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Lucene.Net.Search;
using Term = Lucene.Net.Index.Term;

namespace Broadsheet.Search.Queries;

/// <summary>Runs a search request against the index.</summary>
internal static class QueryRunner
{
    private const int MaxSections = 200;
    private const int RescoredCount = 200;
    private const float MaxRecencyBonus = 0.5f;
    private const float HalfBonusDays = 14;

    /// <summary>Finds articles. Newer ones rank higher, seen from now.</summary>
    /// <param name="index">The index.</param>
    /// <param name="request">The request.</param>
    /// <param name="now">The time from which the age of articles is counted.</param>
    /// <param name="pageSize">The number of hits; measurements of quality take many pages at once.</param>
    public static async Task<SearchResponse> FindAsync(
        this IIndexView index,
        SearchRequest request,
        DateTimeOffset now,
        int pageSize = SearchRequest.PageSize
    ) => (await index.FindPageAsync(request, now, pageSize)).Response;

    /// <summary>The same, with the cursor of the next page; null on the last.</summary>
    public static async Task<(SearchResponse Response, SearchCursor? Next)> FindPageAsync(
        this IIndexView index,
        SearchRequest request,
        DateTimeOffset now,
        int pageSize
    )
    {
        var parsedQuery = await ParseAsync(index, request.Query);
        // A query without any word, such as "!", finds nothing. An empty query finds everything.
        if (parsedQuery.IsEmpty && request.Query.Length > 0)
            return (new SearchResponse(request.Query, 0, request.Page, 0, pageSize, [], []), null);

        var correction = await FindCorrectionAsync(index, request, parsedQuery);
        var isCorrected =
            request.CorrectsSpelling
            && correction is { } corrected
            && (
                await HasAnyAsync(index, new(corrected.Query.CreateQuery(all: true)))
                || !await HasAnyAsync(index, new(parsedQuery.CreateQuery(all: false)))
            );
        if (isCorrected)
            parsedQuery = correction!.Value.Query;
        var (query, isPartial) = await ChooseQueryAsync(index, parsedQuery, request.Order);
        var (found, next) = await RankAsync(
            index,
            ApplyFilters(query, request, parsedQuery),
            parsedQuery,
            request,
            now,
            pageSize
        );
        var response = new SearchResponse(
            request.Query,
            found.Total,
            request.Page,
            Math.Min((found.Total + pageSize - 1) / pageSize, SearchRequest.LastPage),
            pageSize,
            [.. (await index.LoadAsync(found.Hits)).Select(article => CreateHit(article, parsedQuery))],
            SectionCounter.GetLargest(found.Levels, MaxSections)
        )
        {
            Suggestion = correction?.Text,
            IsCorrected = isCorrected,
            WithAllWords = isPartial
                ? await index.CountAsync(ApplyFilters(parsedQuery.CreateQuery(all: true), request, parsedQuery))
                : null,
        };
        return (response, next);
    }

    private static Task<ParsedQuery> ParseAsync(IIndexView index, string query) =>
        index.ReadTermsAsync(terms => new ParsedQuery(query, new IndexVocabulary(terms)));

    private static async Task<bool> HasAnyAsync(IIndexView index, ArticleQuery query) =>
        await index.CountAsync(query, enough: 1) > 0;

    // The hits of the requested page, and the counts of all.
    private static async Task<(RankedHits Page, SearchCursor? Next)> RankAsync(
        IIndexView index,
        ArticleQuery query,
        ParsedQuery parsedQuery,
        SearchRequest request,
        DateTimeOffset now,
        int pageSize
    )
    {
        var isRanked = request.Order == SearchOrder.Relevance;
        var firstHit = request.Skipped ?? (request.Page - 1) * pageSize;
        // The hit of a cursor may have moved into the rescored ones.
        var isRescored = isRanked && (firstHit < RescoredCount || request.After is not null);
        var rescoreQuery = isRescored ? parsedQuery.CreateRescoreQuery() : null;
        var count = Math.Max(firstHit + pageSize, rescoreQuery is null ? 0 : RescoredCount);
        while (true)
        {
            var recency = isRanked ? RaiseRecent(now) : null;
            var found = await index.RankAsync(query, new Ranking(count, request.Order, recency, CountsAll: true));
            List<IndexHit> hits =
            [
                .. rescoreQuery is null || found.Hits.Count < 2
                    ? found.Hits
                    : await RescoreAsync(index, found.Hits, rescoreQuery),
            ];
            var start = request.After?.CountPassed(hits, request.Order) ?? firstHit;
            var end = start + pageSize;
            var reachable = Math.Min(found.Total, SearchRequest.MaxHits);
            if (end <= count || count >= reachable)
            {
                var next = end < reachable ? SearchCursor.Create([.. hits.Take(end)], now) : null;
                return (found with { Hits = [.. hits.Take(start..end)] }, next);
            }
            // New articles have pushed the page further down.
            count = Math.Min(count * 2, SearchRequest.MaxHits);
        }
    }

    // An article of today counts half as much again as an old one with the same words, one of two weeks ago a quarter.
    private static RecencyRule RaiseRecent(DateTimeOffset now) =>
        new(
            now,
            (score, days) => score * (1 + MaxRecencyBonus / (float)(1 + days / HalfBonusDays)),
            $"_score * (1 + {MaxRecencyBonus} / (1 + days / {HalfBonusDays}))"
        );

    // Reorders the best hits by a second, finer query. Further hits keep their order, so that pages stay consistent.
    private static async Task<IEnumerable<IndexHit>> RescoreAsync(
        IIndexView index,
        IReadOnlyList<IndexHit> found,
        Query rescoreQuery
    )
    {
        var best = found.Take(RescoredCount).ToList();
        return best.Zip(await index.ScoreAsync(rescoreQuery, best), (hit, more) =>
                hit with
                {
                    Score = hit.Score + more,
                }
            )
            .OrderByDescending(hit => hit.Score)
            .ThenByDescending(hit => hit.Published)
            .ThenBy(hit => hit.Id, StringComparer.Ordinal)
            .Concat(found.Skip(RescoredCount));
    }

    // Null unless the corrected query has results.
    private static async Task<(string Text, ParsedQuery Query)?> FindCorrectionAsync(
        IIndexView index,
        SearchRequest request,
        ParsedQuery parsedQuery
    )
    {
        if (await SpellingSuggester.SuggestAsync(index, request.Query, parsedQuery) is not { } text)
            return null;
        var corrected = await ParseAsync(index, text);
        var (query, _) = await ChooseQueryAsync(index, corrected, request.Order);
        return await HasAnyAsync(index, ApplyFilters(query, request, corrected)) ? (text, corrected) : null;
    }

    /// <summary>
    /// Decides whether all words must match or some are enough, which makes the results partial. Stop words never
    /// count. All must match if any article has them all, but three or more words only if that fills a page: then the
    /// most significant words count most. The decision ignores section and dates, so that a filter never widens a
    /// search. Requiring half of the words was worse on judged collections: it cost a third of the precision on
    /// Cranfield.
    /// </summary>
    private static async Task<(Query Query, bool IsPartial)> ChooseQueryAsync(
        IIndexView index,
        ParsedQuery parsedQuery,
        SearchOrder order
    )
    {
        var allWordsQuery = parsedQuery.CreateQuery(all: true);
        if (parsedQuery.Words.Count < 2)
            return (allWordsQuery, false);
        // Sorted by time, articles with some of the words would hide those with all.
        var enough = order == SearchOrder.Relevance && parsedQuery.Words.Count > 2 ? SearchRequest.PageSize : 1;
        return await index.CountAsync(new(allWordsQuery), enough) >= enough
            ? (allWordsQuery, false)
            : (parsedQuery.CreateQuery(all: false), true);
    }

    // Articles have a term for each parent section, so "news" does not match "newsroom".
    private static ArticleQuery ApplyFilters(Query query, SearchRequest request, ParsedQuery parsedQuery) =>
        new(
            query,
            parsedQuery.HasWords,
            request.Section is { } section ? new Term(IndexFields.Section, IndexedArticle.Decoded(section)) : null,
            request.From,
            request.To
        );

    private static ArticleHit CreateHit(IndexedArticle article, ParsedQuery parsedQuery)
    {
        var textMatches = TextMatch.FindAll(article.Text, article.Language, parsedQuery);
        var standfirstMatches = article.Standfirst is { } standfirst
            ? TextMatch.FindAll(standfirst, article.Language, parsedQuery)
            : [];
        var headlineMatches = TextMatch.FindAll(article.Headline, article.Language, parsedQuery);
        var (postId, part) = article.FindPart(ExtractBuilder.FindDensestMatches(textMatches).First);
        // A post of a live blog is linked if it has words that the headline lacks.
        if (CountTerms(textMatches) <= CountTerms(headlineMatches))
            postId = null;
        return new ArticleHit
        {
            Id = article.Id,
            Path = postId is null ? article.Path : ArticleAddress.GetPostPath(article.Path, postId),
            Headline = article.Headline,
            HeadlineHtml = ExtractBuilder.Whole(article.Headline, headlineMatches),
            ExtractHtml =
                textMatches.Count == 0 && article.Standfirst is { Length: > 0 }
                    ? ExtractBuilder.HighlightBestPart(article.Standfirst, standfirstMatches)
                    : ExtractBuilder.HighlightBestPart(article.Text[part], TextMatch.Within(textMatches, part)),
            Section = article.Section,
            Language = article.Language,
            FirstPublished = article.FirstPublished,
            Updated = article.Updated,
            Source = article.Source,
            SponsoredBy = article.SponsoredBy,
            IsRetracted = article.IsRetracted,
        };

        static int CountTerms(IEnumerable<TextMatch> matches) => matches.DistinctBy(match => match.Term).Count();
    }
}
