using Broadsheet.Storage;
using Broadsheet.Storage.Articles;
using MongoDB.Bson;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>
/// An empty article database is refused if the other services' databases show that there were articles.
/// </summary>
[Trait("level", "all")]
public sealed class EmptyDatabaseGuardTests : IAsyncDisposable
{
    private readonly TemporaryDatabase temporary = new();

    private MongoDB.Driver.IMongoDatabase Storage => temporary.Database.Client.GetDatabase(Site + "-storage");

    private string Site { get; } = "test-" + ObjectId.GenerateNewId();

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        foreach (var service in new[] { "storage", "ingestion", "rendering" })
            await temporary.Database.Client.DropDatabaseAsync($"{Site}-{service}");
        await temporary.DisposeAsync();
    }

    [Fact(Timeout = 60_000)]
    public async Task An_empty_database_is_accepted_before_the_first_article_is_stored()
    {
        Assert.Null(await GetRefusalAsync());
        await InsertAsync(
            "ingestion",
            "receipts",
            new BsonDocument { ["_id"] = "a", ["received"] = DateTime.UnixEpoch }
        );
        Assert.Null(await GetRefusalAsync());
    }

    [Theory(Timeout = 60_000)]
    [InlineData("ingestion", "receipts", """{ "_id": "a", "storedAs": { "version": 1 } }""")]
    [InlineData("ingestion", "receipts", """{ "_id": "a", "version": 1 }""")]
    [InlineData("rendering", "articles2", """{ "_id": "a" }""")]
    public async Task An_empty_database_is_refused_if_other_services_have_traces_of_articles(
        string service,
        string collection,
        string document
    )
    {
        await InsertAsync(service, collection, BsonDocument.Parse(document));
        var refusal = await GetRefusalAsync();
        Assert.Contains($"{Site}-storage holds no article", refusal);
        Assert.Contains($"{Site}-{service}", refusal);
        Assert.Contains("Storage__StartEmpty", refusal);
        Assert.Null(await GetRefusalAsync(new StorageOptions { StartEmpty = true }));
        await new MongoArticleStore(Storage).SaveAsync(ArticleStoreTests.Article(), null, default);
        Assert.Null(await GetRefusalAsync());
    }

    private async Task<string?> GetRefusalAsync(StorageOptions? options = null) =>
        (
            await EmptyStoreCheck.CheckDatabaseAsync(new MongoArticleStore(Storage), Storage, options ?? new(), default)
        )?.Message;

    private Task InsertAsync(string service, string collection, BsonDocument document) =>
        temporary
            .Database.Client.GetDatabase($"{Site}-{service}")
            .GetCollection<BsonDocument>(collection)
            .InsertOneAsync(document);
}
