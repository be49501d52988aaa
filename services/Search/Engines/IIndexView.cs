using Broadsheet.Search.Indexing;
using Lucene.Net.Search;

namespace Broadsheet.Search.Engines;

/// <summary>
/// The index as one request sees it. Queries are trees of Lucene's term, phrase, Boolean, disjunction, constant-score
/// and match-all queries, which every engine can run or translate.
/// </summary>
internal interface IIndexView : IDisposable
{
    /// <summary>
    /// Runs a function that looks up terms. It must have no side effects: a remote engine runs it on guesses first, to
    /// learn the terms and fetch them together.
    /// </summary>
    Task<T> ReadTermsAsync<T>(Func<ITermDictionary, T> read);

    /// <summary>Counts matching articles. It may stop at <paramref name="enough"/>.</summary>
    Task<int> CountAsync(ArticleQuery query, int enough = int.MaxValue);

    /// <summary>Finds the first matching articles. Ties go to the newer one, then to the lower id.</summary>
    Task<RankedHits> RankAsync(ArticleQuery query, Ranking ranking);

    /// <summary>Returns the score of each hit for another query; 0 if it does not match.</summary>
    Task<float[]> ScoreAsync(Query query, IReadOnlyList<IndexHit> hits);

    /// <summary>Reads the articles of hits in their order, without withdrawn ones.</summary>
    Task<IReadOnlyList<IndexedArticle>> LoadAsync(IReadOnlyList<IndexHit> hits);

    /// <summary>
    /// Finds exact words within a number of edits; a swap of neighbours counts as one. They begin with the same
    /// <paramref name="prefixLength"/> characters.
    /// </summary>
    Task<IReadOnlyList<SimilarWord>> FindSimilarWordsAsync(string term, int edits, int prefixLength, int count);
}
