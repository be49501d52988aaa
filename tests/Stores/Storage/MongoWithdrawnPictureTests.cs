using Broadsheet.Storage.Articles;
using Broadsheet.Storage.LivePosts;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoWithdrawnPictureTests(SharedDatabase database)
    : WithdrawnPictureTests,
        IClassFixture<SharedDatabase>
{
    internal override IArticleStore Store { get; } = new MongoArticleStore(database.Open());

    internal override ILivePostStore Posts { get; } = new MongoLivePostStore(database.Open());

    // The profiler has the plans of the queries that the stores really send.
    [Fact]
    public async Task A_kill_finds_every_use_of_a_picture_by_index()
    {
        await SaveUsesAsync();
        var profile = database.Open().GetCollection<BsonDocument>("system.profile");
        var deadline = DateTime.UtcNow.AddMinutes(1);
        List<BsonDocument> queries;
        // Indexes are built in the background.
        do
        {
            await Task.Delay(100);
            await database.Open().RunCommandAsync<BsonDocument>("{ profile: 2 }");
            await AssertKillFindsUsesAsync();
            await database.Open().RunCommandAsync<BsonDocument>("{ profile: 0 }");
            queries = await profile.Find("{ 'command.find': { $in: ['articles', 'livePosts'] } }").ToListAsync();
            await database.Open().DropCollectionAsync("system.profile");
        } while (queries.Any(query => query["planSummary"] == "COLLSCAN") && DateTime.UtcNow < deadline);
        Assert.All(queries, query => Assert.StartsWith("IXSCAN", query["planSummary"].AsString));
        Assert.Equal([4, 1], queries.Select(query => query["docsExamined"].ToInt32()));
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await database.ClearAsync();
    }
}
