using System.Collections.Concurrent;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Conventions;

/// <summary>A client on a bad line, against two processes of each service that it writes to.</summary>
[Trait("level", "all")]
public sealed class LostResponseTests
{
    private const int Rounds = 12;

    private static readonly string[] Services = ["ingestion", "newsroom", "audience"];

    private readonly Random random = new(7);

    [Fact]
    public async Task Each_draft_plan_member_and_sending_is_created_once()
    {
        ServerProcess.RequireBackingServers();
        using var relay = new ScriptedRelay();
        await using var site = new DistributedSite
        {
            IsBalanced = true,
            NewsroomProcesses = 2,
            AudienceProcesses = 2,
        };
        site.Settings["ConnectionStrings__Smtp"] = relay.Connection;
        await site.InitializeAsync();
        await site.ScaleAsync("ingestion", 2);
        await site.RefreshBalancersAsync();
        Assert.Equal(200, (await SendAsync(site, "PATCH /api/site/settings", new { accounts = true })).Status);
        using var letter = await TestNewsletter.CreateAsync(site);
        await letter.AddReadersAsync(1);
        var mails = new ConcurrentQueue<string>();
        relay.Reply = (step, to) =>
        {
            if (step == "END")
                mails.Enqueue(to);
            return Task.FromResult<string?>(null);
        };

        var articles = new List<string>();
        for (var round = 0; round < Rounds; round++)
        {
            // One process of each service crashes in the middle of a round.
            var crash = round % 4 == 2 ? CrashAsync(site, Services[round / 4], random.Next(300)) : Task.CompletedTask;
            var story = new TestStory(site);
            var article = new
            {
                headline = "Story " + story.Marker,
                language = "en",
                body = story.Body,
            };
            var draft = await PostAsync(site, "/api/drafts", new { article });
            var published = await PostAsync(site, $"/api/drafts/{draft["id"]}/publish", new { newsletter = letter.Id });
            articles.Add((string)published["articleId"]!);
            if ((string?)published["outcome"] == "pending")
                await WaitForOrderAsync(site, draft);
            await PostAsync(
                site,
                $"/api/articles/{articles[^1]}/plans",
                new { standfirst = "Later", time = site.Now.AddDays(1) }
            );
            await PostAsync(site, "/api/members", new { email = $"member{round}@example.org" });
            await crash;
            await WaitForOrderAsync(site, draft);
        }

        Assert.Equal(Rounds, await CountAsync(site, "/api/drafts?view=mine", "drafts"));
        Assert.Equal(0, await CountAsync(site, "/api/drafts", "drafts"));
        Assert.Equal(Rounds, await CountAsync(site, "/api/articles", "articles"));
        Assert.Equal(Rounds, await CountAsync(site, "/api/members", "members"));
        Assert.Equal(Rounds, await CountAsync(site, "/api/sendings", null));
        foreach (var id in articles)
            Assert.Equal(1, await CountAsync(site, $"/api/articles/{id}/plans", null));
        await site.ExpectAsync("the end of the sendings", async () =>
            JsonNode
                .Parse((await SendAsync(site, "GET /api/sendings")).Text)!
                .AsArray()
                .All(one => (string?)one!["state"] == "Done")
        );
        // A mail that a crashing process had claimed counts as unknown, and is not sent again.
        Assert.InRange(mails.Count, 1, Rounds);
    }

    // The newsroom itself finishes what a crash has left.
    private static Task<TimeSpan> WaitForOrderAsync(TestSite site, JsonNode draft) =>
        Poll.UntilAsync("the end of the order", async () =>
            (await SendAsync(site, $"GET /api/drafts/{draft["id"]}/order")).Text.Contains("\"isUnfinished\":false")
        );

    private static async Task CrashAsync(DistributedSite site, string service, int afterMilliseconds)
    {
        await Task.Delay(afterMilliseconds);
        var process = site.GetRunning(service)[0];
        await process.KillAsync();
        await site.ResumeAsync(process);
    }

    // The client gives up at a random moment, or loses a complete response, and then asks again.
    private async Task<JsonNode> PostAsync(TestSite site, string path, object body)
    {
        var key = Guid.NewGuid().ToString();
        var losses = Enumerable.Range(0, random.Next(1, 4)).Select(_ => random.Next(2) == 0 ? random.Next(60) : 30_000);
        var patience = new Queue<int>(losses);
        var seen = new HashSet<string>();
        var result = await Poll.ForAsync($"a response of {path}", async () =>
        {
            var isLost = patience.TryDequeue(out var milliseconds);
            var text = await TryPostAsync(site, path, body, key, isLost ? milliseconds : 30_000);
            if (text is not null)
                seen.Add(text);
            return isLost ? null : text;
        });
        Assert.Single(seen);
        return JsonNode.Parse(result)!;
    }

    private static async Task<string?> TryPostAsync(
        TestSite site,
        string path,
        object body,
        string key,
        int milliseconds
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path) { Content = JsonContent.Create(body) };
        request.Headers.Add("Idempotency-Key", key);
        using var timeout = new CancellationTokenSource(milliseconds);
        try
        {
            using var response = await site.Operator.SendAsync(request, timeout.Token);
            var text = await response.Content.ReadAsStringAsync(timeout.Token);
            if ((int)response.StatusCode >= 500 || text.Contains("idempotency.running"))
                return null;
            Assert.True(response.IsSuccessStatusCode, $"{path}: {text}");
            return text;
        }
        catch (Exception exception) when (exception is OperationCanceledException or HttpRequestException)
        {
            return null;
        }
    }

    private static async Task<int> CountAsync(TestSite site, string path, string? field)
    {
        var json = JsonNode.Parse((await SendAsync(site, "GET " + path)).Text)!;
        return (field is null ? json : json[field]!).AsArray().Count;
    }
}
