using Broadsheet.Rendering.ReadModel;
using Broadsheet.Stores;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.Stores.Rendering;

/// <summary>In MongoDB at <c>BROADSHEET_TEST_MONGODB</c>, each test in a database of its own.</summary>
[Trait("level", "all"), Trait("level", "gate")]
public sealed class MongoReadModelTests : ReadModelTests
{
    private IMongoDatabase? database;

    private protected override IReadModel Open()
    {
        var address = Environment.GetEnvironmentVariable("BROADSHEET_TEST_MONGODB");
        Assert.SkipWhen(
            string.IsNullOrEmpty(address),
            "No MongoDB: install micromamba or Docker and use tests/run --all, or set BROADSHEET_TEST_MONGODB."
        );
        var connection = new MongoUrlBuilder(address)
        {
            DatabaseName = "test-" + Guid.NewGuid().ToString("N")[..12],
        }.ToString();
        database = MongoDatabase.Open(connection, "rendering");
        return new MongoReadModel(database);
    }

    private protected override IReadModel OpenSecond(IReadModel model) => new MongoReadModel(database!);

    [Fact]
    public async Task A_dropped_read_model_leaves_no_cached_lists()
    {
        using var model = new MongoReadModel(database!);
        Task<HomeContent> FrontAsync() =>
            model.GetHomeContentAsync(
                SectionAddresses.All,
                9,
                _ => [(ListNames.Edition(""), 9), (ListNames.Pins(""), 9)],
                default
            );
        await model.StoreAsync([Published(Article(1))], default);
        Assert.Equal((1, 1, 0), await SizesAsync());
        await database!.Client.DropDatabaseAsync(database.DatabaseNamespace.DatabaseName);
        // Without versions of the lists, no list is cached.
        Assert.Equal((0, 0, 0), await SizesAsync());
        await model.GetCheckpointAsync(default);
        Assert.Equal((0, 0, 0), await SizesAsync());
        await model.StoreAsync([Published(Article(2) with { Pin = 1 })], default);
        Assert.Equal((1, 1, 1), await SizesAsync());

        async Task<(int, int, int)> SizesAsync() =>
            await FrontAsync() is var front
                ? (front.Subsections.Count, front.Lists[0].Count, front.Lists[1].Count)
                : default;
    }

    [Fact]
    public async Task Time_range_queries_are_sorted_by_an_index()
    {
        var plan = await database!.RunCommandAsync<BsonDocument>(
            BsonDocument.Parse(
                $$"""{ "explain": { "find": "articles{{IReadModel.Shape}}", "filter": { "status": "Published", "firstPublished": { "$gte": { "$date": "2026-05-01T00:00:00Z" } } }, "sort": { "firstPublished": -1, "_id": 1 } } }"""
            )
        );
        var winning = plan["queryPlanner"]["winningPlan"].ToString()!;
        Assert.Contains("IXSCAN", winning);
        Assert.DoesNotContain("\"SORT\"", winning);
    }

    [Fact]
    public async Task List_queries_are_sorted_by_an_index()
    {
        var plan = await database!.RunCommandAsync<BsonDocument>(
            BsonDocument.Parse(
                $$"""{ "explain": { "find": "articles{{IReadModel.Shape}}", "filter": { "lists": "news" }, "sort": { "firstPublished": -1, "_id": 1 } } }"""
            )
        );
        var winning = plan["queryPlanner"]["winningPlan"].ToString()!;
        Assert.Contains("IXSCAN", winning);
        Assert.DoesNotContain("\"SORT\"", winning);
    }

    /// <inheritdoc />
    public override async ValueTask DisposeAsync()
    {
        if (database is not null)
            await database.Client.DropDatabaseAsync(database.DatabaseNamespace.DatabaseName);
        await base.DisposeAsync();
    }
}
