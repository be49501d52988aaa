using Broadsheet.Hosting.Concurrency;
using Broadsheet.Search.Engines;

namespace Broadsheet.Search.Queries;

/// <summary>
/// Runs the queries for related articles, a few at a time. An empty page cache brings hundreds at once, and readers'
/// searches must not wait behind them. A query whose page has stopped waiting leaves the queue.
/// </summary>
internal sealed class RelatedQueue(ISearchEngine engine, TimeProvider time)
{
    private const int MaxRelated = 4;

    private readonly FairSemaphore places = new(engine.MaxOptionalQueries);

    /// <summary>Ids of an article's related articles, the most related first; null if it is not indexed.</summary>
    public async Task<IReadOnlyList<string>?> FindAsync(string id, CancellationToken cancellation)
    {
        using var place = await places.WaitUntilIdleAsync(cancellation);
        using var index = engine.OpenView(cancellation);
        return await index.FindRelatedAsync(id, MaxRelated, time.GetUtcNow());
    }
}
