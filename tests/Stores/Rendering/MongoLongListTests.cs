using Broadsheet.Contracts;
using Broadsheet.Rendering.ReadModel;
using Microsoft.Extensions.Time.Testing;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.Stores.Rendering;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoLongListTests : LongListTests, IAsyncDisposable
{
    private readonly TemporaryDatabase temporary = new();
    private readonly FakeTimeProvider time = new(Now);
    private readonly MongoWork work;
    private readonly MongoReadModel model;

    public MongoLongListTests()
    {
        work = new(temporary.Database);
        model = new(work.Database, time);
    }

    private protected override IReadModel Model => model;

    private protected override int MaxWork => Count / 3;

    private protected override Task<int> CountWorkAsync(Func<Task> action) => work.CountExaminedAsync(action);

    private protected override async Task StoreAsEarlierReleaseAsync(ArticlePublished version)
    {
        await StoreAndCrashAsync(version);
        await temporary
            .Database.GetCollection<BsonDocument>("states" + IReadModel.Shape)
            .UpdateOneAsync("{ _id: 'flush' }", "{ $inc: { count: 1 } }", new UpdateOptions { IsUpsert = true });
    }

    private Task StoreAndCrashAsync(ArticlePublished version) =>
        new MongoArticleWriter(temporary.Database.GetCollection<ArticleRow>("articles" + IReadModel.Shape)).StoreAsync(
            [version],
            rewrite: false,
            default
        );

    [Fact(Timeout = 120_000)]
    public async Task Counts_do_not_drift_after_a_crash_or_over_midnight()
    {
        await SeedAsync();
        var moved = Create(1_501) with { Version = 2, FirstPublished = Now.AddYears(-1) };
        await StoreAndCrashAsync(Expect(moved));
        await StoreAsync(moved);
        await AssertExactAsync();

        // A newer version overtakes the redelivery.
        var killed = Create(2_501) with { Version = 2, Status = ArticleStatus.Withdrawn, FirstPublished = Now };
        await StoreAndCrashAsync(Expect(killed));
        await StoreAsync(killed with { Version = 3 });
        await AssertExactAsync();

        foreach (var number in new[] { 9_001, 9_003, 9_005, 9_007 })
        {
            await StoreAsync(Create(number) with { FirstPublished = Now });
            time.Advance(TimeSpan.FromMinutes(40));
            await AssertExactAsync();
        }
    }

    [Fact(Timeout = 120_000)]
    public async Task Counts_are_exact_after_readers_and_writers_have_raced()
    {
        await SeedAsync();
        using var second = new MongoReadModel(temporary.Database, time);
        var writing = Task.Run(async () =>
        {
            for (var number = 9_001; number < 9_080; number += 2)
                await StoreAsync(Create(number));
        });
        await Task.WhenAll(writing, ReadAsync(model), ReadAsync(second));
        await AssertExactAsync();

        async Task ReadAsync(IReadModel reader)
        {
            while (!writing.IsCompleted)
                await reader.CountArticlesAsync("news", default);
        }
    }

    [Fact(Timeout = 120_000)]
    public async Task Every_write_waits_for_the_journal_because_shards_share_none()
    {
        var commands = await work.RecordAsync(async () =>
        {
            await model.GetCheckpointAsync(default);
            await StoreAsync(Create(101), Create(110));
            await StoreAsync(Create(110) with { Version = 2, Status = ArticleStatus.Withdrawn });
            await model.DeletePostsAsync(Create(110).Id, default);
            await model.SaveCheckpointAsync(Now, default);
        });
        var writes = commands.Where(command =>
            command.GetElement(0).Name is "insert" or "update" or "delete" or "findAndModify"
        );
        Assert.Equal(5, writes.DistinctBy(command => command[0]).Count());
        Assert.All(writes, command => Assert.True(command["writeConcern"]["j"].AsBoolean));
    }

    [Fact(Timeout = 120_000)]
    public async Task An_old_page_of_corrections_is_exact_without_a_walk_through_the_newer_ones()
    {
        await model.GetCheckpointAsync(default);
        await StoreAsync(Enumerable.Range(0, Count).Select(number => Correct(number, hoursAgo: number)));
        Assert.Equal(Create(2_900).Id, await ReadAsync());
        Assert.InRange(await CountWorkAsync(ReadAsync), 1, MaxWork);

        await StoreAsync(Correct(2_950, hoursAgo: 100) with { Version = 2 });
        Assert.Equal(Create(2_899).Id, await ReadAsync());

        // This write marks no day.
        await StoreAndCrashAsync(Expect(Correct(1_000, hoursAgo: 0) with { Version = 2 }));
        Assert.Equal(Create(2_899).Id, await ReadAsync());

        static Article Correct(int number, int hoursAgo) =>
            Create(number) with
            {
                Notes = [Create(0).Notes[0] with { Time = Now.AddHours(-hoursAgo) }],
            };

        async Task<string> ReadAsync() =>
            (await model.ListCorrectedAsync(ListNames.Corrections(""), 2_900, 24, default))[0].Id;
    }

    public async ValueTask DisposeAsync()
    {
        model.Dispose();
        work.Dispose();
        await temporary.DisposeAsync();
    }
}
