using System.Collections.Concurrent;
using Broadsheet.Contracts;
using Broadsheet.Search.Queries;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Backup;
using Broadsheet.Tests.Unit;
using MongoDB.Bson;
using MongoDB.Driver;
using MongoDB.Driver.Core.Events;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <inheritdoc />
[Trait("level", "all"), Trait("level", "gate")]
public sealed class MongoArticleStoreTests : ArticleStoreTests, IAsyncLifetime
{
    private readonly TemporaryDatabase temporary = new();
    private readonly MongoArticleStore store;

    public MongoArticleStoreTests() => store = new MongoArticleStore(temporary.Database);

    internal override IArticleStore Store => store;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    /// <summary>
    /// Queries of each article, or of every few seconds, must not cost more with more articles.
    /// </summary>
    [Fact(Timeout = 60_000)]
    public async Task Frequent_queries_never_scan_all_articles()
    {
        const int Count = 200;
        var asked = new ConcurrentQueue<BsonDocument>();
        var settings = temporary.Database.Client.Settings.Clone();
        settings.ClusterConfigurator = cluster =>
            cluster.Subscribe<CommandStartedEvent>(started =>
            {
                if (started.CommandName == "find")
                    asked.Enqueue(started.Command.DeepClone().AsBsonDocument);
            });
        using var client = new MongoClient(settings);
        var watched = new MongoArticleStore(client.GetDatabase(temporary.Database.DatabaseNamespace.DatabaseName));
        var articles = temporary.Database.GetCollection<BsonDocument>("articles");
        // The indexes are created in the background.
        await TestWait.UntilAsync(async () =>
            (await (await articles.Indexes.ListAsync()).ToListAsync())
                .Select(index => index["name"].AsString)
                .Intersect(["bands", "unannounced", "copies", "lead", "story", "storedAt_1__id_1"])
                .Count() == 6
        );
        for (var number = 0; number < Count; number++)
            await watched.SaveAsync(
                Article($"a{number:D15}", minutes: number, announced: true) with
                {
                    Bands = [number * 10, (number * 10) + 1],
                },
                null,
                default
            );

        Assert.Equal(
            [$"a{7:D15}"],
            await watched.CopyIndex.FindSimilarAsync([71, 5_000], "", Article().StoredAt, 10, default)
        );
        Assert.Empty(
            await watched.FindUnannouncedAsync(
                Article(minutes: Count).StoredAt,
                Article(minutes: Count).StoredAt,
                10,
                default
            )
        );
        Assert.NotNull(await watched.FindAsync($"a{9:D15}", default));
        Assert.Null(await watched.FindAsync("b", default));
        Assert.Single(await watched.FindAllAsync([$"a{9:D15}"], default));
        Assert.Empty(await watched.FindByStoryAsync("none", 10, default));
        Assert.Equal(2, (await watched.FindStoredAfterAsync(Article(minutes: 5).StoredAt, "", 2, default)).Count);

        Assert.Equal(8, asked.Count);
        foreach (var question in asked)
        {
            var plain = new BsonDocument(
                question.Where(element => element.Name is "find" or "filter" or "sort" or "projection" or "limit")
            );
            var explained = await temporary.Database.RunCommandAsync<BsonDocument>(
                new BsonDocument { ["explain"] = plain, ["verbosity"] = "executionStats" }
            );
            Assert.True(
                explained["executionStats"]["totalDocsExamined"].ToInt32() <= 2,
                plain + " looks at " + explained["executionStats"]["totalDocsExamined"] + " articles"
            );
        }
    }

    [Fact(Timeout = 60_000)]
    public async Task The_desks_lists_examine_no_articles_outside_their_subset()
    {
        var articles = temporary.Database.GetCollection<BsonDocument>("articles");
        await TestWait.UntilAsync(async () =>
            (await (await articles.Indexes.ListAsync()).ToListAsync())
                .Select(index => index["name"].AsString)
                .Intersect(["live", "pinned", "desk", "storedAt_1__id_1"])
                .Count() == 4
        );
        var newer = Enumerable.Range(0, 300).Select(number => Article($"z{number:D15}", minutes: 10 + number));
        await Task.WhenAll(
            CreateSubsetSamples().Concat(newer).Select(stored => store.SaveAsync(stored, null, default))
        );
        var start = new ListPosition(DateTimeOffset.MaxValue, "", IsNewestFirst: true);
        foreach (var subset in Enum.GetValues<ArticleSubset>())
        {
            var examined = await ExamineAsync(new("filter", MongoArticleSubsets.CreateFilter(subset, start, Noon)));
            Assert.True(examined is > 0 and <= 10, $"{subset} examines {examined} articles");
        }
        var month = MongoArticleSubsets.SelectDeskStories(Noon.AddDays(-60), Noon.AddDays(-30));
        var bounded = new BsonDocument
        {
            ["filter"] = MongoArticleSubsets.CreateFilter(ArticleSubset.All, start, Noon),
            ["hint"] = month.Hint,
            ["min"] = month.Min,
            ["max"] = month.Max,
        };
        Assert.InRange(await ExamineAsync(bounded), 0, 1);
        var indexed = await store.ListDeskStoriesAsync(Noon.AddYears(-9), Noon.AddYears(9), start, 5, default);
        await articles.Indexes.DropOneAsync("desk");
        var scanned = await store.ListDeskStoriesAsync(Noon.AddYears(-9), Noon.AddYears(9), start, 5, default);
        Assert.Equal(5, indexed.Select(one => one.Id).Intersect(scanned.Select(one => one.Id)).Count());

        async Task<int> ExamineAsync(BsonDocument query)
        {
            var find = new BsonDocument
            {
                ["find"] = "articles",
                ["sort"] = MongoArticleSubsets.CreateSort(isNewestFirst: true),
                ["limit"] = 5,
            }.AddRange(query);
            var stats = (
                await temporary.Database.RunCommandAsync<BsonDocument>(
                    new BsonDocument { ["explain"] = find, ["verbosity"] = "executionStats" }
                )
            )["executionStats"];
            return Math.Max(stats["totalDocsExamined"].ToInt32(), stats["totalKeysExamined"].ToInt32());
        }
    }

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
