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
    private const int ArticlesPerStep = 100;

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

    public async Task<IReadOnlySet<string>> FilterWithdrawnAsync(
        IReadOnlyList<string> mediumIds,
        CancellationToken cancellation
    )
    {
        var left = await DropPublishedAsync(mediumIds, cancellation);
        if (left.Count == 0)
            return left;
        var inArticles = await articles.ListUsesAsync(left, "_id", [], cancellation);
        var inPosts = await posts.ListUsesAsync(left, "post.articleId", [], cancellation);
        var inVersions = await versions.ListUsesAsync(left, "stored.article._id", [], cancellation);
        var shown = inPosts is []
            ? []
            : await posts.ListUsesAsync(left, "post.articleId", new("post.status", Published), cancellation);
        List<(string MediumId, string ArticleId)> uses = [.. inArticles, .. inPosts, .. inVersions];
        var statuses = await FindStatusesAsync([.. uses.Select(use => use.ArticleId).Distinct()], cancellation);
        var visible = shown.Concat(inArticles).Where(use => statuses.GetValueOrDefault(use.ArticleId) == Published);
        return uses.Where(use => statuses.GetValueOrDefault(use.ArticleId) == Withdrawn)
            .Select(use => use.MediumId)
            .Except(visible.Select(use => use.MediumId))
            .ToHashSet();
    }

    // In limited steps, because a stock picture may be in thousands of articles.
    private async Task<HashSet<string>> DropPublishedAsync(
        IEnumerable<string> mediumIds,
        CancellationToken cancellation
    )
    {
        var left = mediumIds.ToHashSet();
        while (left.Count > 0)
        {
            var isPublished = new BsonDocument("article.status", Published);
            var uses = await articles.ListUsesAsync(left, "_id", isPublished, cancellation, ArticlesPerStep);
            left.ExceptWith(uses.Select(use => use.MediumId));
            if (uses.DistinctBy(use => use.ArticleId).Count() < ArticlesPerStep)
                break;
        }
        return left;
    }

    private async Task<Dictionary<string, string>> FindStatusesAsync(List<string> ids, CancellationToken cancellation)
    {
        if (ids is [])
            return [];
        var found = await articles
            .Documents.Find(new BsonDocument("_id", new BsonDocument("$in", new BsonArray(ids))))
            .Project(new BsonDocument("status", "$article.status"))
            .ToListAsync(cancellation);
        return found.ToDictionary(row => row["_id"].AsString, row => row["status"].AsString);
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

        // Pairs each of some media with the article of each document that has it.
        public async Task<List<(string MediumId, string ArticleId)>> ListUsesAsync(
            HashSet<string> mediumIds,
            string articleField,
            BsonDocument condition,
            CancellationToken cancellation,
            int? limit = null
        )
        {
            var isWanted = new BsonDocument("$in", new BsonArray(mediumIds));
            var filter = new BsonDocument(
                "$or",
                new BsonArray(fields.Select(field => new BsonDocument(field, isWanted)))
            );
            var projection = new BsonDocument
            {
                ["owner"] = "$" + articleField,
                ["media"] = new BsonArray(fields.Select(field => "$" + field)),
            };
            var rows = await Documents
                .Find(filter.Merge(condition))
                .Project(projection)
                .Limit(limit)
                .ToListAsync(cancellation);
            return
            [
                .. from row in rows
                from id in Flatten(row["media"])
                where mediumIds.Contains(id)
                select (id, row["owner"].AsString),
            ];

            static IEnumerable<string> Flatten(BsonValue value) =>
                value switch
                {
                    BsonArray list => list.SelectMany(Flatten),
                    BsonString id => [id.Value],
                    _ => [],
                };
        }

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
