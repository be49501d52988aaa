using Broadsheet.Stores;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// The filter index in MongoDB: an array in each article's document. An earlier release writes the document without it.
/// </summary>
internal sealed class MongoFilterIndex(IMongoCollection<StoredArticle> collection) : IFilterIndex
{
    public const string Field = "filterKeys";

    private readonly IMongoCollection<StoredArticle> stored = collection.WithIndexes(
        new CreateIndexModel<StoredArticle>($"{{ {Field}: 1, storedAt: 1, _id: 1 }}", new() { Name = Field })
    );

    public async Task<IReadOnlyList<StoredArticle>> ListAsync(
        long key,
        ListPosition after,
        int limit,
        CancellationToken cancellation
    ) =>
        await stored
            .Find(
                MongoArticleSubsets
                    .CreateFilter(ArticleSubset.All, after, default)
                    .Add(Field, key == FilterKey.Missing ? BsonNull.Value : new BsonInt64(key))
            )
            .Sort(MongoArticleSubsets.CreateSort(after.IsNewestFirst))
            .Limit(limit)
            .ToListAsync(cancellation);

    public Task AddKeysAsync(IReadOnlyList<StoredArticle> articles, CancellationToken cancellation) =>
        stored.BulkWriteAsync(
            articles.Select(article => new UpdateOneModel<StoredArticle>(
                new BsonDocument { ["_id"] = article.Id, ["revision"] = article.Revision },
                new BsonDocument("$set", new BsonDocument(Field, new BsonArray(article.FilterKeys)))
            )),
            new BulkWriteOptions { IsOrdered = false },
            cancellation
        );
}
