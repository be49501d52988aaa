namespace Broadsheet.Storage.Articles;

/// <summary>
/// Adds the filter keys to articles that an earlier release wrote, the newest first. Lists are complete without them,
/// but slower. It runs at the start and then every hour, for the writes during a rolling upgrade.
/// </summary>
internal sealed partial class FilterKeyBackfill(IArticleStore store, ILogger<FilterKeyBackfill> logger)
{
    private const int PageSize = 500;
    private const int ArticlesPerMessage = 50_000;

    /// <summary>Adds all missing keys. Returns the number of articles.</summary>
    public async Task<int> RunAsync(CancellationToken cancellation)
    {
        var (position, count) = (new ListPosition(DateTimeOffset.MaxValue, "", IsNewestFirst: true), 0);
        while (
            await store.FilterIndex.ListAsync(FilterKey.Missing, position, PageSize, cancellation)
                is [.., var last] page
        )
        {
            await store.FilterIndex.AddKeysAsync(page, cancellation);
            (position, count) = (position with { StoredAt = last.StoredAt, Id = last.Id }, count + page.Count);
            if (count % ArticlesPerMessage == 0)
                Log.Progress(logger, count, last.StoredAt);
        }
        if (count > 0)
            Log.Done(logger, count);
        return count;
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "Indexing articles for the filters of lists: {Count} so far, back to {Time:yyyy-MM-dd}"
        )]
        public static partial void Progress(ILogger logger, int count, DateTimeOffset time);

        [LoggerMessage(Level = LogLevel.Information, Message = "Indexed {Count} articles for the filters of lists")]
        public static partial void Done(ILogger logger, int count);
    }
}
