using System.Diagnostics;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Gateway.Cdn;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>Kills and revoked keys with several processes of each service.</summary>
[Trait("duration", "long")]
[Trait("level", "all")]
public sealed class RemovalReceiptTests(ITestOutputHelper output)
{
    // Storage, the read model and the hub, which their processes share, three gateways and two Search processes.
    private const int Targets = 3 + 3 + 2;

    // Ten new processes compile their code during the first rounds.
    private static readonly int WarmUpRounds = MeasuredTimes.Rounds / 4;

    [Fact]
    public async Task Every_process_confirms_a_kill_and_one_that_is_down_is_named()
    {
        await using var site = new DistributedSite { IsBalanced = true };
        await site.InitializeAsync();
        await Task.WhenAll(
            new[] { "gateway", "gateway", "search", "rendering", "ingestion" }.Select(site.StartInstanceAsync)
        );
        using var client = CreateClient(site, site.Key);
        var first = await PostAsync(site, 0);
        await KillAsync(client, first);
        await site.ExpectAsync("the first report of all processes", async () =>
            (await GetReportAsync(client, first))?["targets"]!.AsArray().Count == Targets
        );

        var times = new MeasuredTimes();
        for (var round = 1; round <= WarmUpRounds + MeasuredTimes.Rounds; round++)
        {
            var id = await PostAsync(site, round);
            var started = Stopwatch.GetTimestamp();
            await KillAsync(client, id);
            var report = await site.ExpectValueAsync("all receipts", async () =>
                await GetReportAsync(client, id) is { } state && state["isComplete"]!.GetValue<bool>() ? state : null
            );
            if (round > WarmUpRounds)
                times.Add(Stopwatch.GetElapsedTime(started));
            Assert.Equal(Targets, report["targets"]!.AsArray().Count);
        }
        output.WriteLine($"From the request to the last of {Targets} receipts, {times}");

        var last = await PostAsync(site, WarmUpRounds + MeasuredTimes.Rounds + 1);
        var gateway = site["gateway"];
        await gateway.FreezeAsync();
        await KillAsync(client, last);
        await site.ExpectAsync("only the frozen gateway left", async () =>
            await GetReportAsync(client, last) is { } state
            && state["targets"]!
                .AsArray()
                .Where(target => target!["state"]!.GetValue<string>() != "done")
                .Select(target => target!["service"]!.GetValue<string>())
                .SequenceEqual(["gateway"])
        );
        await gateway.ThawAsync();
        await site.ExpectAsync("its receipt after it woke up", async () =>
            (await GetReportAsync(client, last))?["isComplete"]!.GetValue<bool>() == true
        );
    }

    [Fact]
    public async Task A_kill_completes_with_a_CDN_that_only_the_new_gateways_know()
    {
        await using var cdn = new MockCdn(isFastly: true, TimeProvider.System) { Token = "" };
        await cdn.StartAsync();
        await using var site = new DistributedSite { IsBalanced = true };
        await site.InitializeAsync();
        var (id, old) = (await PostAsync(site, 0), site["gateway"]);
        for (var count = 0; count < 2; count++)
            await site.AddInstance("gateway", "Cdn__PurgeAddress", cdn.Address).StartAsync();
        await old.StopAsync();
        using var client = CreateClient(site, site.Key);
        await KillAsync(client, id);
        await site.ExpectAsync("a complete report", async () =>
            (await GetReportAsync(client, id))?["isComplete"]!.GetValue<bool>() == true
        );
        Assert.Contains("article:" + id, cdn.PurgedTags);
        Assert.Single(cdn.PurgedTags, "site");
    }

    [Fact]
    public async Task A_revoked_key_opens_nothing_in_any_process()
    {
        await using var site = new DistributedSite { IsBalanced = true };
        await site.InitializeAsync();
        await site.StartInstanceAsync("ingestion");
        using var made = await site.Operator.PostAsJsonAsync(
            "/api/keys",
            new { label = "guest", scopes = "read write kill operate".Split() }
        );
        var key = JsonNode.Parse(await made.Content.ReadAsStringAsync())!;
        // Both processes have seen it.
        for (var request = 0; request < 20; request++)
            Assert.Equal(HttpStatusCode.OK, await TryAsync());

        using var revoked = await site.Operator.DeleteAsync($"/api/keys/{key["id"]}");
        Assert.True(revoked.IsSuccessStatusCode);
        var started = Stopwatch.GetTimestamp();
        var (last, refusals) = (started, 0);
        await site.ExpectAsync("50 refusals one after the other", async () =>
        {
            if (await TryAsync() == HttpStatusCode.Unauthorized)
                return ++refusals == 50;
            (last, refusals) = (Stopwatch.GetTimestamp(), 0);
            return false;
        });
        output.WriteLine(
            $"The revoked key was last accepted {Stopwatch.GetElapsedTime(started, last).TotalMilliseconds:0} ms later"
        );

        async Task<HttpStatusCode> TryAsync()
        {
            // A connection of its own each time, so that the requests reach both processes.
            using var client = CreateClient(site, key["key"]!.GetValue<string>());
            using var answer = await client.GetAsync("/api/articles?limit=1");
            return answer.StatusCode;
        }
    }

    private static async Task<string> PostAsync(TestSite site, int number)
    {
        var id = await site.PostArticleAsync(
            new
            {
                guid = $"receipt-{number}",
                headline = $"Receipt {number}",
                language = "en",
                body = $"<p>Number {number}.</p>",
            }
        );
        await site.WaitForPathAsync(id);
        return id;
    }

    // Sent to Ingestion directly, because one gateway is frozen.
    private static HttpClient CreateClient(DistributedSite site, string key)
    {
        var client = new HttpClient { BaseAddress = site.GetInternalAddress("ingestion") };
        client.DefaultRequestHeaders.Add("Broadsheet-Token", DistributedSite.ServiceToken);
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", key);
        return client;
    }

    private static async Task KillAsync(HttpClient client, string id)
    {
        using var answer = await client.PostAsync($"/api/articles/{id}/kill", null);
        Assert.Equal(HttpStatusCode.Accepted, answer.StatusCode);
    }

    private static async Task<JsonNode?> GetReportAsync(HttpClient client, string id)
    {
        using var answer = await client.GetAsync($"/api/articles/{id}/kill");
        return answer.IsSuccessStatusCode ? JsonNode.Parse(await answer.Content.ReadAsStringAsync()) : null;
    }
}
