using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>
/// Changes of editors reach three gateways and outlast failures. The test prints how long each change took;
/// <c>BROADSHEET_TEST_ROUNDS</c> sets how many there are.
/// </summary>
[Trait("level", "all")]
public sealed class PublicationChangeTests(ITestOutputHelper output) : IAsyncLifetime
{
    private readonly DistributedSite site = new() { NewsroomProcesses = 1, HostedServices = ["search"] };
    private Uri[] gateways = [];

    public async ValueTask InitializeAsync()
    {
        ServerProcess.RequireBackingServers();
        // No check of a mirror may leave this machine.
        site.Settings["Site__Mirrors__1"] = $"http://127.0.0.2:{site.Address.Port}";
        await site.InitializeAsync();
        gateways = [site.Address, .. await Task.WhenAll(site.StartGatewayAsync(), site.StartGatewayAsync())];
    }

    public ValueTask DisposeAsync() => site.DisposeAsync();

    [Fact]
    public async Task A_setting_a_front_and_an_ended_right_reach_all_gateways_and_survive_outage_rebuild_and_restore()
    {
        var rounds = int.TryParse(Environment.GetEnvironmentVariable("BROADSHEET_TEST_ROUNDS"), out var set) ? set : 5;
        var (rights, headline, picture, path) = ("", "", "", "");
        for (var round = 1; round <= rounds; round++)
        {
            (rights, headline) = ($"Rights of round {round}.", $"Own headline {round}.");
            (var id, picture, path) = await PublishAsync(round);
            var setting = await TimeAsync(
                ["/", path],
                () => SendAsync("PATCH", "/api/site/settings", new { rights }),
                page => page.Contains(rights)
            );
            var slots = new[] { new { articleId = id, headline } };
            var front = await SendAsync("GET", "/api/site/fronts/home");
            front = await SendAsync("PUT", "/api/site/fronts/home/draft", new { slots }, front["version"]);
            var launch = await TimeAsync(
                ["/"],
                () => SendAsync("POST", "/api/site/fronts/home/launches", new { }, front["version"]),
                page => page.Contains(headline)
            );
            // Timed from the end of the right, which no request announces.
            var end = DateTimeOffset.UtcNow.AddSeconds(2);
            await SendAsync("PATCH", $"/api/media/{picture}", new { rightsEnd = end });
            await WaitForAllAsync(["/", path, $"/media/{picture}/320.jpg"], page => IsWithout(page, picture));
            var right = DateTimeOffset.UtcNow - end;
            Assert.True(right > -TimeSpan.FromMilliseconds(1), "The picture went before its right ended.");
            output.WriteLine(
                $"round {round}: setting {setting.TotalMilliseconds:0} ms, front {launch.TotalMilliseconds:0} ms, "
                    + $"ended right {right.TotalMilliseconds:0} ms"
            );
        }
        await SendAsync("POST", "/api/site/redirects", new { from = "/old-page", to = path });
        await site.ExpectAsync("the redirect", async () => await AskAsync(site.Address, "/old-page") == "301");
        var backup = Path.Combine(site.Folder, "backup");
        Assert.Equal(0, (await CommandLine.RunAsync(site, "backup", backup)).ExitCode);
        Assert.Equal(0, (await CommandLine.RunAsync(site, "rebuild", "pages")).ExitCode);
        await AssertShownAsync(site.Address);

        // Rendering and Storage start again while nobody can tell them the records. A new gateway has no cache.
        ServerProcess[] restarted = [site["rendering"], site["storage"]];
        await Task.WhenAll(site.Newsrooms.Concat(restarted).Append(site["ingestion"]).Select(one => one.KillAsync()));
        await site.ResumeAsync([.. restarted]);
        await AssertShownAsync(await site.StartGatewayAsync());

        await using var restored = await StoreSite.StartAsync("sqlite");
        await restored.RunAsync(0, "restore", backup);
        await restored.Site.ExpectAsync("the restored front", async () =>
            (await restored.Site.Reader.GetStringAsync("/")).Contains(headline)
        );
        await AssertShownAsync(restored.Site.Address, restored.Site);

        async Task AssertShownAsync(Uri gateway, TestSite? of = null)
        {
            var (home, article) = (await AskAsync(gateway, "/", of), await AskAsync(gateway, path, of));
            Assert.Contains(headline, home);
            Assert.All([home, article], page => Assert.Contains(rights, page));
            Assert.All([home, article], page => Assert.DoesNotContain($"/media/{picture}", page));
            Assert.Equal("410", await AskAsync(gateway, $"/media/{picture}/320.jpg", of));
            Assert.Equal("301", await AskAsync(gateway, "/old-page", of));
        }
    }

    private static bool IsWithout(string page, string picture) =>
        page == "410" || (page.Contains("</html>") && !page.Contains($"/media/{picture}"));

    private async Task<(string Id, string Picture, string Path)> PublishAsync(int round)
    {
        using var file = new ByteArrayContent(SamplePictures.Jpeg(700 + round, 400));
        using var uploaded = await site.Operator.PostAsync("/api/media", file);
        var picture = (string)(await uploaded.Content.ReadFromJsonAsync<JsonNode>())!["id"]!;
        var id = await site.PostArticleAsync(
            new
            {
                headline = $"Report {round}",
                language = "en",
                body = $"<p>Words of round {round}.</p>",
                pictures = new[] { new { mediaId = picture, alt = "A square" } },
            }
        );
        var path = await site.WaitForPathAsync(id);
        await WaitForAllAsync([path], page => page.Contains($"/media/{picture}"));
        await WaitForAllAsync([$"/media/{picture}/320.jpg"], page => page.Length > 3);
        return (id, picture, path);
    }

    // The pages are cached first, so that only an eviction can change them.
    private async Task<TimeSpan> TimeAsync(string[] paths, Func<Task> change, Func<string, bool> isChanged)
    {
        await WaitForAllAsync(paths, page => page.Contains("</html>") && !isChanged(page));
        var start = Stopwatch.GetTimestamp();
        await change();
        await WaitForAllAsync(paths, isChanged);
        return Stopwatch.GetElapsedTime(start);
    }

    private Task WaitForAllAsync(string[] paths, Func<string, bool> isRight) =>
        site.ExpectAsync($"{string.Join(" and ", paths)} on all gateways", async () =>
            (await Task.WhenAll(gateways.SelectMany(at => paths.Select(path => AskAsync(at, path))))).All(isRight)
        );

    // The content, or any other status than 200.
    private async Task<string> AskAsync(Uri gateway, string path, TestSite? of = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(gateway, path));
        request.Headers.Host = (of ?? site).Address.Authority;
        using var response = await (of ?? site).Reader.SendAsync(request);
        return response.StatusCode == HttpStatusCode.OK
            ? System.Text.Encoding.UTF8.GetString(await response.Content.ReadAsByteArrayAsync())
            : $"{(int)response.StatusCode}";
    }

    private async Task<JsonNode> SendAsync(string method, string path, object? body = null, JsonNode? version = null)
    {
        using var request = new HttpRequestMessage(new(method), path);
        request.Content = body is null ? null : JsonContent.Create(body);
        if (version is not null)
            request.Headers.IfMatch.Add(new($"\"{version}\""));
        using var response = await site.Operator.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, $"{method} {path}: {text}");
        return JsonNode.Parse(text)!;
    }
}
