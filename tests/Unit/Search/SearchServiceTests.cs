using System.Net;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using MassTransit;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>The whole service with an in-memory bus and a fake Storage.</summary>
public sealed class SearchServiceTests : IAsyncLifetime
{
    private static readonly DateTimeOffset Noon = FakeExport.Noon;
    private readonly string root = Directory.CreateTempSubdirectory("broadsheet-search-").FullName;
    private readonly FakeExport storage = new();
    private SearchProcess? search;
    private OpenSearchTestIndex? remote;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        remote?.Dispose();
        storage.Dispose();
        Directory.Delete(root, recursive: true);
    }

    [Theory(Timeout = 60_000), InlineData(Engine.Lucene), InlineData(Engine.OpenSearch, Traits = ["level", "all"])]
    public async Task An_article_that_is_not_indexed_differs_from_one_without_related_articles(Engine engine)
    {
        var (_, log) = await StartAsync(engine: engine);
        var article = TestIndex.Article("a", "Alone") with { Id = "aaaaaaaaaaaaaaaa" };
        Assert.Equal(("[]", true), await AskAsync());

        await search!.PublishAsync(article);
        await log.GetPublishedAsync<ArticleIndexed>(1);

        Assert.Equal(("[]", false), await AskAsync());

        async Task<(string, bool)> AskAsync()
        {
            using var response = await search!.Client.GetAsync("/api/search/related/" + article.Id);
            return (await response.Content.ReadAsStringAsync(), response.Headers.Contains("Not-Indexed"));
        }
    }

    [Theory(Timeout = 60_000), InlineData(Engine.Lucene), InlineData(Engine.OpenSearch, Traits = ["level", "all"])]
    public async Task Every_event_gets_a_receipt_once_its_article_is_searchable(Engine engine)
    {
        var (bus, log) = await StartAsync(engine: engine);
        var expectedVersions = new List<int>();
        foreach (var (version, indexedVersion) in new[] { (2, 2), (2, 2), (1, 2), (3, 3) })
        {
            await bus.Publish(
                new ArticlePublished
                {
                    Article = TestIndex.Article("a", $"Number{version}", version: version),
                    StoredAt = Noon,
                }
            );
            expectedVersions.Add(indexedVersion);
            Assert.Equal(
                expectedVersions,
                (await log.GetPublishedAsync<ArticleIndexed>(expectedVersions.Count)).Select(receipt => receipt.Version)
            );
            Assert.Contains($"Number{indexedVersion}", await SearchAsync("q="));
        }
        await bus.Publish(new ArticleWithdrawn { Article = TestIndex.Article("a", version: 4), StoredAt = Noon });
        Assert.Equal(
            [2, 2, 2, 3, 4],
            (await log.GetPublishedAsync<ArticleIndexed>(5)).Select(receipt => receipt.Version)
        );
        Assert.Contains("\"total\":0", await SearchAsync("q="));
    }

    [Theory(Timeout = 60_000), InlineData(Engine.Lucene), InlineData(Engine.OpenSearch, Traits = ["level", "all"])]
    public async Task A_batch_is_indexed_and_acknowledged_together(Engine engine)
    {
        var (bus, log) = await StartAsync(engine: engine);
        await bus.Publish(
            new EventBatch<ArticlePublished>
            {
                Events =
                [
                    .. "abc".Select(id => new ArticlePublished
                    {
                        Article = TestIndex.Article(id.ToString()),
                        StoredAt = Noon,
                    }),
                ],
            }
        );
        Assert.Equal(
            ["a", "b", "c"],
            (await log.GetPublishedAsync<EventBatch<ArticleIndexed>>(1))
                .Single()
                .Events.Select(receipt => receipt.ArticleId)
        );
        Assert.Contains("\"total\":3", await SearchAsync("q="));
        await bus.Publish(
            new EventBatch<ArticleWithdrawn>
            {
                Events =
                [
                    .. "ab".Select(id => new ArticleWithdrawn
                    {
                        Article = TestIndex.Article(id.ToString(), version: 2),
                        StoredAt = Noon,
                    }),
                ],
            }
        );
        Assert.Equal(
            [("a", 2), ("b", 2)],
            (await log.GetPublishedAsync<EventBatch<ArticleIndexed>>(2))[1]
                .Events.Select(receipt => (receipt.ArticleId, receipt.Version))
        );
        Assert.Contains("\"total\":1", await SearchAsync("q="));
    }

    [Fact(Timeout = 60_000)]
    public async Task Only_changes_after_the_first_export_get_receipts()
    {
        storage.Articles =
        [
            TestIndex.Article("a"),
            TestIndex.Article("b", version: 2) with
            {
                Status = ArticleStatus.Withdrawn,
            },
        ];
        var (_, log) = await StartAsync();
        await search!.WaitUntilReadyAsync();
        Assert.Equal("?cursor=", storage.Queries[0]);
        Assert.Contains("\"total\":1", await SearchAsync("q="));
        Assert.Equal(HttpStatusCode.OK, (await search!.Client.GetAsync("/health/ready")).StatusCode);
        Assert.Empty(log.GetPublished<ArticleIndexed>());
        await StopAsync();

        storage.Articles = [TestIndex.Article("a"), TestIndex.Article("b", version: 1), TestIndex.Article("c")];
        (_, log) = await StartAsync();
        await search!.WaitUntilReadyAsync();
        Assert.Equal(
            "?since=" + Uri.EscapeDataString("2026-05-03T11:58:00.0000000+00:00") + "&asEvents=true",
            storage.Queries[1]
        );
        Assert.Contains("\"total\":2", await SearchAsync("q="));
        Assert.Equal(["c"], log.GetPublished<ArticleIndexed>().Select(receipt => receipt.ArticleId));
    }

    [Fact(Timeout = 60_000)]
    public async Task A_restarted_process_does_not_answer_until_it_knows_what_was_withdrawn_meanwhile()
    {
        storage.Articles = [TestIndex.Article("a"), TestIndex.Article("b")];
        await StartAsync();
        await search!.WaitUntilReadyAsync();
        await StopAsync();

        storage.Articles = [TestIndex.Article("b", version: 2) with { Status = ArticleStatus.Withdrawn }];
        storage.IsDown = true;
        await StartAsync();
        await search!.WaitUntilReadyAsync();
        Assert.Equal("503", await search.ListAsync());

        storage.IsDown = false;
        var found = "503";
        await TestWait.UntilAsync(async () => (found = await search.ListAsync()) != "503");
        Assert.Equal("a", found);
    }

    [Fact(Timeout = 60_000)]
    public async Task Search_works_but_is_not_ready_while_Storage_is_down()
    {
        storage.IsDown = true;
        var (bus, log) = await StartAsync();
        await bus.Publish(new ArticlePublished { Article = TestIndex.Article("a"), StoredAt = Noon });
        await log.GetPublishedAsync<ArticleIndexed>(1);
        Assert.Contains("\"total\":1", await SearchAsync("q="));
        var readiness = await search!.Client.GetAsync("/health/ready");
        Assert.Equal(HttpStatusCode.ServiceUnavailable, readiness.StatusCode);
        Assert.Contains("\"index\":", await readiness.Content.ReadAsStringAsync());
    }

    [Theory(Timeout = 60_000), InlineData(Engine.Lucene), InlineData(Engine.OpenSearch, Traits = ["level", "all"])]
    public async Task An_invalid_query_returns_problem_details_and_results_are_not_cached(Engine engine)
    {
        await StartAsync(engine: engine);
        var client = search!.Client;
        using var invalid = await client.GetAsync("/api/search?q=x&page=0");
        Assert.Equal(HttpStatusCode.BadRequest, invalid.StatusCode);
        Assert.Equal("application/problem+json", invalid.Content.Headers.ContentType?.MediaType);
        Assert.Contains(
            "'page' must be",
            JsonElement.Parse(await invalid.Content.ReadAsStringAsync()).GetProperty("detail").GetString()
        );
        using var valid = await client.GetAsync("/api/search?q=" + Uri.EscapeDataString("\"never found\""));
        Assert.Equal(HttpStatusCode.OK, valid.StatusCode);
        Assert.True(valid.Headers.CacheControl?.NoStore);
        Assert.Equal(
            """{"query":"\"never found\"","total":0,"page":1,"pages":0,"pageSize":20,"hits":[],"sections":[],"""
                + "\"isCorrected\":false}",
            await valid.Content.ReadAsStringAsync()
        );
    }

    [Fact(Timeout = 120_000)]
    public async Task Search_without_the_broker_stops_responding_while_it_cannot_read_the_export()
    {
        var time = new FakeTimeProvider(Noon);
        await StartAsync(time);
        await search!.WaitUntilReadyAsync();
        storage.IsDown = true;
        time.Advance(CutOffTimer.Limit);
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync());
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await GetStatusAsync());
        storage.IsDown = false;
        await TestWait.UntilAsync(async () =>
        {
            time.Advance(TimeSpan.FromSeconds(1));
            return await GetStatusAsync() == HttpStatusCode.OK;
        });

        async Task<HttpStatusCode> GetStatusAsync()
        {
            using var response = await search!.Client.GetAsync("/api/search?q=x");
            return response.StatusCode;
        }
    }

    private Task<string> SearchAsync(string query) => search!.Client.GetStringAsync("/api/search?" + query);

    private async Task<(IBus Bus, BusLog Log)> StartAsync(TimeProvider? time = null, Engine engine = Engine.Lucene)
    {
        remote = engine == Engine.OpenSearch ? new() : null;
        search = await SearchProcess.StartAsync(
            storage,
            time ?? TimeProvider.System,
            "--Data=" + root,
            $"--ConnectionStrings:OpenSearch={remote?.Server}{remote?.Alias}"
        );
        if (remote is not null)
            await search.WaitUntilReadyAsync();
        return (search.Bus, search.Log);
    }

    private ValueTask StopAsync() => search?.DisposeAsync() ?? ValueTask.CompletedTask;
}
