using Broadsheet.Search.Indexing;
using Broadsheet.Search.Queries;
using Lucene.Net.Index;
using Lucene.Net.Search;
using Lucene.Net.Util;

namespace Broadsheet.Search.Engines.Lucene;

/// <summary>One state of a Lucene index. Every method runs on the caller's thread.</summary>
internal sealed class LuceneView(SearcherManager searchers) : IIndexView
{
    // Cached per index segment.
    private static readonly CachingWrapperFilter HasTimeFilter = new(
        new QueryWrapperFilter(NumericRangeQuery.NewInt64Range(IndexFields.FirstPublished, null, null, true, true))
    );
    private static readonly SortField ById = new(IndexFields.Id, SortFieldType.STRING);

    private readonly IndexSearcher searcher = searchers.Acquire();

    /// <inheritdoc />
    public Task<T> ReadTermsAsync<T>(Func<ITermDictionary, T> read) =>
        Task.FromResult(read(new LuceneTerms(searcher.IndexReader)));

    /// <inheritdoc />
    public Task<int> CountAsync(ArticleQuery query, int enough = int.MaxValue)
    {
        var (weight, count) = (searcher.CreateNormalizedWeight(ApplyFilters(query)), 0);
        foreach (var segment in searcher.IndexReader.Leaves)
            if (count < enough && weight.GetScorer(segment, segment.AtomicReader.LiveDocs) is { } scorer)
                while (count < enough && scorer.NextDoc() != DocIdSetIterator.NO_MORE_DOCS)
                    count++;
        return Task.FromResult(count);
    }

    /// <inheritdoc />
    public Task<RankedHits> RankAsync(ArticleQuery query, Ranking ranking)
    {
        var top = TopFieldCollector.Create(
            GetSort(ranking.Order),
            Math.Clamp(searcher.IndexReader.MaxDoc, 1, ranking.Count),
            fillFields: true,
            trackDocScores: false,
            trackMaxScore: false,
            docsScoredInOrder: false
        );
        var sections = new SectionCountCollector();
        ICollector collector = ranking.Recency is { } recency ? new RecencyCollector(top, recency) : top;
        searcher.Search(ApplyFilters(query), ranking.CountsAll ? MultiCollector.Wrap(collector, sections) : collector);
        var hits = top.GetTopDocs()
            .ScoreDocs.Cast<FieldDoc>()
            .Select(hit => new IndexHit(
                (hit.Fields[^1] as BytesRef)?.Utf8ToString() ?? "",
                hit.Fields.Length > 2 ? ((J2N.Numerics.Number)hit.Fields[0]).ToSingle() : 0,
                ((J2N.Numerics.Number)hit.Fields[^2]).ToInt64(),
                hit.Doc
            ));
        return Task.FromResult(
            new RankedHits([.. ranking.ReadsStories ? hits.Select(AddStory) : hits], top.TotalHits, sections.Finish())
        );
    }

    /// <inheritdoc />
    public Task<float[]> ScoreAsync(Query query, IReadOnlyList<IndexHit> hits)
    {
        var scores = new float[hits.Count];
        var (weight, segments) = (searcher.CreateNormalizedWeight(query), searcher.IndexReader.Leaves);
        foreach (
            var segmentHits in hits.Index()
                .OrderBy(hit => hit.Item.Document)
                .GroupBy(hit => ReaderUtil.SubIndex(hit.Item.Document, segments))
        )
        {
            var segment = segments[segmentHits.Key];
            if (weight.GetScorer(segment, segment.AtomicReader.LiveDocs) is not { } scorer)
                continue;
            foreach (var (place, hit) in segmentHits)
            {
                var document = hit.Document - segment.DocBase;
                if (scorer.DocID < document)
                    scorer.Advance(document);
                if (scorer.DocID == document)
                    scores[place] = scorer.GetScore();
            }
        }
        return Task.FromResult(scores);
    }

    /// <inheritdoc />
    public Task<IReadOnlyList<IndexedArticle>> LoadAsync(IReadOnlyList<IndexHit> hits) =>
        Task.FromResult<IReadOnlyList<IndexedArticle>>([
            .. hits.Select(hit => IndexedArticle.Find(searcher, hit.Document)).OfType<IndexedArticle>(),
        ]);

    /// <inheritdoc />
    public Task<IReadOnlyList<SimilarWord>> FindSimilarWordsAsync(string term, int edits, int prefixLength, int count)
    {
        var reader = searcher.IndexReader;
        var fuzzy = new FuzzyQuery(new Term(IndexFields.Exact, term), edits, prefixLength, count, transpositions: true);
        return Task.FromResult<IReadOnlyList<SimilarWord>>([
            .. ((fuzzy.Rewrite(reader) as BooleanQuery)?.Clauses ?? [])
                .Select(clause => clause.Query)
                .OfType<TermQuery>()
                .Select(word => new SimilarWord(word.Term.Text, word.Boost, reader.DocFreq(word.Term))),
        ]);
    }

    /// <inheritdoc />
    public void Dispose() => searchers.Release(searcher);

    // Applies only the requested filters, each in its cheapest form. A time filter on all articles would dominate the
    // cost at a million articles.
    private static Query ApplyFilters(ArticleQuery filtered)
    {
        var query = filtered.Query;
        var (from, to) = (filtered.From?.ToUnixTimeMilliseconds(), filtered.To?.ToUnixTimeMilliseconds());
        if (from is not null || to is not null)
            query = new FilteredQuery(
                query,
                filtered.HasWords
                    ? FieldCacheRangeFilter.NewInt64Range(IndexFields.FirstPublished, from, to, true, true)
                    : new QueryWrapperFilter(
                        NumericRangeQuery.NewInt64Range(IndexFields.FirstPublished, from, to, true, true)
                    )
            );
        // Withdrawn articles have no words. A query without words excludes them by their missing time.
        else if (!filtered.HasWords)
            query = new FilteredQuery(query, HasTimeFilter);
        return filtered.Within is { } term
            ? new FilteredQuery(query, new QueryWrapperFilter(new TermQuery(term)))
            : query;
    }

    private static Sort GetSort(SearchOrder order)
    {
        var byTime = new SortField(IndexFields.FirstPublished, SortFieldType.INT64, order != SearchOrder.Oldest);
        return order == SearchOrder.Relevance ? new Sort(SortField.FIELD_SCORE, byTime, ById) : new Sort(byTime, ById);
    }

    // Read from columns: parsing the article's text would take longer than the search.
    private IndexHit AddStory(IndexHit hit)
    {
        var segments = searcher.IndexReader.Leaves;
        var segment = segments[ReaderUtil.SubIndex(hit.Document, segments)];
        var (reader, document) = (segment.AtomicReader, hit.Document - segment.DocBase);
        var story = new BytesRef();
        reader.GetSortedDocValues(IndexFields.Story)?.Get(document, story);
        return hit with
        {
            Story = story.Length > 0 ? story.Utf8ToString() : null,
            HasPicture = reader.GetNumericDocValues(IndexFields.HasPicture)?.Get(document) > 0,
        };
    }
}
