using Broadsheet.Hosting.Backup;

namespace Broadsheet.Storage.Articles;

/// <summary>Reads a whole subset of the articles, page by page.</summary>
internal static class SubsetReader
{
    private const int PageSize = 500;

    public static IAsyncEnumerable<StoredArticle> ReadSubsetAsync(
        this IArticleStore store,
        ArticleSubset subset,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        BackupPaging.ReadPagesAsync<StoredArticle>(
            last =>
                store.ListAsync(
                    subset,
                    new(last?.StoredAt ?? DateTimeOffset.UnixEpoch, last?.Id ?? "", IsNewestFirst: false),
                    PageSize,
                    now,
                    cancellation
                ),
            cancellation
        );
}
