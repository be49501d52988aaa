using System.Diagnostics;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using RabbitMQ.Client;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Growth;

/// <summary>Two processes of Search on two nodes of OpenSearch, which are killed while articles come in.</summary>
[Trait("duration", "long")]
public sealed class OpenSearchOutageTests(ITestOutputHelper output)
{
    private const string Published = "Broadsheet.Contracts:ArticlePublished";

    // OpenSearch forgets the version of a deleted document after one minute.
    private static readonly TimeSpan ReplayDelay = TimeSpan.FromMinutes(2.5);
    private static readonly TimeSpan Recovery = TimeSpan.FromMinutes(3);

    [Fact]
    public async Task Nothing_is_lost_and_no_killed_article_returns()
    {
        var (first, second) = (LoopbackPorts.Reserve(2), LoopbackPorts.Reserve(2));
        await using var site = new SiteWithOwnServers { IsBalanced = true };
        await using var manager = ServerProcess.CreateBackingServer("opensearch", first, site.Folder, 1);
        await using var dataNode = ServerProcess.CreateBackingServer("opensearch", second, site.Folder, 2, $"{first}");
        using var cluster = new HttpClient { BaseAddress = new($"http://127.0.0.1:{first}") };
        await Task.WhenAll(manager.StartAsync(), dataNode.StartAsync());
        await WaitForBothNodesAsync();
        site.Settings["ConnectionStrings__OpenSearch"] = $"http://127.0.0.1:{second},127.0.0.1:{first}/news";
        await site.InitializeAsync();
        await site.ScaleAsync("search", 2);

        await using var broker = await new ConnectionFactory
        {
            HostName = "127.0.0.1",
            Port = site.BrokerPort,
        }.CreateConnectionAsync();
        await using var channel = await broker.CreateChannelAsync();
        var (early, earlyEvent) = await PublishAsync();
        var (late, lateEvent) = await PublishAsync();
        await WaitForBothNodesAsync();
        await using var load = SteadyLoad.Start(site, await SteadyLoad.CreatePagesAsync(site), 20, 5);
        await WaitForMoreAsync(load, 50);

        await dataNode.KillAsync();
        await early.SendAsync("DELETE");
        await WaitForHitsAsync(early, 0);
        await WaitForMoreAsync(load, 50);

        await manager.KillAsync();
        await late.SendAsync("DELETE");
        await late.WaitForPageAsync(null);
        await Doctor.AssertSaysAsync(site, "OpenSearch", "ConnectionStrings__OpenSearch");
        await Task.Delay(
            TimeSpan.FromSeconds(int.Parse(Environment.GetEnvironmentVariable("BROADSHEET_TEST_OUTAGE") ?? "30"))
        );
        await Task.WhenAll(manager.StartAsync(), dataNode.StartAsync());
        await WaitForHitsAsync(late, 0);
        var killed = Stopwatch.StartNew();
        await WaitForBothNodesAsync();
        await load.FinishAsync();
        await load.AssertNothingLostOrDoubledAsync();
        output.WriteLine(load.Summary);
        Assert.Empty(load.PageFailures);
        Assert.Empty(load.ArticleFailures);

        await Task.Delay(ReplayDelay > killed.Elapsed ? ReplayDelay - killed.Elapsed : TimeSpan.Zero);
        foreach (var old in new[] { earlyEvent, lateEvent })
            await channel.BasicPublishAsync(Published, "", false, new BasicProperties(old.BasicProperties), old.Body);
        // It follows the old events through the same queue.
        await PublishAsync();
        foreach (var story in new[] { early, late })
            Assert.Equal(0, (int)(await site.SearchAsync("q=" + story.Marker))["total"]!);
        var status = JsonNode.Parse(await site.Operator.GetStringAsync("/api/status"))!;
        Assert.Equal(0, (int)status["failedMessages"]!);

        // Returns the article once it is found, with its event as the broker delivered it.
        async Task<(TestStory, BasicGetResult)> PublishAsync()
        {
            var (story, queue) = (new TestStory(site), (await channel.QueueDeclareAsync()).QueueName);
            await channel.QueueBindAsync(queue, Published, "");
            await story.PostAsync();
            await WaitForHitsAsync(story, 1);
            var message = await site.ExpectValueAsync("its event", async () =>
                await channel.BasicGetAsync(queue, autoAck: true) is { } got
                && Encoding.UTF8.GetString(got.Body.Span).Contains(story.Marker)
                    ? got
                    : null
            );
            await channel.QueueDeleteAsync(queue);
            return (story, message);
        }

        Task WaitForHitsAsync(TestStory story, int count) =>
            site.ExpectAsync(
                $"{count} hits for {story.Id}",
                async () => (int)(await site.SearchAsync("q=" + story.Marker))["total"]! == count,
                Recovery
            );

        Task WaitForMoreAsync(SteadyLoad sender, int count)
        {
            var goal = sender.ArticleIds.Count + count;
            return site.ExpectAsync(
                $"{goal} articles in search",
                async () => (int)(await site.SearchAsync($"q=&section={sender.Section}"))["total"]! >= goal,
                Recovery
            );
        }

        Task WaitForBothNodesAsync() =>
            site.ExpectAsync(
                "two nodes with all replicas",
                async () =>
                    (
                        await cluster.GetAsync("/_cluster/health?wait_for_nodes=2&wait_for_status=green&timeout=5s")
                    ).IsSuccessStatusCode,
                Recovery
            );
    }
}
