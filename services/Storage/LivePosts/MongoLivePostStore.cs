using Broadsheet.Hosting.Backup;
using Broadsheet.Stores;
using Broadsheet.Stores.Backup;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Storage.LivePosts;

/// <summary>Stores posts in the MongoDB collection <c>livePosts</c>.</summary>
internal sealed class MongoLivePostStore : ILivePostStore
{
    private readonly IMongoCollection<StoredLivePost> posts;

    public MongoLivePostStore(IMongoDatabase database)
    {
        MongoDatabase.MapClass<StoredLivePost>(map =>
        {
            map.MapIdProperty(post => post.Id);
            map.MapProperty(post => post.Written).SetElementName(MongoWriteJournal.Field);
        });
        posts = database
            .GetCollection<StoredLivePost>("livePosts")
            .WithIndexes(
                new("{ 'post.articleId': 1, 'post.published': -1, _id: -1 }"),
                new("{ storedAt: 1, _id: 1 }"),
                new(
                    "{ storedAt: 1 }",
                    new CreateIndexOptions<StoredLivePost>
                    {
                        Name = "unannounced",
                        PartialFilterExpression = new BsonDocument("announced", false),
                    }
                )
            );
    }

    public async Task<StoredLivePost?> FindAsync(string id, CancellationToken cancellation) =>
        await posts.Find(new BsonDocument("_id", id)).SingleOrDefaultAsync(cancellation);

    public async Task<bool> SaveAsync(StoredLivePost next, int replaced, CancellationToken cancellation) =>
        replaced == 0
            ? (await posts.InsertNewAsync([next], cancellation)).Count == 0
            : (
                await posts.ReplaceOneAsync(
                    new BsonDocument { ["_id"] = next.Id, ["post.revision"] = replaced },
                    next,
                    cancellationToken: cancellation
                )
            ).MatchedCount == 1;

    public Task DeleteAllAsync(string articleId, CancellationToken cancellation) =>
        posts.DeleteManyAsync(new BsonDocument("post.articleId", articleId), cancellation);

    public Task MarkAnnouncedAsync(string id, int revision, CancellationToken cancellation) =>
        posts.UpdateOneAsync(
            new BsonDocument { ["_id"] = id, ["post.revision"] = revision },
            new BsonDocument("$set", new BsonDocument("announced", true)).Add(MongoWriteJournal.Stamp),
            cancellationToken: cancellation
        );

    public async Task<int> CountAsync(string articleId, CancellationToken cancellation) =>
        (int)await posts.CountDocumentsAsync(new BsonDocument("post.articleId", articleId), null, cancellation);

    public Task<IReadOnlyList<StoredLivePost>> ListAsync(
        string articleId,
        StoredLivePost? after,
        int limit,
        CancellationToken cancellation
    )
    {
        var filter = Builders<StoredLivePost>.Filter.Where(post => post.Post.ArticleId == articleId);
        if (after is not null)
            filter &= Builders<StoredLivePost>.Filter.Where(post =>
                post.Post.Published < after.Post.Published
                || (post.Post.Published == after.Post.Published && post.Id.CompareTo(after.Id) < 0)
            );
        return ReadAsync(
            posts.Find(filter).Sort(new BsonDocument { ["post.published"] = -1, ["_id"] = -1 }).Limit(limit),
            cancellation
        );
    }

    public Task<IReadOnlyList<StoredLivePost>> FindPinnedAsync(string articleId, CancellationToken cancellation) =>
        ReadAsync(
            posts.Find(new BsonDocument { ["post.articleId"] = articleId, ["post.isPinned"] = true }),
            cancellation
        );

    public Task<IReadOnlyList<StoredLivePost>> FindByMediumAsync(string mediumId, CancellationToken cancellation) =>
        ReadAsync(
            posts.Find(
                new BsonDocument(
                    "$or",
                    new BsonArray
                    {
                        new BsonDocument("post.pictures.mediaId", mediumId),
                        new BsonDocument("documents.mediaId", mediumId),
                    }
                )
            ),
            cancellation
        );

    public Task<IReadOnlyList<StoredLivePost>> FindUnannouncedAsync(
        DateTimeOffset storedBefore,
        int limit,
        CancellationToken cancellation
    ) =>
        // "Not announced" would be translated to "not true", which the partial index does not support.
        ReadAsync(
            posts
                .Find(
                    Builders<StoredLivePost>.Filter.Eq(post => post.Announced, false)
                        & Builders<StoredLivePost>.Filter.Lt(post => post.StoredAt, storedBefore)
                )
                .SortBy(post => post.StoredAt)
                .Limit(limit),
            cancellation
        );

    public Task<IReadOnlyList<StoredLivePost>> FindStoredAfterAsync(
        DateTimeOffset storedAt,
        string id,
        int limit,
        CancellationToken cancellation
    ) =>
        ReadAsync(
            posts
                .Find(post => post.StoredAt > storedAt || (post.StoredAt == storedAt && post.Id.CompareTo(id) > 0))
                .SortBy(post => post.StoredAt)
                .ThenBy(post => post.Id)
                .Limit(limit),
            cancellation
        );

    private static async Task<IReadOnlyList<StoredLivePost>> ReadAsync(
        IFindFluent<StoredLivePost, StoredLivePost> query,
        CancellationToken cancellation
    ) => await query.ToListAsync(cancellation);
}
