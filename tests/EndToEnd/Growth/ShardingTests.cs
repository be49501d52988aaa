using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Microsoft.AspNetCore.Http;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Growth;

/// <summary>The setting <c>Database__Shard</c>, on real servers.</summary>
[Trait("level", "all")]
public sealed class ShardingTests : IAsyncDisposable
{
    private static readonly string[] ShardKeys =
    [
        "ingestion.receipts _id",
        "rendering.articles7 _id",
        "rendering.livePosts7 _id",
        "storage.articles _id",
        "storage.claims _id",
        "storage.livePosts _id",
        "storage.masters.chunks files_id",
        "storage.recordingChunks _id",
        "storage.renditions.chunks files_id",
        "storage.versions _id",
    ];

    private readonly List<ServerProcess> servers = [];
    private readonly AllInOneProcess site = new();

    [Fact]
    public async Task A_site_with_articles_and_pictures_is_sharded_at_its_start_and_works_on()
    {
        var connection = await MongoServers.StartShardsAsync(site.Folder, Add);
        await using var pictures = await LocalWebServer.StartAsync(context =>
            context
                .Response.Body.WriteAsync(SamplePictures.Jpeg(int.Parse(context.Request.Path.Value![1..^4]), 400))
                .AsTask()
        );
        site.Settings["ConnectionStrings__MongoDB"] = connection;
        await site.InitializeAsync();
        var (before, beforePicture) = await PublishAsync(600);

        await site.Server.StopAsync();
        site.Settings["Database__Shard"] = "true";
        await site.RestartAsync();
        await WaitForShardKeysAsync(connection);

        var (after, afterPicture) = await PublishAsync(700);
        foreach (var (story, picture) in new[] { (before, beforePicture), (after, afterPicture) })
        {
            Assert.NotEmpty(await site.Reader.GetByteArrayAsync(picture));
            await story.PostAsync(new { headline = "Changed " + story.Marker });
            await story.WaitForPageAsync("Changed " + story.Marker);
            Assert.Contains("First " + story.Marker, (await story.SendAsync("GET /versions/1")).Text);
            await story.SendAsync("DELETE");
            await story.WaitForPageAsync(null);
        }

        async Task<(TestStory, string)> PublishAsync(int width)
        {
            var story = new TestStory(site);
            var reply = await story.PostAsync(
                new { pictures = new[] { new { address = $"http://127.0.0.1:{pictures.Port}/{width}.jpg" } } }
            );
            Assert.True(reply.Status == 202, reply.Text);
            await story.WaitForPageAsync(story.Marker);
            await story.WaitForPageAsync("<picture>");
            var page = await site.GetArticlePageAsync(story.Id);
            var picture = Regex.Match(page![page!.IndexOf("<picture>")..], "/media/[^ \"]+\\.jpg").Value;
            Assert.NotEmpty(await site.Reader.GetByteArrayAsync(picture));
            return (story, picture);
        }
    }

    [Fact]
    public async Task The_doctor_says_if_the_database_is_not_a_sharded_cluster()
    {
        site.Settings["ConnectionStrings__MongoDB"] = await MongoServers.StartSingleAsync(site.Folder, Add);
        site.Settings["Database__Shard"] = "true";
        await site.InitializeAsync();
        await Doctor.AssertSaysAsync(site, "the database is not a sharded cluster", "Name the routers");
    }

    [Fact, Trait("duration", "long")]
    public async Task Articles_get_503_while_the_shards_are_down_and_the_router_answers()
    {
        site.Settings["ConnectionStrings__MongoDB"] = await MongoServers.StartShardsAsync(site.Folder, Add);
        await site.InitializeAsync();
        var story = new TestStory(site);
        Assert.Equal(202, (await story.PostAsync()).Status);
        await Task.WhenAll(
            servers.Where(server => server.Name is "mongodb1" or "mongodb2").Select(shard => shard.KillAsync())
        );
        Assert.Equal(503, (await story.PostAsync(new { headline = "Changed" })).Status);
    }

    internal static async Task WaitForShardKeysAsync(string connection)
    {
        using var client = new MongoClient(connection);
        var collections = client.GetDatabase("config").GetCollection<BsonDocument>("collections");
        await Poll.UntilAsync("all shard keys", async () =>
            (await collections.Find("{ _id: /^broadsheet-/ }").ToListAsync())
                .Select(found =>
                    $"{found["_id"].AsString["broadsheet-".Length..]} "
                    + found["key"].AsBsonDocument.Single(field => field.Value == "hashed").Name
                )
                .Order(StringComparer.Ordinal)
                .SequenceEqual(ShardKeys)
        );
    }

    private void Add(ServerProcess server)
    {
        lock (servers)
            servers.Add(server);
    }

    public async ValueTask DisposeAsync()
    {
        await site.DisposeAsync();
        foreach (var server in servers)
            await server.DisposeAsync();
    }
}
