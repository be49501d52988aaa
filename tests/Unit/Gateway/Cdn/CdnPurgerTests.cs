using System.Net.Http.Json;
using Broadsheet.Admin.Removals;
using Broadsheet.Contracts;
using Broadsheet.Gateway.Cdn;
using Broadsheet.Ingestion;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway.Cdn;

/// <summary>Two gateways, Ingestion's queue and a CDN that enforces its limits.</summary>
public sealed class CdnPurgerTests : IHttpClientFactory, IAsyncDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly FakeTimeProvider time = new();
    private readonly CdnOptions options = new();
    private readonly List<CdnPurger> gateways = [];
    private readonly HttpClient loopback = new(new SocketsHttpHandler { UseProxy = false });
    private readonly IngestionDatabase file;
    private readonly PurgeQueue queue;
    private MockCdn cdn = null!;

    public CdnPurgerTests()
    {
        file = new IngestionDatabase(Path.Combine(folder, "ingestion.db"));
        queue = new PurgeQueue(new SqlitePurgeStore(file.Sqlite), new SqliteRemovalStore(file.Sqlite), time);
    }

    [Theory]
    [InlineData(false, 100)]
    [InlineData(false, 500)]
    [InlineData(true, 500)]
    public async Task Every_tag_is_purged_once_whatever_its_length_and_the_batch_size(bool isFastly, int batchSize)
    {
        options.TagsPerPurge = batchSize;
        await StartAsync(isFastly);
        var section = "section:" + Uri.EscapeDataString(new string('新', 200));
        await ChangeAsync([section, .. CreateTags(600)]);
        await RunAsync(60);
        Assert.Equal(CreateTags(600).Append(CdnTags.ForPage([section])[0]).Order(), cdn.PurgedTags.Order());
        Assert.All(gateways, gateway => Assert.Null(gateway.Warning));
    }

    [Fact]
    public async Task A_kill_passes_a_flood_that_waits_for_the_rate_limit()
    {
        await StartAsync();
        await ChangeAsync(CreateTags(4_000));
        while (cdn.Throttled == 0)
        {
            Assert.True(time.GetUtcNow() - time.Start < TimeSpan.FromMinutes(5));
            await RunAsync(1);
        }
        cdn.Purges.Clear();
        await ChangeAsync(["article:killed"], "article:killed");
        await ChangeAsync(["media:killed"]);
        await RunAsync(13);
        Assert.Equal(1, cdn.Throttled);
        Assert.Equal(["article:killed", "media:killed"], cdn.Purges.First().Take(2).Order());
    }

    [Fact]
    public async Task The_configured_rate_is_kept()
    {
        (options.PurgesPerMinute, options.TagsPerPurge) = (5, 2);
        await StartAsync();
        await ChangeAsync(CreateTags(100));
        await RunAsync(60);
        Assert.InRange(cdn.Purges.Count, 4, 5);
    }

    [Fact]
    public async Task A_rejected_tag_stops_no_other_and_is_reported_until_it_passes()
    {
        await StartAsync();
        cdn.Interfere = tags => tags.Contains("article:42") ? Results.BadRequest() : null;
        await ChangeAsync(CreateTags(100));
        await RunAsync(55);
        Assert.Equal(["article:42"], CreateTags(100).Except(cdn.PurgedTags));
        Assert.All(gateways, gateway => Assert.NotNull(gateway.Warning));
        cdn.Interfere = _ => null;
        await RunAsync(65);
        Assert.Contains("article:42", cdn.PurgedTags);
        Assert.All(gateways, gateway => Assert.Null(gateway.Warning));
    }

    [Fact]
    public async Task Another_gateway_repeats_a_purge_that_the_CDN_denied_with_status_200()
    {
        await StartAsync();
        cdn.Interfere = _ => Results.Json(new { success = false });
        await ChangeAsync(["home"]);
        await RunAsync(5);
        gateways.RemoveAt(0);
        cdn.Interfere = _ => null;
        await RunAsync(30);
        Assert.Equal(["home"], cdn.PurgedTags);
    }

    [Fact]
    public async Task All_pages_are_purged_once_after_any_gateway_missed_events()
    {
        await StartAsync();
        gateways[1].QueueAllPages();
        await RunAsync(10);
        Assert.Equal(["site"], cdn.PurgedTags);
    }

    [Fact]
    public void A_page_with_too_many_tags_is_purged_by_any_article()
    {
        var tags = CdnTags.ForPage(CreateTags(3_000));
        Assert.InRange(string.Join(',', tags).Length, 15_000, 16_000);
        Assert.Equal(["home", "site"], tags.TakeLast(2));
        Assert.Equal(["section:%D8%A7/b", "site"], CdnTags.ForPage(["section:%D8%A7/b"]));
    }

    HttpClient IHttpClientFactory.CreateClient(string name) =>
        name == CdnPurger.HttpClientName
            ? loopback
            : new(new QueueEndpoint(queue)) { BaseAddress = new("http://ingestion") };

    public async ValueTask DisposeAsync()
    {
        if (cdn is not null)
            await cdn.DisposeAsync();
        loopback.Dispose();
        file.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    // systemd drops a variable whose name has a hyphen.
    [Theory]
    [InlineData("Fastly_Key")]
    [InlineData("Fastly_Key", "Fastly-Key")]
    public async Task An_underscore_in_the_name_of_a_header_stands_for_a_hyphen(params string[] names)
    {
        await StartAsync(isFastly: true);
        options.PurgeHeaders = names.ToDictionary(name => name, _ => cdn.Token);
        await ChangeAsync(["home"]);
        await RunAsync(5);
        Assert.Equal(["home"], cdn.PurgedTags);
    }

    private static string[] CreateTags(int count) =>
        [.. Enumerable.Range(0, count).Select(number => $"article:{number}")];

    private Task ChangeAsync(string[] tags, params string[] gone) =>
        queue.AddAsync(
            new PagesChanged
            {
                Tags = tags,
                Gone = gone,
                ChangedAt = time.Now(),
            },
            CancellationToken.None
        );

    private async Task StartAsync(bool isFastly = false)
    {
        cdn = new MockCdn(isFastly, time);
        await cdn.StartAsync();
        (options.PurgeAddress, options.PurgeHeaders[cdn.TokenHeader]) = (cdn.Address, cdn.Token);
        foreach (var name in new[] { "one", "two" })
            gateways.Add(
                new(
                    this,
                    Options.Create(options),
                    new ConfigurationBuilder().Build(),
                    time,
                    NullLogger<CdnPurger>.Instance
                )
                {
                    Process = name,
                }
            );
        await RunAsync(5);
        cdn.Purges.Clear();
    }

    private async Task RunAsync(int seconds)
    {
        for (; seconds > 0; seconds--)
        {
            foreach (var gateway in gateways)
                await gateway.StepAsync(CancellationToken.None);
            time.Advance(TimeSpan.FromSeconds(1));
        }
    }

    private sealed class QueueEndpoint(PurgeQueue queue) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var poll = await request.Content!.ReadFromJsonAsync<PurgePoll>(cancellationToken);
            return new() { Content = JsonContent.Create(await queue.PollAsync(poll!, cancellationToken)) };
        }
    }
}
