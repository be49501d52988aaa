using Broadsheet.Contracts;
using Broadsheet.Stores;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Storage.Media;

/// <summary>The uses of media in MongoDB, from indexes on the collections of articles, versions and posts.</summary>
internal sealed class MongoMediumUses(IMongoDatabase database) : IMediumUses
{
    private const string Published = nameof(ArticleStatus.Published);
    private const string Withdrawn = nameof(ArticleStatus.Withdrawn);

    private static readonly string[] MediaFields =
    [
        "pictures.mediaId",
        "videos.still.mediaId",
        "videos.mediaId",
        "audio.mediaId",
        "sharePicture.mediaId",
        "documents.mediaId",
        "restricted.mediaIds",
    ];

    private readonly UseIndex articles = new(
        database,
        "articles",
        [.. MediaFields.Select(field => "article." + field)],
        PendingFields
    );
    private readonly UseIndex versions = new(
        database,
        "versions",
        [.. MediaFields.Select(field => "stored.article." + field)]
    );
    private readonly UseIndex posts = new(database, "livePosts", ["post.pictures.mediaId", "documents.mediaId"]);

    // A kill also looks into schedules and copies. One field of its query without an index would scan all articles.
    private static readonly string[] PendingFields =
    [
        "plans.to.pictures.mediaId",
        "plans.to.videos.still.mediaId",
        "plans.to.sharePicture.mediaId",
        "plans.to.restricted.mediaIds",
        "others.article.restricted.mediaIds",
        "others.article.pictures.mediaId",
        "others.article.videos.still.mediaId",
    ];

    /// <summary>Selects the articles that have a medium now, in a schedule or in a copy.</summary>
    public static BsonDocument WhereArticleHas(string mediumId) =>
        new(
            "$or",
            new BsonArray(
                MediaFields
                    .Select(field => "article." + field)
                    .Concat(PendingFields)
                    .Select(field => new BsonDocument(field, mediumId))
            )
        );

    public async Task<bool> IsUsedAsync(string mediumId, CancellationToken cancellation)
    {
        foreach (var users in new[] { articles, versions, posts })
            if (await users.Documents.Find(users.WhereUsed(mediumId)).Limit(1).AnyAsync(cancellation))
                return true;
        return false;
    }

    public async Task<bool> IsWithdrawnAsync(string mediumId, CancellationToken cancellation)
    {
        // Nearly all requests end with this query.
        if (await HasArticleAsync(articles.WhereUsed(mediumId), Published))
            return false;
        var showing = posts.WhereUsed(mediumId).Add("post.status", Published);
        if (await HasArticleAmongAsync(posts, "post.articleId", showing, Published))
            return false;
        return await HasArticleAsync(articles.WhereUsed(mediumId), Withdrawn)
            || await HasArticleAmongAsync(posts, "post.articleId", posts.WhereUsed(mediumId), Withdrawn)
            || await HasArticleAmongAsync(versions, "stored.article._id", versions.WhereUsed(mediumId), Withdrawn);

        Task<bool> HasArticleAsync(BsonDocument filter, string status) =>
            articles
                .Documents.Find(filter.Add("article.status", status))
                .Project(new BsonDocument("_id", 1))
                .Limit(1)
                .AnyAsync(cancellation);

        async Task<bool> HasArticleAmongAsync(UseIndex users, string field, BsonDocument filter, string status) =>
            await users.ListValuesAsync(field, filter, cancellation) is { Count: > 0 } ids
            && await HasArticleAsync(new("_id", new BsonDocument("$in", new BsonArray(ids))), status);
    }

    public async Task<IReadOnlyList<string>> ListDroppedAsync(Article article, CancellationToken cancellation)
    {
        var own = ArticlePictures.ListMediaIds(article);
        var earlier = new BsonDocument("stored.article._id", article.Id);
        if (article.Status == ArticleStatus.Withdrawn)
            return
            [
                .. own.Union(await versions.ListMediaAsync(earlier, cancellation))
                    .Union(await posts.ListMediaAsync(new("post.articleId", article.Id), cancellation)),
            ];
        // An ordinary edit must not read the whole history.
        var announced = await versions
            .Documents.Find(new BsonDocument(earlier.Elements).Add("stored.announced", true))
            .Sort(new BsonDocument("stored.article.version", -1))
            .Project(new BsonDocument("stored.article.version", 1))
            .FirstOrDefaultAsync(cancellation);
        if (announced is not null)
            earlier.Add("stored.article.version", new BsonDocument("$gte", announced["stored"]["article"]["version"]));
        return [.. (await versions.ListMediaAsync(earlier, cancellation)).Except(own)];
    }

    // A collection whose documents name media in some fields.
    private sealed class UseIndex
    {
        private readonly string[] fields;

        public UseIndex(IMongoDatabase database, string name, string[] fields, params string[] alsoIndexed)
        {
            this.fields = fields;
            Documents = database
                .GetCollection<BsonDocument>(name)
                .WithIndexes([
                    .. fields
                        .Concat(alsoIndexed)
                        .Select(field => new CreateIndexModel<BsonDocument>(
                            new BsonDocument(field, 1),
                            new CreateIndexOptions { Sparse = true }
                        )),
                ]);
        }

        public IMongoCollection<BsonDocument> Documents { get; }

        public BsonDocument WhereUsed(string mediumId) =>
            new("$or", new BsonArray(fields.Select(field => new BsonDocument(field, mediumId))));

        public async Task<IEnumerable<string>> ListMediaAsync(BsonDocument filter, CancellationToken cancellation) =>
            (await Task.WhenAll(fields.Select(field => ListValuesAsync(field, filter, cancellation)))).SelectMany(ids =>
                ids
            );

        public async Task<List<string>> ListValuesAsync(
            string field,
            BsonDocument filter,
            CancellationToken cancellation
        )
        {
            using var values = await Documents.DistinctAsync<string?>(field, filter, null, cancellation);
            return [.. (await values.ToListAsync(cancellation)).OfType<string>()];
        }
    }
}
