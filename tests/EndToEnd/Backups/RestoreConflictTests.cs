using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>Articles that change on both sites during a move.</summary>
public sealed class RestoreConflictTests
{
    private readonly string folder = TestEnvironment.CreateFolder("conflict-backup");

    [Theory]
    [InlineData("sqlite")]
    [InlineData("mongodb", Traits = ["level", "all"])]
    public async Task A_takedown_on_either_site_holds_until_a_later_revival(string store)
    {
        (string Steps, bool IsPublic)[] cases =
        [
            ("old:edit new:kill", false),
            ("new:kill old:edit old:edit old:edit", false),
            ("new:cancel old:edit old:edit", false),
            ("new:withdraw old:edit", false),
            ("old:cancel new:kill new:revive", false),
            ("new:cancel old:kill old:revive", false),
            ("old:kill old:revive new:kill", false),
            ("new:kill new:revive old:kill new:edit", false),
            ("new:kill old:kill old:revive", true),
            ("old:kill new:kill new:revive", true),
            ("new:cancel old:cancel old:release", true),
            ("old:edit new:edit", true),
        ];
        await using var origin = await StoreSite.StartAsync("sqlite");
        await using var copy = await StoreSite.StartAsync(store);
        var ids = await Task.WhenAll(cases.Select((_, index) => SendWireAsync(origin, $"item-{index}", "Published")));
        await origin.PublishAsync("untouched");
        await MoveAsync(origin, copy);

        foreach (var (index, (steps, _)) in cases.Index())
        foreach (var step in steps.Split(' '))
            await ChangeAsync(step[..3] == "old" ? origin : copy, ids[index], $"item-{index}", step[4..]);

        var output = await MoveAsync(origin, copy);

        foreach (var (id, (steps, isPublic)) in ids.Zip(cases))
        {
            Assert.Equal((steps, isPublic), (steps, (string?)(await ReadAsync(copy, id))["status"] == "Published"));
            await copy.Site.ExpectAsync(steps, async () =>
                (await copy.Site.GetArticlePageAsync(id) is not null) == isPublic
            );
        }
        Assert.Contains($"{cases.Length} articles changed on both sites", output);

        await ChangeAsync(copy, ids[0], "item-0", "revive");
        var before = await Task.WhenAll(ids.Select(id => ReadAsync(copy, id)));
        Assert.DoesNotContain("both sites", await MoveAsync(origin, copy));
        Assert.Equal(before, await Task.WhenAll(ids.Select(id => ReadAsync(copy, id))), JsonNode.DeepEquals);
    }

    [Theory]
    [InlineData("sqlite")]
    [InlineData("mongodb", Traits = ["level", "all"])]
    public async Task A_webhook_gets_the_version_that_results_from_changes_on_both_sites(string store)
    {
        var received = new ConcurrentQueue<string>();
        await using var server = await LocalWebServer.StartAsync(async context =>
        {
            var message = (await JsonNode.ParseAsync(context.Request.Body))!;
            received.Enqueue($"{message["type"]} {message["data"]!["version"]}");
        });
        await using var origin = await StoreSite.StartAsync("sqlite");
        await using var copy = await StoreSite.StartAsync(store);
        await origin.SendAsync("POST", "/api/webhooks", new { address = $"http://127.0.0.1:{server.Port}/" });
        var id = await origin.PublishAsync("bridge");
        // A message that the backup catches under way is repeated only after five minutes, and later ones wait for it.
        await origin.Site.ExpectAsync("the first message's receipt", async () =>
            (await origin.GetAsync("/api/backup/deliveries")).Contains("\"accepted\":", StringComparison.Ordinal)
        );
        await MoveAsync(origin, copy);
        await origin.SendAsync("DELETE", $"/api/articles/{id}");
        await WaitForAsync(origin, "article.killed 2");
        for (var edit = 0; edit < 3; edit++)
            await ChangeAsync(copy, id, "bridge", "edit");
        await WaitForAsync(copy, "article.updated 4");

        await MoveAsync(origin, copy);

        // A restored version is announced by the sweep.
        await copy.Site.AdvanceAsync(TimeSpan.FromMinutes(1));
        await WaitForAsync(copy, "article.killed 5");

        Task WaitForAsync(StoreSite sender, string message) =>
            sender.Site.ExpectAsync(message, () => Task.FromResult(received.Contains(message)));
    }

    private async Task<string> MoveAsync(StoreSite origin, StoreSite copy)
    {
        await origin.Site.ExpectAsync("all changes stored", async () =>
            await origin.GetAsync("/api/backup/acceptances") == ""
        );
        await origin.RunAsync(0, "backup", folder);
        return await copy.RunAsync(0, "restore", folder, "--continue");
    }

    private static async Task ChangeAsync(StoreSite site, string id, string guid, string verb)
    {
        var version = (int)(await ReadAsync(site, id))["version"]!;
        var headline = $"Text {version} at {site.Site.Address.Port}";
        var status = verb == "cancel" ? "Withdrawn" : "Published";
        await (
            verb switch
            {
                "edit" => site.SendAsync("PATCH", $"/api/articles/{id}", new { headline }),
                "kill" => site.SendAsync("POST", $"/api/articles/{id}/kill", new { reason = "Wrong" }),
                "revive" => site.SendAsync("POST", $"/api/articles/{id}/revive"),
                "withdraw" => site.SendAsync("PATCH", $"/api/articles/{id}", new { status = "Withdrawn" }),
                _ => SendWireAsync(site, guid, status),
            }
        );
        await site.Site.ExpectAsync(verb, async () => (int)(await ReadAsync(site, id))["version"]! > version);
    }

    private static Task<string> SendWireAsync(StoreSite site, string guid, string status) =>
        site.Site.PostArticleAsync(
            new
            {
                guid,
                status,
                headline = guid,
                source = new { name = "Wire" },
                section = "News",
                language = "en",
                body = $"<p>About {guid}.</p>",
            }
        );

    private static async Task<JsonNode> ReadAsync(StoreSite site, string id) =>
        (await site.GetAsync("/api/backup/articles"))
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonNode.Parse(line)!["versions"]!.AsArray()[^1]!["article"]!)
            .Last(article => (string?)article["id"] == id);
}
