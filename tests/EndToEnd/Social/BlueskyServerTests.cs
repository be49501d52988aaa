using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Social;

/// <summary>Bluesky's own PDS, which validates each record against the official lexicons.</summary>
[Trait("level", "all"), Trait("duration", "long")]
public sealed class BlueskyServerTests
{
    private const string Handle = "ferrypost.test";

    [Fact]
    public async Task A_post_is_found_after_a_lost_response_answered_replaced_and_deleted()
    {
        var programs = Environment.GetEnvironmentVariable("BROADSHEET_TEST_BLUESKY");
        Assert.SkipWhen(programs is null, "Bluesky's server is not installed.");
        var port = LoopbackPorts.Reserve();
        using var pds = new HttpClient { BaseAddress = new($"http://127.0.0.1:{port}") };
        var folder = TestEnvironment.CreateFolder("bluesky");
        await using var server = new ServerProcess(
            "bluesky",
            $"{programs}/bin/node",
            [$"{programs}/server.js", $"{port}"],
            new Dictionary<string, string> { ["TMPDIR"] = folder },
            folder,
            async () => (await pds.GetAsync("/xrpc/_health")).IsSuccessStatusCode
        );
        await server.StartAsync();
        var token = await CreateAppPasswordAsync(pds);
        await using var proxy = await StartLosingProxyAsync(pds);
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        var picture = await TestPicture.UploadAsync(site);
        var story = picture.Story;
        var account = await story.SendAsync(
            "POST /api/social/accounts",
            new
            {
                network = "Bluesky",
                server = $"http://127.0.0.1:{proxy.Port}",
                name = Handle,
                token,
                mode = "All",
            }
        );
        Assert.True(account.Status == 200, account.Text);

        await story.PostAsync(
            new
            {
                headline = "کشتی‌ها <&>",
                standfirst = "خانواده " + string.Concat(Enumerable.Repeat("👨‍👩‍👧‍👦 سلام ", 50)),
                language = "fa",
                pictures = new[] { new { mediaId = picture.Id } },
            }
        );
        var post = Assert.Single(await WaitForAsync("کشتی‌ها <&>"))!;
        Assert.Equal("image/jpeg", (string?)post["value"]!["embed"]!["external"]!["thumb"]!["mimeType"]);

        await story.SendAsync("POST /notes", new { text = "Monday." });
        var thread = await WaitForAsync("Monday.");
        Assert.Equal(2, thread.Count);
        Assert.Equal((string?)post["cid"], (string?)thread[0]!["value"]!["reply"]!["root"]!["cid"]);

        await story.SendAsync("PATCH", new { headline = "Replaced", notes = new[] { new { text = "Tuesday." } } });
        Assert.Contains("Replaced", (string?)Assert.Single(await WaitForAsync("Tuesday."))!["value"]!["text"]);

        await story.SendAsync("POST /kill", new { reason = "Wrong" });
        await Poll.UntilAsync("the kill", async () => (await story.SendAsync("GET /kill"))["isComplete"] == "true");
        Assert.Empty(await ListAsync());

        async Task<JsonArray> ListAsync()
        {
            var path = $"/xrpc/com.atproto.repo.listRecords?repo={Handle}&collection=app.bsky.feed.post";
            return (await pds.GetFromJsonAsync<JsonNode>(path))!["records"]!.AsArray();
        }

        Task<JsonArray> WaitForAsync(string words) => Poll.ForAsync($"a record with '{words}'", async () =>
            {
                var records = await ListAsync();
                return records.Any(record => record!["value"]!["text"]!.ToString().Contains(words)) ? records : null;
            });
    }

    private static async Task<string> CreateAppPasswordAsync(HttpClient pds)
    {
        var account = await PostAsync(
            "createAccount",
            new
            {
                handle = Handle,
                email = "desk@paper.test",
                password = "of the tests",
            }
        );
        pds.DefaultRequestHeaders.Authorization = new("Bearer", (string?)account["accessJwt"]);
        var created = await PostAsync("createAppPassword", new { name = "Broadsheet" });
        pds.DefaultRequestHeaders.Authorization = null;
        return (string)created["password"]!;

        async Task<JsonNode> PostAsync(string method, object body)
        {
            using var response = await pds.PostAsJsonAsync("/xrpc/com.atproto.server." + method, body);
            var text = await response.Content.ReadAsStringAsync();
            Assert.True(response.IsSuccessStatusCode, text);
            return JsonNode.Parse(text)!;
        }
    }

    // Loses the response to the first post.
    private static Task<LocalWebServer> StartLosingProxyAsync(HttpClient pds)
    {
        var posts = 0;
        return LocalWebServer.StartAsync(async context =>
        {
            using var request = new HttpRequestMessage(
                new(context.Request.Method),
                context.Request.Path + context.Request.QueryString
            );
            if (context.Request.ContentType is { } type)
                request.Content = new StreamContent(context.Request.Body) { Headers = { { "Content-Type", type } } };
            if (context.Request.Headers.Authorization is [var authorization])
                request.Headers.Add("Authorization", authorization);
            using var response = await pds.SendAsync(request);
            if (context.Request.Path == "/xrpc/com.atproto.repo.putRecord" && Interlocked.Increment(ref posts) == 1)
                context.Abort();
            context.Response.StatusCode = (int)response.StatusCode;
            await response.Content.CopyToAsync(context.Response.Body);
        });
    }
}
