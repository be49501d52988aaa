namespace Broadsheet.Search.Engines;

/// <summary>The first matches of a query. The counts are valid only with <see cref="Ranking.CountsAll"/>.</summary>
/// <param name="Hits">The matches in their order.</param>
/// <param name="Total">The number of all matches.</param>
/// <param name="Levels">The number of matches for each value of <see cref="Indexing.IndexFields.Levels"/>.</param>
internal sealed record RankedHits(IReadOnlyList<IndexHit> Hits, int Total, IReadOnlyDictionary<string, int> Levels);
