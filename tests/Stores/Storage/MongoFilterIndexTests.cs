using Broadsheet.Storage.Articles;
using Broadsheet.Tests.Unit;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoFilterIndexTests : FilterIndexTests, IAsyncDisposable
{
    private readonly TemporaryDatabase temporary = new();
    private readonly MongoWork work;

    public MongoFilterIndexTests()
    {
        work = new(temporary.Database);
        Store = new MongoArticleStore(work.Database);
    }

    private protected override IArticleStore Store { get; }

    private IMongoCollection<BsonDocument> Articles => temporary.Database.GetCollection<BsonDocument>("articles");

    private protected override Task<int> CountWorkAsync(Func<Task> action) => work.CountExaminedAsync(action);

    private protected override Task ReplaceAsEarlierReleaseAsync(StoredArticle next)
    {
        var document = next.ToBsonDocument();
        document.Remove(MongoFilterIndex.Field);
        return Articles.ReplaceOneAsync(new BsonDocument("_id", next.Id), document);
    }

    private protected override Task WaitForIndexesAsync() =>
        TestWait.UntilAsync(async () =>
        {
            var collection = await temporary.Database.RunCommandAsync<BsonDocument>("{ collStats: 'articles' }");
            string[] needed = [MongoFilterIndex.Field, "live", "pinned", "storedAt_1__id_1"];
            return needed.All(collection["indexSizes"].AsBsonDocument.Contains)
                && collection.GetValue("indexBuilds", new BsonArray()).AsBsonArray.Count == 0;
        });

    public async ValueTask DisposeAsync()
    {
        await temporary.DisposeAsync();
        work.Dispose();
    }
}
