using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Concurrency;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Storage.Copies;
using Broadsheet.Storage.Media;
using Broadsheet.Stores;
using Broadsheet.Stores.Backup;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Stores articles in MongoDB: the current versions in <c>articles</c>, earlier ones in <c>versions</c>. No transaction
/// is needed: a version is copied to <c>versions</c> before it is replaced, and repeating that copy changes nothing.
/// </summary>
internal sealed class MongoArticleStore : IArticleStore
{
    private readonly IMongoDatabase database;
    private readonly IMongoCollection<StoredArticle> articles;
    private readonly IMongoCollection<EarlierVersion> versions;
    private readonly RequestBatcher<string, StoredArticle?> findBatcher;
    private readonly RequestBatcher<StoredArticle, bool> insertBatcher;
    private readonly RequestBatcher<(string Id, int Version)> markBatcher;

    public MongoArticleStore(IMongoDatabase database)
    {
        this.database = database;
        findBatcher = new(FindAsync);
        insertBatcher = new(InsertAsync);
        markBatcher = new(MarkAllAnnouncedAsync);
        MongoDatabase.MapClass<StoredArticle>(map =>
        {
            map.MapIdProperty(article => article.Id);
            map.MapProperty(article => article.Written).SetElementName(MongoWriteJournal.Field);
            map.MapProperty(article => article.Due).SetElementName("due").SetIgnoreIfNull(true);
            map.MapProperty(article => article.FilterKeys).SetElementName(MongoFilterIndex.Field);
        });
        articles = database
            .GetCollection<StoredArticle>("articles")
            .WithIndexes(
                new(
                    Builders<StoredArticle>
                        .IndexKeys.Ascending(article => article.StoredAt)
                        .Ascending(article => article.Id)
                ),
                new(
                    Builders<StoredArticle>.IndexKeys.Ascending(article => article.StoredAt),
                    new CreateIndexOptions<StoredArticle>
                    {
                        Name = "unannounced",
                        PartialFilterExpression = Builders<StoredArticle>.Filter.Eq(
                            article => article.Announced,
                            false
                        ),
                    }
                )
            );
        articles.WithIndexes(
            new(
                Builders<StoredArticle>.IndexKeys.Ascending(article => article.Bands),
                new CreateIndexOptions<StoredArticle>
                {
                    Name = "bands",
                    PartialFilterExpression = "{ 'bands.0': { $exists: true } }",
                }
            ),
            new(
                "{ 'others.article._id': 1 }",
                new CreateIndexOptions<StoredArticle> { Name = "copies", Sparse = true }
            ),
            new(
                Builders<StoredArticle>.IndexKeys.Ascending(article => article.Lead),
                new CreateIndexOptions<StoredArticle> { Name = "lead", Sparse = true }
            ),
            new(
                Builders<StoredArticle>.IndexKeys.Ascending(article => article.Article.Story),
                new CreateIndexOptions<StoredArticle> { Name = "story", Sparse = true }
            ),
            new(
                Builders<StoredArticle>.IndexKeys.Ascending(article => article.Article.Pin),
                new CreateIndexOptions<StoredArticle> { Name = "pinned", Sparse = true }
            ),
            new("{ due: 1 }", new CreateIndexOptions<StoredArticle> { Name = "due", Sparse = true })
        );
        articles.WithIndexes(MongoArticleSubsets.CreateIndexes());
        FilterIndex = new MongoFilterIndex(articles);
        CopyIndex = new MongoCopyIndex(database, articles);
        MediumUses = new MongoMediumUses(database);
        versions = database
            .GetCollection<EarlierVersion>("versions")
            .WithIndexes(
                new CreateIndexModel<EarlierVersion>(
                    Builders<EarlierVersion>
                        .IndexKeys.Ascending(version => version.Stored.Article.Id)
                        .Ascending(version => version.Stored.Article.Version)
                )
            );
    }

    public ICopyIndex CopyIndex { get; }

    public IFilterIndex FilterIndex { get; }

    public IMediumUses MediumUses { get; }

    private sealed record EarlierVersion(string Id, StoredArticle Stored);

    public Task<StoredArticle?> FindAsync(string id, CancellationToken cancellation) =>
        findBatcher.SubmitAsync(id, cancellation);

    private async Task<IReadOnlyList<StoredArticle?>> FindAsync(
        IReadOnlyList<string> ids,
        CancellationToken cancellation
    )
    {
        var found = (await articles.Find(WhereIn("_id", ids)).ToListAsync(cancellation)).ToDictionary(article =>
            article.Id
        );
        var missing = ids.Where(id => !found.ContainsKey(id)).Distinct().ToList();
        if (missing.Count > 0)
        {
            var copies = await articles
                .Find(
                    new BsonDocument(
                        "$or",
                        new BsonArray { WhereIn("lead", missing), WhereIn("others.article._id", missing) }
                    )
                )
                .ToListAsync(cancellation);
            foreach (var id in missing)
                if (copies.Find(article => article.Has(id)) is { } article)
                    found[id] = article;
        }
        return [.. ids.Select(found.GetValueOrDefault)];
    }

    // Frequent queries use BSON documents. The driver takes longer to translate an expression than the server to
    // answer.
    internal static BsonDocument WhereIn<T>(string element, IEnumerable<T> values) =>
        new(element, new BsonDocument("$in", new BsonArray(values)));

    public async Task<bool> SaveAsync(StoredArticle next, StoredArticle? replaced, CancellationToken cancellation)
    {
        if (replaced is null)
            return await insertBatcher.SubmitAsync(next, cancellation);
        if (replaced.Article.Version != next.Article.Version)
        {
            var earlier = new EarlierVersion($"{replaced.Id}/{replaced.Article.Version}", replaced.ToEarlierVersion());
            await versions.ReplaceOneAsync(
                new BsonDocument("_id", earlier.Id),
                earlier,
                new ReplaceOptions { IsUpsert = true },
                cancellation
            );
        }
        var result = await articles.ReplaceOneAsync(
            new BsonDocument { ["_id"] = next.Id, ["revision"] = replaced.Revision },
            next,
            cancellationToken: cancellation
        );
        return result.MatchedCount == 1;
    }

    private async Task<IReadOnlyList<bool>> InsertAsync(
        IReadOnlyList<StoredArticle> newArticles,
        CancellationToken cancellation
    )
    {
        var existing = await articles.InsertNewAsync(newArticles, cancellation);
        return [.. newArticles.Select((_, index) => !existing.Contains(index))];
    }

    public async Task<IReadOnlyList<StoredArticle>> FindAllAsync(
        IReadOnlyList<string> ids,
        CancellationToken cancellation
    ) => await articles.Find(Builders<StoredArticle>.Filter.In(article => article.Id, ids)).ToListAsync(cancellation);

    public async Task<IReadOnlyList<StoredArticle>> FindDueAsync(
        DateTimeOffset until,
        int limit,
        CancellationToken cancellation
    ) =>
        await articles
            .Find(new BsonDocument("due", new BsonDocument("$lte", until.ToUnixTimeMilliseconds())))
            .Sort(new BsonDocument("due", 1))
            .Limit(limit)
            .ToListAsync(cancellation);

    public async Task<IReadOnlyList<StoredArticle>> FindPinnedAsync(CancellationToken cancellation) =>
        await articles.Find(new BsonDocument("article.pin", new BsonDocument("$gt", 0))).ToListAsync(cancellation);

    public async Task<IReadOnlyList<StoredArticle>> FindByMediumAsync(
        string mediumId,
        CancellationToken cancellation,
        int limit = int.MaxValue
    ) => await articles.Find(MongoMediumUses.WhereArticleHas(mediumId)).Limit(limit).ToListAsync(cancellation);

    public async Task<IReadOnlyList<StoredArticle>> FindByStoryAsync(
        string story,
        int limit,
        CancellationToken cancellation
    ) => await articles.Find(article => article.Article.Story == story).Limit(limit).ToListAsync(cancellation);

    public async Task DeleteHistoryAsync(string id, bool keepsClaims, CancellationToken cancellation)
    {
        await versions.DeleteManyAsync(version => version.Stored.Article.Id == id, cancellation);
        if (!keepsClaims)
            await database
                .GetCollection<BsonDocument>("claims")
                .DeleteManyAsync(new BsonDocument("holder", id), cancellation);
    }

    public Task MarkAnnouncedAsync(string id, int version, CancellationToken cancellation) =>
        markBatcher.SubmitAsync((id, version), cancellation);

    // The revision increases too, so that concurrent updates based on the unannounced version fail and are repeated.
    private async Task MarkAllAnnouncedAsync(
        IReadOnlyList<(string Id, int Version)> announced,
        CancellationToken cancellation
    )
    {
        foreach (var ids in announced.GroupBy(version => version.Version, version => version.Id))
            await articles.UpdateManyAsync(
                WhereIn("_id", ids).Add("article.version", ids.Key).Add("announced", false),
                new BsonDocument
                {
                    ["$set"] = new BsonDocument("announced", true),
                    ["$inc"] = new BsonDocument("revision", 1),
                }.Add(MongoWriteJournal.Stamp),
                cancellationToken: cancellation
            );
    }

    public async Task<IReadOnlyList<StoredArticle>> FindUnannouncedAsync(
        DateTimeOffset storedBefore,
        DateTimeOffset now,
        int limit,
        CancellationToken cancellation
    ) =>
        // The driver translates "not announced" to "not true", which the partial index does not support. That would
        // scan all articles.
        await articles
            .Find(
                Builders<StoredArticle>.Filter.Eq(article => article.Announced, false)
                    & Builders<StoredArticle>.Filter.Where(article =>
                        article.Article.Embargo <= now
                        || (
                            article.StoredAt < storedBefore
                            && (article.Article.Embargo == null || article.Article.Status == ArticleStatus.Withdrawn)
                        )
                    )
            )
            .SortBy(article => article.StoredAt)
            .Limit(limit)
            .ToListAsync(cancellation);

    public async Task<ArticleCounts> CountArticlesAsync(DateTimeOffset now, CancellationToken cancellation)
    {
        // Written like this for the partial index, see above.
        var unannounced = Builders<StoredArticle>.Filter.Eq(article => article.Announced, false);
        var held = Builders<StoredArticle>.Filter.Where(article =>
            article.Article.Embargo > now && article.Article.Status == ArticleStatus.Published
        );
        var waiting = unannounced & !held;
        return new ArticleCounts(
            await articles.EstimatedDocumentCountAsync(cancellationToken: cancellation),
            await articles.CountDocumentsAsync(unannounced & held, cancellationToken: cancellation),
            new Backlog(
                await articles.CountDocumentsAsync(waiting, cancellationToken: cancellation),
                await articles
                    .Find(waiting)
                    .SortBy(article => article.StoredAt)
                    .Project(article => (DateTimeOffset?)article.StoredAt)
                    .FirstOrDefaultAsync(cancellation)
            )
        );
    }

    public async Task<IReadOnlyList<StoredArticle>> FindStoredAfterAsync(
        DateTimeOffset storedAt,
        string id,
        int limit,
        CancellationToken cancellation
    ) =>
        await articles
            .Find(article =>
                article.StoredAt > storedAt || (article.StoredAt == storedAt && article.Id.CompareTo(id) > 0)
            )
            .SortBy(article => article.StoredAt)
            .ThenBy(article => article.Id)
            .Limit(limit)
            .ToListAsync(cancellation);

    public async Task<IReadOnlyList<StoredArticle>> ListAsync(
        ArticleSubset subset,
        ListPosition after,
        int limit,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        await articles
            .Find(MongoArticleSubsets.CreateFilter(subset, after, now))
            .Sort(MongoArticleSubsets.CreateSort(after.IsNewestFirst))
            .Limit(limit)
            .ToListAsync(cancellation);

    public async Task<IReadOnlyList<StoredArticle>> ListDeskStoriesAsync(
        DateTimeOffset since,
        DateTimeOffset before,
        ListPosition after,
        int limit,
        CancellationToken cancellation
    )
    {
        var filter = MongoArticleSubsets.CreateFilter(ArticleSubset.All, after, default);
        try
        {
            return await ReadAsync(articles.Find(filter, MongoArticleSubsets.SelectDeskStories(since, before)));
        }
        catch (MongoCommandException exception) when (exception.CodeName == "BadValue")
        {
            // The index is still being built.
            return await ReadAsync(
                articles.Find(filter.Add("$and", MongoArticleSubsets.ListDeskConditions(since, before)))
            );
        }

        Task<List<StoredArticle>> ReadAsync(IFindFluent<StoredArticle, StoredArticle> found) =>
            found.Sort(MongoArticleSubsets.CreateSort(after.IsNewestFirst)).Limit(limit).ToListAsync(cancellation);
    }

    public async Task<IReadOnlyList<StoredArticle>> FindVersionsAsync(
        string id,
        int after,
        int limit,
        CancellationToken cancellation
    )
    {
        if (await FindAsync(id, cancellation) is not { } current || current.Article.Version <= after)
            return [];
        var earlier = await FindEarlier(current, after, limit).ToListAsync(cancellation);
        return [.. earlier.Select(version => version.Stored).Append(current).Take(limit)];
    }

    public Task<List<ListedVersion>> ListEarlierVersionsAsync(
        StoredArticle current,
        int after,
        int limit,
        CancellationToken cancellation
    ) =>
        FindEarlier(current, after, limit)
            .Project(version => new ListedVersion(
                version.Stored.Article.Version,
                version.Stored.StoredAt,
                version.Stored.ChangedBy,
                version.Stored.ChangeNote,
                version.Stored.Article.Status,
                version.Stored.Article.Headline
            ))
            .ToListAsync(cancellation);

    // While a version is being replaced, it is in both collections. It counts once.
    private IFindFluent<EarlierVersion, EarlierVersion> FindEarlier(StoredArticle current, int after, int limit) =>
        versions
            .Find(version =>
                version.Stored.Article.Id == current.Id
                && version.Stored.Article.Version > after
                && version.Stored.Article.Version < current.Article.Version
            )
            .SortBy(version => version.Stored.Article.Version)
            .Limit(limit);

    public async Task<bool> IsEmptyAsync(CancellationToken cancellation) =>
        !await articles.Find(_ => true).Limit(1).AnyAsync(cancellation);

    public async Task<string?> GetUnavailableReasonAsync(CancellationToken cancellation)
    {
        await database.RunCommandAsync<BsonDocument>(new BsonDocument("ping", 1), cancellationToken: cancellation);
        return null;
    }
}
