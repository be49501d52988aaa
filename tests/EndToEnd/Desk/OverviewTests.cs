using System.Formats.Tar;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>Reads, from the gateway to the overview, across a restart and through a downloaded backup.</summary>
public sealed class OverviewTests
{
    [Fact]
    public async Task Reads_are_shown_to_those_who_reach_them_and_survive_a_restart_and_a_downloaded_backup()
    {
        // Noon is near there, so that no day ends during the test.
        var zone = $"Etc/GMT{DateTime.UtcNow.Hour - 12:+0;-0}";
        await using var origin = await StartAsync(zone);
        var site = origin.Site;
        var (ferry, match, later) = (new TestStory(site), new TestStory(site), new TestStory(site));
        await ferry.PostAsync(new { headline = "Ferry <b>runs</b> & more" });
        await match.PostAsync(new { headline = "Match won", section = "Sport" });
        await later.PostAsync(new { headline = "Market opens", embargo = DateTimeOffset.UtcNow.AddDays(2) });
        await new TestStory(site).SendWireAsync(new { ednote = "Hold until Friday" });
        await ReadAsync(site, ferry.Id, 3);
        await ReadAsync(site, match.Id, 2);

        // No report was due yet, so these reads come with the last one. The new process is another gateway.
        await site.Server.StopAsync();
        await site.RestartAsync();
        await ReadAsync(site, ferry.Id, 4);
        await site.AdvanceAsync(TimeSpan.FromHours(1));
        await site.ExpectAsync("nine reads", async () => (int)(await GetAsync(origin, "/api/reads"))["total"]! == 9);

        var report = await GetAsync(origin, "/api/reads?days=7");
        Assert.Equal([0, 0, 0, 0, 0, 0, 9], report["days"]!.AsArray().Select(day => (int)day!["reads"]!));
        Assert.Equal(
            [(ferry.Id, 7), (match.Id, 2)],
            report["articles"]!.AsArray().Select(article => ((string)article!["id"]!, (int)article["reads"]!))
        );
        Assert.Equal(2, (int)(await GetAsync(origin, $"/api/articles/{match.Id}/reads"))["total"]!);
        Assert.Equal(ferry.Id, (string?)(await GetAsync(origin, "/api/reads/hour"))["articles"]![0]!["id"]);
        Assert.Equal(0, (int)(await GetAsync(origin, "/api/reads?to=2020-01-01"))["total"]!);
        foreach (var query in (string[])["days=0", "days=401", "days=x", "limit=101", "to=3.5.2026", "to=0001-01-01"])
            Assert.Equal(400, (await ferry.SendAsync("GET /api/reads?" + query)).Status);
        Assert.Equal(404, (await ferry.SendAsync("GET /api/articles/aaaaaaaaaaaaaaaa/reads")).Status);

        using var administrator = await NewsroomClient.CreateAsync(site, "administrator");
        var page = await administrator.GetPageAsync("/newsroom/overview");
        foreach (var part in (string[])["The most were 9,", "&amp; more", "Market opens", "<b>1</b>", "no backup yet"])
            Assert.Contains(part, page);
        Assert.Contains("The most were 2,", await administrator.GetPageAsync($"/newsroom/articles/{match.Id}"));
        using var sport = await NewsroomClient.CreateAsync(site, "writer", "sport");
        page = await sport.GetPageAsync("/newsroom/overview");
        Assert.Contains("Match won", page);
        foreach (var part in (string[])["Ferry", "Market opens", "System health", "Failed messages"])
            Assert.DoesNotContain(part, page);

        using var download = await administrator.PostFormAsync("/newsroom/backups/download");
        Assert.Equal(HttpStatusCode.OK, download.StatusCode);
        await TarFile.ExtractToDirectoryAsync(await download.Content.ReadAsStreamAsync(), site.Folder, false);
        var folder = Path.Combine(site.Folder, download.Content.Headers.ContentDisposition!.FileName![..^4]);
        Assert.Contains("The last backup ended", await administrator.GetPageAsync("/newsroom/backups"));
        await using var copy = await StartAsync(zone);
        await copy.RunAsync(0, "restore", folder);
        Assert.Equal(report.ToJsonString(), (await GetAsync(copy, "/api/reads?days=7")).ToJsonString());
    }

    private static Task<StoreSite> StartAsync(string zone) => StoreSite.StartAsync("sqlite", site =>
        {
            site.Settings["Site__TimeZone"] = zone;
            return Task.CompletedTask;
        });

    private static async Task<JsonNode> GetAsync(StoreSite site, string path) =>
        (await site.Site.Operator.GetFromJsonAsync<JsonNode>(path))!;

    private static async Task ReadAsync(TestSite site, string id, int times)
    {
        var path = await site.WaitForPathAsync(id);
        for (var time = 0; time < times; time++)
            (await site.VisitAsync(path)).Dispose();
        // Neither the fast path nor the ordinary one counts a crawler.
        using var crawler = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = site.Address };
        crawler.DefaultRequestHeaders.Add("User-Agent", "Mozilla/5.0 (compatible; Examplebot/1.0)");
        crawler.DefaultRequestHeaders.Add("Accept", "text/html");
        await crawler.GetStringAsync(path);
        await crawler.GetStringAsync(path + "?from=crawler");
    }
}
