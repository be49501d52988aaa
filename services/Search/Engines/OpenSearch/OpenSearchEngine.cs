using Broadsheet.Contracts;
using Broadsheet.Hosting.Concurrency;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>The engine for large sites: all processes share an index in OpenSearch.</summary>
internal sealed class OpenSearchEngine(
    OpenSearchClient client,
    OpenSearchIndexes indexes,
    OpenSearchWriter writer,
    TimeProvider time
) : ISearchEngine
{
    // Each refresh writes a segment, so they are as rare as those of IndexRefresher.
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMilliseconds(200);

    private readonly RequestBatcher<bool> refreshes = CreateRefresher(indexes, time);
    private volatile OpenSearchTerms? lastTerms;

    /// <summary>No limit, because a query takes no thread while it waits for the cluster.</summary>
    public int MaxOptionalQueries => int.MaxValue;

    /// <inheritdoc />
    public async Task<IReadOnlyList<WriteResult>> WriteAsync(
        IReadOnlyList<Article> articles,
        bool rewrite,
        CancellationToken cancellation
    )
    {
        IReadOnlyList<WriteResult> results = [];
        foreach (var alias in await ListTargetsAsync(cancellation))
            results = await writer.WriteAsync(alias, articles, rewrite, cancellation);
        return results;
    }

    /// <inheritdoc />
    public async Task WritePostsAsync(IReadOnlyList<LivePost> posts, CancellationToken cancellation)
    {
        foreach (var alias in await ListTargetsAsync(cancellation))
            await writer.WritePostsAsync(alias, posts, cancellation);
    }

    /// <inheritdoc />
    public Task WaitUntilVisibleAsync(CancellationToken cancellation) => refreshes.SubmitAsync(true, cancellation);

    /// <inheritdoc />
    public IIndexView OpenView(CancellationToken cancellation) =>
        new OpenSearchView(client, lastTerms = new(client, indexes.Shards, lastTerms?.Languages ?? []), cancellation);

    // A rebuild that begins after this question reads the change from Storage. One that ends between the two writes
    // gets it twice; in the other order it would not get it at all.
    private async Task<string[]> ListTargetsAsync(CancellationToken cancellation) =>
        (await indexes.ReadAsync(cancellation)).Next is null
            ? [client.Address.Alias]
            : [client.Address.NextAlias, client.Address.Alias];

    private static RequestBatcher<bool> CreateRefresher(OpenSearchIndexes indexes, TimeProvider time)
    {
        var pause = Task.CompletedTask;
        return new(
            async (_, cancellation) =>
            {
                await pause;
                await indexes.RefreshAsync(cancellation);
                pause = Task.Delay(RefreshInterval, time, CancellationToken.None);
            },
            maxBatchSize: int.MaxValue
        );
    }
}
