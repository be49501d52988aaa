using Broadsheet.Tests.EndToEnd.Shapes;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed with faults")]
[Trait("level", "all")]
public sealed class DistributedFailedMessageTests(SiteWithOwnServers site, ITestOutputHelper output)
    : FailedMessageTests(site, output)
{
    private BsonValue? storedAt;

    /// <inheritdoc />
    protected override async Task DamageArticleAsync(string id)
    {
        TestEnvironment.MarkDamaged(site.Folder);
        using var client = new MongoClient(site.MongoConnection);
        storedAt = (await GetArticles(client).Find(new BsonDocument("_id", id)).SingleAsync())["storedAt"];
        await SetAsync(client, id, "never");
    }

    /// <inheritdoc />
    protected override async Task RepairArticleAsync(string id)
    {
        using var client = new MongoClient(site.MongoConnection);
        await SetAsync(client, id, storedAt!);
    }

    /// <inheritdoc />
    protected override async Task RestartAsync()
    {
        foreach (var name in new[] { "ingestion", "storage" })
        {
            await site[name].KillAsync();
            await site.ResumeAsync(name);
        }
    }

    private static IMongoCollection<BsonDocument> GetArticles(MongoClient client) =>
        client.GetDatabase("broadsheet-storage").GetCollection<BsonDocument>("articles");

    private static Task SetAsync(MongoClient client, string id, BsonValue value) =>
        GetArticles(client)
            .UpdateOneAsync(new BsonDocument("_id", id), new BsonDocument("$set", new BsonDocument("storedAt", value)));
}
