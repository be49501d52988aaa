using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>
/// A newsroom that moves from all-in-one on SQLite to separate processes on MongoDB, and goes down there.
/// </summary>
[Trait("level", "all")]
public sealed class NewsroomBackupTests
{
    [Fact]
    public async Task People_and_drafts_move_to_a_cluster_whose_readers_do_not_depend_on_the_newsroom()
    {
        ServerProcess.RequireBackingServers();
        await using var cluster = new DistributedSite
        {
            NewsroomProcesses = 1,
            HostedServices = ["storage", "search", "rendering"],
        };
        cluster.Settings["Site__Mirrors__1"] = $"http://127.0.0.2:{cluster.Address.Port}";
        var starting = cluster.InitializeAsync().AsTask();
        await using var origin = await StoreSite.StartAsync("sqlite");
        await starting;
        var folder = Path.Combine(origin.Site.Folder, "backup");
        using var administrator = await NewsroomClient.CreateAsync(origin.Site, "administrator");
        var article = await origin.PublishAsync("moved");
        var (kept, deleted) = (await CreateDraftAsync(administrator), await CreateDraftAsync(administrator));
        Assert.Contains("newsroom-people 1", await origin.RunAsync(0, "backup", folder));

        var firstLink = await cluster.Operator.PostAsync("/api/people/first-link", null);
        var firstUrl = (string)JsonNode.Parse(await firstLink.Content.ReadAsStringAsync())!["url"]!;
        using var local = await NewsroomClient.CreateAsync(cluster, "writer");
        await AssertMissingNewsroomIsReportedAsync(cluster, folder);
        Assert.NotNull(await cluster.GetArticlePageAsync(article));
        Assert.Equal(HttpStatusCode.OK, (await cluster.Reader.GetAsync(firstUrl)).StatusCode);
        await RunAsync(cluster, 0, "restore", folder, "--continue");
        Assert.Contains("Not yet for readers", (await local.GetJsonAsync(deleted)).ToJsonString());

        await administrator.SendJsonAsync(HttpMethod.Put, kept + "/article", new { headline = "Rewritten" });
        await administrator.SendJsonAsync(HttpMethod.Patch, kept, new { brief = "Ask", plannedDay = "2071-05-17" });
        await administrator.SendJsonAsync(HttpMethod.Patch, deleted, new { state = "Binned" });
        await administrator.SendJsonAsync(HttpMethod.Delete, deleted);
        using var later = await NewsroomClient.CreateAsync(origin.Site, "editor");
        await origin.RunAsync(0, "backup", folder);
        var restored = await RunAsync(cluster, 0, "restore", folder, "--continue");
        Assert.Matches("keeps records that are not in the backup: .*newsroom-people 1", restored);
        foreach (var person in new[] { administrator, later, local })
        {
            using var client = new NewsroomClient(cluster.Address);
            await client.SubmitAsync(
                "/newsroom/sign-in",
                ("email", person.Email),
                ("password", NewsroomClient.Password)
            );
            Assert.Contains("Rewritten", (await client.GetJsonAsync(kept)).ToJsonString());
            Assert.Matches(
                "(?s)Rewritten.*>Ask<",
                await client.GetPageAsync("/newsroom/calendar?view=list&day=2071-05-17")
            );
            Assert.Equal(HttpStatusCode.NotFound, (await client.Http.GetAsync(deleted)).StatusCode);
        }
        // Whoever saw the new site's log must not become an administrator of the restored one.
        Assert.Equal(HttpStatusCode.Gone, (await cluster.Reader.GetAsync(firstUrl)).StatusCode);

        var second = Path.Combine(cluster.Folder, "backup");
        Assert.Contains("newsroom-people 3", await RunAsync(cluster, 0, "backup", second));
        await AssertOutageIsContainedAsync(cluster, second, article);
    }

    // Ingestion decides which parts a site has.
    private static async Task AssertMissingNewsroomIsReportedAsync(DistributedSite cluster, string folder)
    {
        var complete = cluster["ingestion"];
        await complete.KillAsync();
        var without = cluster.AddInstance("ingestion", "Services__newsroom", "");
        await without.StartAsync();
        Assert.DoesNotContain("newsroom", await cluster.Operator.GetStringAsync("/api/status"));
        var output = await RunAsync(cluster, 1, "restore", folder);
        Assert.Contains("partly restored", output);
        Assert.Contains("The site has no newsroom", output);
        Assert.Contains("the site has no newsroom", await RunAsync(cluster, 2, "backup", folder));
        await without.KillAsync();
        await complete.StartAsync();
    }

    private static async Task AssertOutageIsContainedAsync(DistributedSite cluster, string folder, string article)
    {
        using var prometheus = new HttpClient();
        Assert.Matches(
            "http_server_request_duration_seconds_count{[^}]*http_route=\"/newsroom/sign-in\"",
            await prometheus.GetStringAsync(new Uri(cluster.MetricsAddresses["newsroom"], "/metrics"))
        );
        Assert.Matches("newsroom +ready", (await CommandLine.RunAsync(cluster, "status")).Output);
        Assert.Contains("newsroom", await RunAsync(cluster, 0, "config"));

        await cluster["newsroom"].KillAsync();
        Assert.Contains("newsroom is not responding", await RunAsync(cluster, 2, "backup", folder));
        Assert.Contains("1 generation", await RunAsync(cluster, 0, "backup", "verify", folder));
        await Doctor.AssertSaysAsync(cluster, "The service newsroom does not answer", "Services__newsroom");
        await cluster.WaitForPathAsync(
            await cluster.PostArticleAsync(
                new
                {
                    guid = "meanwhile",
                    language = "en",
                    headline = "Published meanwhile",
                    body = "<p>Words.</p>",
                }
            )
        );
        var kill = $"/api/articles/{article}/kill";
        (await cluster.Operator.PostAsJsonAsync(kill, new { reason = "Wrong" })).EnsureSuccessStatusCode();
        await cluster.ExpectAsync("a complete kill report", async () =>
            (bool)JsonNode.Parse(await cluster.Operator.GetStringAsync(kill))!["isComplete"]!
        );
    }

    private static async Task<string> CreateDraftAsync(NewsroomClient person)
    {
        var article = new { headline = "Not yet for readers" };
        return $"/newsroom/api/drafts/{(await person.PostJsonAsync("/newsroom/api/drafts", new { article }))["id"]}";
    }

    private static async Task<string> RunAsync(TestSite site, int exitCode, params string[] arguments)
    {
        var result = await CommandLine.RunAsync(site, arguments).WaitAsync(TimeSpan.FromMinutes(3));
        Assert.True(result.ExitCode == exitCode, $"{arguments[0]} ended with {result.ExitCode}: {result.Output}");
        return result.Output;
    }
}
