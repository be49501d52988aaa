using Broadsheet.Search.Queries;

namespace Broadsheet.Search.Engines;

/// <summary>The order and number of hits, and the data that comes with them.</summary>
/// <param name="Count">The most hits.</param>
/// <param name="Order">Their order.</param>
/// <param name="Recency">Changes their scores.</param>
/// <param name="CountsAll">Whether all matches are counted, in total and per section.</param>
/// <param name="ReadsStories">Whether the hits have their story and picture flag.</param>
internal sealed record Ranking(
    int Count,
    SearchOrder Order = SearchOrder.Relevance,
    RecencyRule? Recency = null,
    bool CountsAll = false,
    bool ReadsStories = false
);
