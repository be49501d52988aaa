using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// A drill with a real Prometheus and Alertmanager: each of seven processes is killed, a message is poisoned, a feed
/// ends and a disk is full. Each time, the right alert must arrive within two minutes, and no other alert may page
/// anybody.
/// </summary>
[Trait("duration", "long")]
public sealed class AlertDrillTests(ITestOutputHelper output)
{
    private static readonly TimeSpan AlertLimit = TimeSpan.FromMinutes(2);

    // A quiet hour. Each fault delays some articles; many faults in a busy hour would use up the month's allowance.
    private const double ArticlesPerSecond = 0.01;
    private const double PagesPerSecond = 5;

    [Fact]
    public async Task Each_fault_raises_its_alert_within_two_minutes_and_no_other_page()
    {
        Assert.SkipUnless(
            AlertmanagerServer.IsAvailable,
            "No Prometheus tools: use tests/run on Debian, or set BROADSHEET_TEST_PROMETHEUS."
        );
        await using var site = new SiteWithOwnServers();
        await using var disk = await SmallDisk.MountAsync(site.GetDataFolder("ingestion"));
        try
        {
            await site.InitializeAsync();
            await using var alertmanager = await AlertmanagerServer.StartAsync();
            await using var prometheus = await PrometheusServer.StartAsync(site.MetricsAddresses, alertmanager.Address);
            await using var load = SteadyLoad.Start(site, ["/"], PagesPerSecond, ArticlesPerSecond);
            await RunDrillAsync(site, disk, prometheus, alertmanager);
            output.WriteLine(load.Summary);
            await load.FinishAsync();
        }
        finally
        {
            foreach (var server in site.Instances)
                await server.KillAsync();
        }
    }

    private async Task RunDrillAsync(
        DistributedSite site,
        SmallDisk disk,
        PrometheusServer prometheus,
        AlertmanagerServer alertmanager
    )
    {
        var isGone = false;
        await using var publisher = await LocalWebServer.StartAsync(context =>
        {
            context.Response.StatusCode = isGone ? StatusCodes.Status410Gone : StatusCodes.Status200OK;
            context.Response.ContentType = "application/rss+xml";
            return context.Response.WriteAsync("<rss version='2.0'><channel><title>Feed</title></channel></rss>");
        });
        using var added = await site.Operator.PostAsJsonAsync(
            "/api/sources",
            new
            {
                policy = TestSite.AgencyPolicy,
                name = "Courier",
                address = $"http://127.0.0.1:{publisher.Port}/feed.xml",
            }
        );
        var source = JsonNode.Parse(await added.Content.ReadAsStringAsync())!["id"]!.GetValue<string>();
        var article = await site.PostArticleAsync(Article("First words"));
        await site.WaitForPathAsync(article);

        // Faults that do not hide each other are caused at the same time.
        await RunFaultAsync(
            alertmanager,
            [new("tickets", "MessagesFailed", ""), new("tickets", "SourcesGivenUp", ""), new("pager", "DiskFull", "")],
            async () =>
            {
                await DamageArticleAsync(site, article);
                await site.PostArticleAsync(Article("Second words"));
                isGone = true;
                (await site.Operator.PostAsync($"/api/sources/{source}/poll", null)).Dispose();
                disk.Fill();
            },
            () =>
            {
                disk.Clear();
                return Task.CompletedTask;
            }
        );
        foreach (var service in new[] { "ingestion", "storage", "search", "rendering" })
            await RunWithoutAsync(service, new("tickets", "ServiceDown", service));
        await RunWithoutAsync("gateway", new("pager", "GatewayDown", ""));
        await RunWithoutAsync("rabbitmq", new("tickets", "BrokerUnreachable", ""));
        // Without broker and database at once, pages do fail after two minutes.
        await site.ExpectAsync("every process on the broker again", () =>
            prometheus.HasDataAsync("min(broadsheet_bus_connected) == 1")
        );
        await RunWithoutAsync("mongodb", new("tickets", "DatabaseUnreachable", ""));

        Task RunWithoutAsync(string name, AlertmanagerServer.Notification expected) =>
            RunFaultAsync(alertmanager, [expected], site[name].KillAsync, site[name].StartAsync);
    }

    private async Task RunFaultAsync(
        AlertmanagerServer alertmanager,
        AlertmanagerServer.Notification[] expected,
        Func<Task> begin,
        Func<Task> end
    )
    {
        var before = alertmanager.Notifications.Count;
        var started = Stopwatch.GetTimestamp();
        await begin();
        var pending = expected.ToList();
        while (pending.Count > 0 && Stopwatch.GetElapsedTime(started) < AlertLimit)
        {
            await Task.Delay(200);
            foreach (var alert in pending.Intersect(alertmanager.Notifications.Skip(before)).ToList())
            {
                output.WriteLine($"{alert} after {Stopwatch.GetElapsedTime(started).TotalSeconds:0} s");
                pending.Remove(alert);
            }
        }
        await end();
        Assert.Empty(pending);
        Assert.Empty(
            alertmanager.Notifications.Skip(before).Where(alert => alert.Receiver == "pager").Except(expected)
        );
    }

    private static object Article(string headline) =>
        new
        {
            guid = "drill",
            section = "Drill",
            language = "en",
            headline,
            body = $"<p>{headline}.</p>",
        };

    // Makes every change of the stored article fail.
    private static async Task DamageArticleAsync(DistributedSite site, string id)
    {
        TestEnvironment.MarkDamaged(site.Folder);
        using var client = new MongoClient(site.MongoConnection);
        await client
            .GetDatabase("broadsheet-storage")
            .GetCollection<BsonDocument>("articles")
            .UpdateOneAsync(
                new BsonDocument("_id", id),
                new BsonDocument("$set", new BsonDocument("storedAt", "never"))
            );
    }
}
