using System.Net;
using System.Text;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Search;
using Broadsheet.Search.Indexing;
using Broadsheet.Site;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>The whole service with an in-memory bus and a fake Storage.</summary>
public sealed class SearchServiceTests : IAsyncLifetime
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);
    private readonly string root = Directory.CreateTempSubdirectory("broadsheet-search-").FullName;
    private readonly FakeStorage storage = new();
    private WebApplication? app;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        Directory.Delete(root, recursive: true);
    }

    [Fact(Timeout = 60_000)]
    public async Task Every_event_gets_a_receipt_once_its_article_is_searchable()
    {
        var (bus, log) = await StartAsync();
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

    [Fact(Timeout = 60_000)]
    public async Task A_batch_is_indexed_and_acknowledged_together()
    {
        var (bus, log) = await StartAsync();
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
        await storage.WaitForSyncAsync(1, app!);
        Assert.Equal("", storage.Queries[0]);
        Assert.Contains("\"total\":1", await SearchAsync("q="));
        Assert.Equal(HttpStatusCode.OK, (await app!.GetTestClient().GetAsync("/health/ready")).StatusCode);
        Assert.Empty(log.GetPublished<ArticleIndexed>());
        await StopAsync();

        storage.Articles = [TestIndex.Article("a"), TestIndex.Article("b", version: 1), TestIndex.Article("c")];
        (_, log) = await StartAsync();
        await storage.WaitForSyncAsync(2, app!);
        Assert.Equal("?since=" + Uri.EscapeDataString("2026-05-03T11:58:00.0000000+00:00"), storage.Queries[1]);
        Assert.Contains("\"total\":2", await SearchAsync("q="));
        Assert.Equal(["c"], log.GetPublished<ArticleIndexed>().Select(receipt => receipt.ArticleId));
    }

    [Fact(Timeout = 60_000)]
    public async Task Search_works_but_is_not_ready_while_Storage_is_down()
    {
        storage.IsDown = true;
        var (bus, log) = await StartAsync();
        await bus.Publish(new ArticlePublished { Article = TestIndex.Article("a"), StoredAt = Noon });
        await log.GetPublishedAsync<ArticleIndexed>(1);
        Assert.Contains("\"total\":1", await SearchAsync("q="));
        var readiness = await app!.GetTestClient().GetAsync("/health/ready");
        Assert.Equal(HttpStatusCode.ServiceUnavailable, readiness.StatusCode);
        Assert.Contains("\"index\":", await readiness.Content.ReadAsStringAsync());
    }

    [Fact(Timeout = 60_000)]
    public async Task An_invalid_query_returns_problem_details_and_results_are_not_cached()
    {
        await StartAsync();
        var client = app!.GetTestClient();
        using var invalid = await client.GetAsync("/api/search?q=x&page=0");
        Assert.Equal(HttpStatusCode.BadRequest, invalid.StatusCode);
        Assert.Equal("application/problem+json", invalid.Content.Headers.ContentType?.MediaType);
        Assert.Contains(
            "'page' must be",
            JsonDocument.Parse(await invalid.Content.ReadAsStringAsync()).RootElement.GetProperty("detail").GetString()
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
        await storage.WaitForSyncAsync(1, app!);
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
            using var response = await app!.GetTestClient().GetAsync("/api/search?q=x");
            return response.StatusCode;
        }
    }

    private Task<string> SearchAsync(string query) => app!.GetTestClient().GetStringAsync("/api/search?" + query);

    private async Task<(IBus Bus, BusLog Log)> StartAsync(TimeProvider? time = null)
    {
        var builder = WebApplication.CreateBuilder(["--Data=" + root]).AddDefaults("search").AddSite();
        builder.WebHost.UseTestServer();
        builder.Services.AddSingleton(time ?? TimeProvider.System);
        SearchService.Add(builder);
        builder.Services.AddSingleton<BusConnectionMonitor>();
        builder.Services.AddMassTransitTestHarness(SearchService.Consumers);
        builder.Services.AddHttpClient("storage").ConfigurePrimaryHttpMessageHandler(() => storage);
        app = builder.Build().UseDefaults();
        SearchService.Map(app);
        var bus = app.Services.GetRequiredService<IBus>();
        var log = new BusLog(bus);
        await app.StartAsync();
        return (bus, log);
    }

    private async Task StopAsync()
    {
        if (app is null)
            return;
        await app.StopAsync();
        await app.DisposeAsync();
        app = null;
    }

    private sealed class FakeStorage : HttpMessageHandler
    {
        public IReadOnlyList<Article> Articles { get; set; } = [];

        public bool IsDown { get; set; }

        public List<string> Queries { get; } = [];

        /// <summary>Waits until the export was requested a number of times and the last read is complete.</summary>
        public async Task WaitForSyncAsync(int count, WebApplication app)
        {
            var exportSync = app.Services.GetRequiredService<IndexExportSync>();
            await TestWait.UntilAsync(() => Queries.Count >= count && exportSync.NotReadyReason is null);
        }

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            if (IsDown)
                return Task.FromException<HttpResponseMessage>(new HttpRequestException("down"));
            Queries.Add(request.RequestUri!.Query);
            var lines = Articles.Select(article =>
                JsonSerializer.Serialize(
                    new ArticlePublished { Article = article, StoredAt = Noon },
                    JsonDefaults.Options
                ) + "\n"
            );
            var response = new HttpResponseMessage(HttpStatusCode.OK)
            {
                Content = new StringContent(string.Concat(lines), Encoding.UTF8, "application/x-ndjson"),
            };
            response.Headers.Add("As-Of", Noon.ToString("O"));
            return Task.FromResult(response);
        }
    }
}
