using Broadsheet.Contracts;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// The read model in MongoDB. An article with all its lists is one document, replaced atomically if it is older, so no
/// transaction is needed. A section's document is derived from its newest article. Each write waits for
/// the journal itself, because shards share none.
/// </summary>
internal sealed class MongoReadModel : IReadModel, IDisposable
{
    // Each list is a stage, and a pipeline may have 1,000.
    private const int ListsPerQuery = 200;

    // Limits the age of cached lists if a process of an earlier release, which does not mark its changes, writes to the
    // same database.
    private static readonly TimeSpan MaxListAge = TimeSpan.FromMinutes(1);

    private readonly MongoArticleReader articles;
    private readonly MongoArticleWriter writer;
    private readonly MongoSections sections;
    private readonly IMongoCollection<CheckpointRow> checkpoints;
    private readonly MongoListVersions listVersions;
    private readonly MongoDayCounts dayCounts;
    private readonly MongoDayCounts correctionCounts;
    private readonly MongoLivePosts livePosts;
    private readonly ListCache listCache = new(MaxListAge);

    public MongoReadModel(IMongoDatabase database, TimeProvider? time = null)
    {
        var rows = database.GetCollection<ArticleRow>("articles" + IReadModel.Shape);
        var states = database.GetCollection<BsonDocument>("states" + IReadModel.Shape);
        (listVersions, dayCounts) = (new(states), new(states, rows, time ?? TimeProvider.System));
        correctionCounts = new(states, rows, time ?? TimeProvider.System, "notedAt", "noted-days:");
        (articles, writer) = (new(rows, dayCounts), new(rows));
        sections = new(database.GetCollection<SectionRow>("sections" + IReadModel.Shape), articles);
        checkpoints = database.GetCollection<CheckpointRow>("checkpoint" + IReadModel.Shape);
        livePosts = new(database);
    }

    // Never raised: MongoDB maintains its own files. Dropped data is detected by the missing checkpoint.
    event Action? IReadModel.Emptied
    {
        add { }
        remove { }
    }

    public async Task<IReadOnlyList<StoredVersion>> StoreAsync(
        IReadOnlyList<ArticlePublished> published,
        CancellationToken cancellation,
        bool rewrite = false
    )
    {
        var stored = new List<StoredVersion>(published.Count);
        var (changedLists, movedLists, newestArticles) = (
            new HashSet<string>(),
            new HashSet<string>(),
            new Dictionary<string, Article>()
        );
        var places = new List<(IReadOnlyList<string>, DateTimeOffset)>();
        var notes = new List<(IReadOnlyList<string>, DateTimeOffset)>();
        foreach (var (current, change, before) in await writer.StoreAsync(published, rewrite, cancellation))
        {
            stored.Add(current);
            articles.AddSummary(current.Article);
            var lists = ListNames.ForArticle(current.Article);
            places.Add((lists, current.Article.FirstPublished));
            // The process that wrote the row before may have crashed before it marked the place that the article left.
            if (before is not null)
                places.AddRange(
                    (before.Lists, before.FirstPublished),
                    (before.ListsBefore, before.FirstPublishedBefore ?? before.FirstPublished)
                );
            if (current.Article.Notes.Count > 0)
                notes.Add((lists, current.Article.Notes.Max(note => note.Time)));
            if (before?.NotedAt is { } notedBefore)
                notes.Add((before.Lists, notedBefore));
            changedLists.UnionWith(lists.Concat(current.ListsBefore));
            if (change == SectionChange.Moved)
                movedLists.UnionWith(lists.Concat(current.ListsBefore));
            else if (change == SectionChange.Describes)
                foreach (var section in lists.Where(ListNames.IsSection))
                    if (
                        !newestArticles.TryGetValue(section, out var other)
                        || other.FirstPublished <= current.Article.FirstPublished
                    )
                        newestArticles[section] = current.Article;
        }
        var overtaken = sections.UpdateFromNewestAsync(
            [.. newestArticles.Where(section => !movedLists.Contains(section.Key))],
            cancellation
        );
        // Not cancellable: a sync does not repeat a version that is stored.
        await Task.WhenAll(
            overtaken,
            dayCounts.MarkChangedAsync(places, CancellationToken.None),
            correctionCounts.MarkChangedAsync(notes, CancellationToken.None)
        );
        movedLists.UnionWith(await overtaken);
        await Task.WhenAll(
            movedLists.Where(ListNames.IsSection).Select(section => sections.RefreshAsync(section, cancellation))
        );
        var homeLists = changedLists.Where(ListNames.IsOnHome).ToList();
        if (homeLists.Count > 0)
            // Not cancellable: the caller could not tell whether it was written.
            await listVersions.MarkChangedAsync(
                homeLists.Concat(
                    homeLists
                        .Where(ListNames.IsSection)
                        .Select(SectionAddresses.ParentOf)
                        .Distinct()
                        .Select(ListVersions.SubsectionsOf)
                ),
                CancellationToken.None
            );
        return stored;
    }

    public async Task<Article?> FindAsync(string id, CancellationToken cancellation) =>
        (await articles.FindAsync(id, [], cancellation)).Article;

    public Task<(Article? Article, IReadOnlyList<Article> Others)> FindAsync(
        string id,
        IReadOnlyList<string> others,
        CancellationToken cancellation
    ) => articles.FindAsync(id, others, cancellation);

    public Task<IReadOnlyList<Article>> FindAsync(IReadOnlyList<string> ids, CancellationToken cancellation) =>
        articles.FindAsync(ids, cancellation);

    public Task<IReadOnlyList<Article>> ListArticlesAsync(
        string list,
        int skip,
        int take,
        bool bodies,
        CancellationToken cancellation
    ) => articles.ListAsync(list, skip, take, bodies, cancellation);

    public async Task<IReadOnlyList<Article>> ListCorrectedAsync(
        string list,
        int skip,
        int take,
        CancellationToken cancellation
    )
    {
        if (skip <= DayCount.MaxWalk)
            return await articles.ListCorrectedAsync(list, DayCount.MaxTime, skip, take, cancellation);

        // Release 0.4 does not mark these days, and neither does a process that crashes after its write.
        var length = await CountArticlesAsync(list, cancellation);
        var days = await correctionCounts.ReadCheckedAsync(list, length, cancellation);
        if (DayCount.Locate(days, skip) is not var (until, rest))
            return [];
        return await articles.ListCorrectedAsync(list, until, rest, take, cancellation);
    }

    public Task<IReadOnlyList<Article>> ListAdjacentAsync(
        string list,
        Article article,
        bool isNewer,
        int take,
        CancellationToken cancellation
    ) => articles.ListAdjacentAsync(list, article, isNewer, take, cancellation);

    public async Task<int> CountArticlesAsync(string list, CancellationToken cancellation) =>
        (await dayCounts.ReadAsync(list, cancellation)).Sum(day => day.Count);

    public async Task<IReadOnlyList<int>> CountArticlesAsync(
        IReadOnlyList<string> lists,
        CancellationToken cancellation
    )
    {
        var counts = new List<int>();
        foreach (var batch in lists.Chunk(ListsPerQuery))
            counts.AddRange(await dayCounts.SumAsync(batch, cancellation));
        return counts;
    }

    public async Task<IReadOnlyList<Article?>> FindNewestAsync(
        IReadOnlyList<string> lists,
        CancellationToken cancellation
    )
    {
        var newest = new List<Article?>();
        foreach (var batch in lists.Chunk(ListsPerQuery))
        {
            var firsts = await articles.ReadVersionsAsync([.. batch.Select(list => (list, 1))], cancellation);
            var found = await articles.ReadSummariesAsync(
                [.. firsts.SelectMany(rows => rows).Distinct()],
                cancellation
            );
            newest.AddRange(firsts.Select(rows => found.FirstOrDefault(one => rows.Any(row => row.Id == one.Id))));
        }
        return newest;
    }

    public Task<IReadOnlyList<(string List, int Count)>> CountListsAsync(
        string prefix,
        CancellationToken cancellation
    ) => dayCounts.CountListsAsync(prefix, cancellation);

    public async Task<IReadOnlyList<MonthSummary>> ListMonthsAsync(CancellationToken cancellation) =>
        DayCount.SumByMonth(await dayCounts.ReadAsync(ListNames.All, cancellation));

    public Task<IReadOnlyList<Article>> ListPublishedAsync(
        DateTimeOffset from,
        DateTimeOffset to,
        int skip,
        int take,
        CancellationToken cancellation
    ) => articles.ListPublishedAsync(from, to, skip, take, cancellation);

    public Task<Section?> FindSectionAsync(string address, CancellationToken cancellation) =>
        sections.FindAsync(address, cancellation);

    public Task<IReadOnlyList<Section>> ListSectionsAsync(CancellationToken cancellation) =>
        sections.ListAsync(cancellation);

    public Task<IReadOnlyList<Section>> ListSubsectionsAsync(
        string address,
        int take,
        CancellationToken cancellation
    ) => sections.ListBelowAsync(address, take, cancellation);

    public Task<IReadOnlyList<Section>> ListNavigationAsync(string address, int take, CancellationToken cancellation) =>
        sections.ListNavigationAsync(address, take, cancellation);

    public async Task<HomeContent> GetHomeContentAsync(
        string address,
        int take,
        Func<IReadOnlyList<Section>, IReadOnlyList<(string List, int Take)>> choose,
        CancellationToken cancellation
    )
    {
        // Before any other read, so that a change meanwhile invalidates the cached rows.
        var versionOf = await listVersions.ReadVersionsAsync(cancellation);
        var (list, key) = (ListVersions.SubsectionsOf(address), (ListVersions.SubsectionsOf(address), take));
        if (
            versionOf(list) is not { } currentVersion
            || listCache.Get<Section>(key, currentVersion) is not { } subsections
        )
        {
            subsections = await sections.ListBelowAsync(address, take, cancellation);
            if (versionOf(list) is { } listVersion)
                listCache.Set(key, listVersion, subsections);
        }
        var queries = choose(subsections);
        var results = queries
            .Select(query =>
                versionOf(query.List) is { } listVersion
                    ? listCache.Get<(string Id, int Version)>(query, listVersion)
                    : null
            )
            .ToList();
        var missing = queries.Where((_, index) => results[index] is null).Distinct().ToList();
        if (missing.Count > 0)
        {
            var read = missing
                .Zip(await articles.ReadVersionsAsync(missing, cancellation))
                .ToDictionary(pair => pair.First, pair => pair.Second);
            foreach (var (query, versions) in read)
                if (versionOf(query.List) is { } listVersion)
                    listCache.Set(query, listVersion, versions);
            results = [.. queries.Select((query, index) => results[index] ?? read[query])];
        }
        var summariesById = (
            await articles.ReadSummariesAsync(
                [.. results.SelectMany(versions => versions!).DistinctBy(version => version.Id)],
                cancellation
            )
        ).ToDictionary(article => article.Id);
        return new(
            subsections,
            [
                .. results.Select(versions =>
                    versions!.Select(version => summariesById.GetValueOrDefault(version.Id)).OfType<Article>().ToList()
                ),
            ]
        );
    }

    public async Task StorePostsAsync(
        IReadOnlyList<LivePost> posts,
        CancellationToken cancellation,
        bool rewrite = false
    )
    {
        foreach (var post in posts)
            await livePosts.StoreAsync(post, rewrite, cancellation);
    }

    public Task DeletePostsAsync(string articleId, CancellationToken cancellation) =>
        Task.WhenAll(
            livePosts.DeleteAllAsync(articleId, cancellation),
            writer.ClearListsBeforeAsync(articleId, cancellation)
        );

    public Task<LivePost?> FindPostAsync(string id, CancellationToken cancellation) =>
        livePosts.FindAsync(id, cancellation);

    public Task<LivePostList> ListPostsAsync(
        string articleId,
        LivePost? first,
        int take,
        int keyEvents,
        CancellationToken cancellation
    ) => livePosts.ListAsync(articleId, first, take, keyEvents, cancellation);

    public async Task<DateTimeOffset?> GetCheckpointAsync(CancellationToken cancellation)
    {
        await listVersions.EnsureDocumentAsync(cancellation);
        await livePosts.CreateIndexesAsync(cancellation);
        await articles.CreateIndexesAsync(cancellation);
        await sections.CreateIndexesAsync(cancellation);
        return (await checkpoints.Find(row => row.Id == CheckpointRow.Only).SingleOrDefaultAsync(cancellation))?.AsOf;
    }

    public Task SaveCheckpointAsync(DateTimeOffset asOf, CancellationToken cancellation) =>
        checkpoints.ReplaceOneAsync(
            row => row.Id == CheckpointRow.Only,
            new CheckpointRow { AsOf = asOf },
            new ReplaceOptions { IsUpsert = true },
            cancellation
        );

    public async Task<string?> GetProgressAsync(CancellationToken cancellation) =>
        await Progress.Find(ProgressId).SingleOrDefaultAsync(cancellation) is { } row && row["text"] is BsonString text
            ? text.Value
            : null;

    public Task SaveProgressAsync(string? progress, CancellationToken cancellation) =>
        Progress.ReplaceOneAsync(
            ProgressId,
            ProgressId.Add("text", progress is null ? BsonNull.Value : progress),
            new ReplaceOptions { IsUpsert = true },
            cancellation
        );

    private static BsonDocument ProgressId => new("_id", "progress");

    private IMongoCollection<BsonDocument> Progress =>
        checkpoints.Database.GetCollection<BsonDocument>(checkpoints.CollectionNamespace.CollectionName);

    public void Dispose()
    {
        listCache.Dispose();
        sections.Dispose();
        articles.Dispose();
    }
}
