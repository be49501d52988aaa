using Broadsheet.Contracts;
using Broadsheet.Stores;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// The read model in a SQLite file, which only this process writes. Lists and summaries are cached until they change.
/// </summary>
internal sealed class SqliteReadModel : IReadModel, IDisposable
{
    private readonly SqliteReadModelFile file;
    private readonly SummaryCache summaries = new();
    private readonly ListCache listCache = new();
    private readonly ListVersions listVersions = new();

    public SqliteReadModel(string path, TimeProvider? time = null, ILogger<SqliteReadModel>? logger = null)
    {
        file = new SqliteReadModelFile(path, time ?? TimeProvider.System, logger);
        file.Emptied += () =>
        {
            listVersions.MarkAllChanged();
            Emptied?.Invoke();
        };
    }

    public event Action? Emptied;

    public async Task<IReadOnlyList<StoredVersion>> StoreAsync(
        IReadOnlyList<ArticlePublished> versions,
        CancellationToken cancellation,
        bool rewrite = false
    )
    {
        var changedLists = new HashSet<string>();
        try
        {
            // Not cancellable: the caller could not tell whether it was committed.
            var stored = await file.WriteAsync<IReadOnlyList<StoredVersion>>(
                connection =>
                {
                    var written = versions
                        .Select(version => SqliteArticleWriter.Store(connection, version, changedLists, rewrite))
                        .ToList();
                    foreach (var section in changedLists.Where(ListNames.IsSection))
                        SqliteArticleWriter.RefreshSection(connection, section);
                    return written;
                },
                CancellationToken.None
            );
            foreach (var version in stored)
                summaries.Add(version.Article);
            return stored;
        }
        finally
        {
            listVersions.MarkChanged(
                changedLists.Concat(
                    changedLists
                        .Where(ListNames.IsSection)
                        .Select(SectionAddresses.ParentOf)
                        .Distinct()
                        .Select(ListVersions.SubsectionsOf)
                )
            );
        }
    }

    public Task<Article?> FindAsync(string id, CancellationToken cancellation) =>
        Task.FromResult(file.Read(connection => SqliteArticleReader.Find(connection, id)));

    public async Task<(Article? Article, IReadOnlyList<Article> Others)> FindAsync(
        string id,
        IReadOnlyList<string> others,
        CancellationToken cancellation
    ) => (await FindAsync(id, cancellation), others.Count > 0 ? await FindAsync(others, cancellation) : []);

    public async Task<IReadOnlyList<Article>> FindAsync(IReadOnlyList<string> ids, CancellationToken cancellation) =>
        await ReadSummariesAsync(file.Read(connection => SqliteArticleReader.FindVersions(connection, ids)));

    public async Task<IReadOnlyList<Article>> ListArticlesAsync(
        string list,
        int skip,
        int take,
        bool bodies,
        CancellationToken cancellation
    )
    {
        if (bodies)
            return file.Read(connection => SqliteArticleReader.List(connection, list, skip, take));
        // Later pages are not cached, because they are seldom read.
        return await ReadSummariesAsync(skip == 0 ? GetOrRead(list, (list, take), ReadVersions) : ReadVersions());

        IReadOnlyList<(string Id, int Version)> ReadVersions() =>
            file.Read(connection => SqliteArticleReader.ListVersions(connection, list, skip, take));
    }

    public Task<IReadOnlyList<Article>> ListCorrectedAsync(
        string list,
        int skip,
        int take,
        CancellationToken cancellation
    ) => Task.FromResult(file.Read(connection => SqliteArticleReader.ListCorrected(connection, list, skip, take)));

    public async Task<IReadOnlyList<Article>> ListAdjacentAsync(
        string list,
        Article article,
        bool isNewer,
        int take,
        CancellationToken cancellation
    ) =>
        await ReadSummariesAsync(
            file.Read(connection => SqliteArticleReader.ListAdjacent(connection, list, article, isNewer, take))
        );

    public async Task<HomeContent> GetHomeContentAsync(
        string address,
        int take,
        Func<IReadOnlyList<Section>, IReadOnlyList<(string List, int Take)>> choose,
        CancellationToken cancellation
    )
    {
        var subsections = await ListSubsectionsAsync(address, take, cancellation);
        return new(
            subsections,
            await Task.WhenAll(
                choose(subsections)
                    .Select(query => ListArticlesAsync(query.List, 0, query.Take, bodies: false, cancellation))
            )
        );
    }

    public Task<int> CountArticlesAsync(string list, CancellationToken cancellation) =>
        Task.FromResult(
            GetOrRead<int>(list, (list, "count"), () =>
                    [file.Read(connection => SqliteArticleReader.Count(connection, list))]
                )
                .Single()
        );

    public Task<IReadOnlyList<(string List, int Count)>> CountListsAsync(
        string prefix,
        CancellationToken cancellation
    ) => Task.FromResult(file.Read(connection => SqliteArticleReader.CountLists(connection, prefix)));

    public Task<Section?> FindSectionAsync(string address, CancellationToken cancellation) =>
        Task.FromResult(file.Read(connection => SqliteArticleReader.FindSection(connection, address)));

    public Task<IReadOnlyList<Section>> ListSectionsAsync(CancellationToken cancellation) =>
        Task.FromResult(file.Read(SqliteArticleReader.ListSections));

    public Task<IReadOnlyList<Section>> ListSubsectionsAsync(
        string address,
        int take,
        CancellationToken cancellation
    ) =>
        Task.FromResult(
            GetOrRead(ListVersions.SubsectionsOf(address), (ListVersions.SubsectionsOf(address), take), () =>
                file.Read(connection => SqliteArticleReader.ListSubsections(connection, address, take))
            )
        );

    public Task<IReadOnlyList<Section>> ListNavigationAsync(string address, int take, CancellationToken cancellation) =>
        ListSubsectionsAsync(address, take, cancellation);

    public Task<IReadOnlyList<MonthSummary>> ListMonthsAsync(CancellationToken cancellation) =>
        Task.FromResult(
            DayCount.SumByMonth(file.Read(connection => SqliteArticleReader.CountByDay(connection, ListNames.All)))
        );

    public Task<IReadOnlyList<Article>> ListPublishedAsync(
        DateTimeOffset from,
        DateTimeOffset to,
        int skip,
        int take,
        CancellationToken cancellation
    ) => Task.FromResult(file.Read(connection => SqliteArticleReader.ListPublished(connection, from, to, skip, take)));

    public Task StorePostsAsync(IReadOnlyList<LivePost> posts, CancellationToken cancellation, bool rewrite = false) =>
        file.WriteAsync(
            connection =>
            {
                foreach (var post in posts)
                    SqliteLivePosts.Store(connection, post, rewrite);
                return posts.Count;
            },
            cancellation
        );

    public async Task DeletePostsAsync(string articleId, CancellationToken cancellation)
    {
        await file.WriteAsync(
            connection =>
            {
                connection.Execute("UPDATE articles SET lists_before = '[]' WHERE id = $id", ("$id", articleId));
                return SqliteLivePosts.DeleteAll(connection, articleId);
            },
            cancellation
        );
        file.EmptyLog();
    }

    public Task<LivePost?> FindPostAsync(string id, CancellationToken cancellation) =>
        Task.FromResult(file.Read(connection => SqliteLivePosts.Find(connection, id)));

    public Task<LivePostList> ListPostsAsync(
        string articleId,
        LivePost? first,
        int take,
        int keyEvents,
        CancellationToken cancellation
    ) => Task.FromResult(file.Read(connection => SqliteLivePosts.List(connection, articleId, first, take, keyEvents)));

    public Task<DateTimeOffset?> GetCheckpointAsync(CancellationToken cancellation) =>
        Task.FromResult(file.ReadCheckpoint());

    public Task SaveCheckpointAsync(DateTimeOffset asOf, CancellationToken cancellation) =>
        file.SaveCheckpointAsync(asOf, cancellation);

    public Task<string?> GetProgressAsync(CancellationToken cancellation) =>
        Task.FromResult(
            file.Read(connection =>
                    connection.Query(row => row.GetString(0), "SELECT text FROM progress WHERE text NOT NULL")
                )
                .SingleOrDefault()
        );

    public Task SaveProgressAsync(string? progress, CancellationToken cancellation) =>
        file.WriteAsync(
            connection => connection.Execute("INSERT OR REPLACE INTO progress VALUES (1, $text)", ("$text", progress)),
            cancellation
        );

    public void Dispose()
    {
        listCache.Dispose();
        summaries.Dispose();
        file.Dispose();
    }

    private ValueTask<IReadOnlyList<Article>> ReadSummariesAsync(IReadOnlyList<(string Id, int Version)> versions) =>
        summaries.GetOrReadAsync(versions, ids =>
            new(file.Read(connection => SqliteArticleReader.FindSummaries(connection, ids)))
        );

    // Returns cached rows if the list has not changed since.
    private IReadOnlyList<T> GetOrRead<T>(string list, object key, Func<IReadOnlyList<T>> read)
    {
        var version = listVersions.GetVersion(list);
        if (listCache.Get<T>(key, version) is { } cached)
            return cached;
        var rows = read();
        listCache.Set(key, version, rows);
        return rows;
    }
}
