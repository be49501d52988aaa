using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>
/// Three gateways serve their pictures through outages, and drop those that are taken down.
/// <c>BROADSHEET_TEST_OUTAGE</c> sets the length of the outage in seconds.
/// </summary>
[Trait("level", "all")]
public sealed class EdgeCacheTests(ThreeGatewaySite edge, ITestOutputHelper output) : IClassFixture<ThreeGatewaySite>
{
    private static readonly TimeSpan OutageLength = TimeSpan.FromSeconds(
        int.Parse(Environment.GetEnvironmentVariable("BROADSHEET_TEST_OUTAGE") ?? "5", CultureInfo.InvariantCulture)
    );

    private static int lastWidth = 700;

    private readonly DistributedSite site = edge.Site;

    [Fact]
    public async Task Cached_pages_and_pictures_and_new_searches_are_served_without_Storage_and_MongoDB()
    {
        var (id, picture) = await PublishAsync();
        var page = await site.WaitForPathAsync(id);
        await site.ExpectAsync("the article in Search", async () =>
            (await site.SearchAsync("q=" + picture))["total"]!.GetValue<int>() == 1
        );
        // The last gateway revalidates after a second, so its copies expire during the outage.
        string[] paths = ["/", page, GetPath(picture)];
        foreach (var path in paths)
            await WaitUntilCachedAsync(path);

        await Task.WhenAll(site["storage"].KillAsync(), site["mongodb"].KillAsync());
        var (started, rounds, stale) = (Stopwatch.GetTimestamp(), 0, new HashSet<string>());
        try
        {
            while (Stopwatch.GetElapsedTime(started) < OutageLength || stale.Count < paths.Length)
            {
                Assert.True(Stopwatch.GetElapsedTime(started) < OutageLength + TestSite.DefaultTimeout, "Never stale.");
                var results = await site.Reader.GetStringAsync($"/search?q={picture}+-word{rounds++}");
                Assert.Contains($"href=\"{page}\"", results);
                Assert.Contains("href=\"/edge\"", results);
                foreach (var path in paths)
                foreach (var (status, cache) in await AskAllAsync(path))
                {
                    Assert.Equal((path, HttpStatusCode.OK), (path, status));
                    if (cache == "stale")
                        stale.Add(path);
                }
                await Task.Delay(100);
            }
            output.WriteLine(
                $"{rounds * paths.Length * edge.Gateways.Count} requests and {rounds} searches "
                    + $"in {Stopwatch.GetElapsedTime(started).TotalSeconds:0} s, none failed"
            );
        }
        finally
        {
            await site["mongodb"].StartAsync();
            await site.ResumeAsync("storage");
        }
    }

    [Fact]
    public async Task A_killed_picture_is_gone_from_three_gateways_and_each_confirms_it()
    {
        for (var round = 1; round <= 3; round++)
        {
            var (_, picture) = await PublishAsync();
            var gone = WaitUntilGoneAsync(picture);
            using var killed = await site.Operator.PostAsync($"/api/media/{picture}/kill", null);
            Assert.Equal(HttpStatusCode.OK, killed.StatusCode);
            output.WriteLine($"kill {round}: gone {(await gone).TotalMilliseconds:0} ms after the request");
            await WaitForReceiptsAsync($"/api/media/{picture}/kill");
        }
    }

    [Fact]
    public async Task A_picture_leaves_the_gateways_with_its_last_article()
    {
        var (id, picture) = await PublishAsync();
        using var killed = await site.Operator.PostAsJsonAsync($"/api/articles/{id}/kill", new { kind = "legal" });
        Assert.True(killed.IsSuccessStatusCode);
        await WaitForReceiptsAsync($"/api/articles/{id}/kill");
        Assert.All(await AskAllAsync(GetPath(picture)), answer => Assert.Equal(HttpStatusCode.Gone, answer.Status));
    }

    [Fact]
    [Trait("duration", "long")]
    public async Task A_picture_that_is_killed_while_the_broker_is_down_leaves_the_gateways()
    {
        var (_, picture) = await PublishAsync();
        await site["rabbitmq"].KillAsync();
        try
        {
            // Storage records the kill and cannot announce it.
            await site.ExpectAsync("the picture gone from all gateways", async () =>
            {
                using var unconfirmed = await site.Operator.PostAsync($"/api/media/{picture}/kill", null);
                Assert.Equal(HttpStatusCode.ServiceUnavailable, unconfirmed.StatusCode);
                return (await AskAllAsync(GetPath(picture))).All(answer => answer.Status == HttpStatusCode.Gone);
            });
        }
        finally
        {
            await site.ResumeAsync("rabbitmq");
        }
        await site.ExpectAsync("the repeated kill", async () =>
        {
            using var repeated = await site.Operator.PostAsync($"/api/media/{picture}/kill", null);
            return repeated.IsSuccessStatusCode;
        });
        await WaitForReceiptsAsync($"/api/media/{picture}/kill");
    }

    private static string GetPath(string picture) => $"/media/{picture}/320.jpg";

    // An article with a new picture, whose id is its headline. All gateways have the picture.
    private async Task<(string Id, string Picture)> PublishAsync()
    {
        var jpeg = SamplePictures.Jpeg(++lastWidth, 400);
        using var uploaded = await site.Operator.PostAsync("/api/media", new ByteArrayContent(jpeg));
        var reply = await uploaded.Content.ReadAsStringAsync();
        Assert.True(uploaded.IsSuccessStatusCode, reply);
        var picture = JsonNode.Parse(reply)!["id"]!.GetValue<string>();
        var id = await site.PostArticleAsync(
            new
            {
                headline = picture,
                section = "Edge",
                language = "en",
                body = $"<p>Words on {picture}.</p>",
                pictures = new[] { new { mediaId = picture, alt = "A square" } },
            }
        );
        await site.WaitForPathAsync(id);
        await WaitUntilCachedAsync(GetPath(picture));
        return (id, picture);
    }

    private Task WaitUntilCachedAsync(string path) =>
        site.ExpectAsync($"{path} in all caches", async () =>
            (await AskAllAsync(path)).All(answer => answer is (HttpStatusCode.OK, "hit"))
        );

    private Task<TimeSpan> WaitUntilGoneAsync(string picture) =>
        Poll.UntilAsync("the picture gone from all gateways", async () =>
            (await AskAllAsync(GetPath(picture))).All(answer => answer.Status == HttpStatusCode.Gone)
        );

    private Task WaitForReceiptsAsync(string path) =>
        site.ExpectAsync("a complete report with three gateways", async () =>
            await site.Operator.GetFromJsonAsync<JsonNode>(path) is { } report
            && report["isComplete"]!.GetValue<bool>()
            && report["targets"]!.AsArray().Count(target => (string?)target!["service"] == "gateway") == 3
        );

    private Task<(HttpStatusCode Status, string? Cache)[]> AskAllAsync(string path) =>
        Task.WhenAll(
            edge.Gateways.Select(async gateway =>
            {
                using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(gateway, path));
                request.Headers.Host = site.Address.Authority;
                using var response = await site.Reader.SendAsync(request);
                return (
                    response.StatusCode,
                    response.Headers.TryGetValues("X-Cache", out var cache) ? cache.First() : null
                );
            })
        );
}
