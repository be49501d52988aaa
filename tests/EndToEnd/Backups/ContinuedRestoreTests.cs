using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>A move to another site, while the old one goes on working.</summary>
public sealed partial class ContinuedRestoreTests
{
    // Fields that each site changes by itself, as it polls, delivers and writes.
    private static readonly Dictionary<string, string[]> OwnFields = new()
    {
        ["articles"] = ["revision", "announced"],
        ["live-posts"] = ["announced"],
        ["keys"] = [],
        ["sources"] = ["state"],
        ["subscribers"] = ["revision"],
        ["receipts"] = ["indexed", "visible"],
        ["pictures"] = [],
        ["killed-pictures"] = [],
    };

    [Theory]
    [InlineData("sqlite", "sqlite", 3)]
    [InlineData("sqlite", "mongodb", 1, Traits = ["level", "all"])]
    [InlineData("mongodb", "sqlite", 2, Traits = ["level", "all", "duration", "long"])]
    public async Task After_random_changes_between_backups_the_restored_site_equals_the_original(
        string from,
        string to,
        int seed
    )
    {
        await using var server = await LocalWebServer.StartAsync(context =>
            context.Response.WriteAsync("<rss version='2.0'><channel><title>Empty</title></channel></rss>")
        );
        await using var origin = await StoreSite.StartAsync(from);
        await using var copy = await StoreSite.StartAsync(to);
        var changes = new RandomChanges(origin, $"http://127.0.0.1:{server.Port}", seed);
        for (var round = 0; round < 4; round++)
        {
            await changes.ChangeAsync();
            await origin.Site.ExpectAsync("all changes stored", async () =>
                await origin.GetAsync("/api/backup/acceptances") == ""
            );
            // The last backup is in another folder, which knows nothing of the earlier ones.
            var folder = Path.Combine(origin.Site.Folder, $"backup-{round / 3}");
            await origin.RunAsync(0, "backup", folder);
            await copy.RunAsync(0, "restore", folder, "--continue");

            await copy.Site.SettleAsync();
            var (expected, actual) = (await ReadStateAsync(origin, changes), await ReadStateAsync(copy, changes));
            List<string> differences =
            [
                .. expected.Except(actual).Select(line => "- " + line),
                .. actual.Except(expected).Select(line => "+ " + line),
            ];
            Assert.True(differences.Count == 0, $"Round {round}:\n{string.Join('\n', differences)}");
        }
    }

    [Theory]
    [InlineData("sqlite")]
    [InlineData("mongodb", Traits = ["level", "all"])]
    public async Task A_kill_is_carried_over_a_change_of_the_new_site_whose_own_records_stay(string store)
    {
        await using var origin = await StoreSite.StartAsync("sqlite");
        await using var copy = await StoreSite.StartAsync(store);
        var (first, second) = (Path.Combine(origin.Site.Folder, "first"), Path.Combine(origin.Site.Folder, "second"));
        var (killed, edited) = (await origin.PublishAsync("ferry"), await origin.PublishAsync("bridge"));
        await origin.RunAsync(0, "backup", first);
        await copy.RunAsync(0, "restore", first);

        await origin.SendAsync("POST", $"/api/articles/{killed}/kill", new { reason = "Wrong" });
        foreach (var id in new[] { killed, edited })
            await copy.SendAsync("PATCH", $"/api/articles/{id}", new { headline = "Edited here" });
        await copy.SendAsync(
            "POST",
            "/api/keys",
            new { label = "Own key", scopes = "read write kill operate".Split() }
        );
        await origin.RunAsync(0, "backup", second);
        var output = await copy.RunAsync(0, "restore", second, "--continue");

        await copy.Site.ExpectAsync("the kill", async () => await copy.Site.GetArticlePageAsync(killed) is null);
        Assert.Contains("Edited here", await copy.GetAsync($"/api/articles/{edited}"));
        Assert.Contains("Own key", await copy.GetAsync("/api/keys"));
        Assert.Contains("not in the backup: keys 1.", output);
        await copy.Site.AdvanceAsync(TimeSpan.FromMinutes(1));
        await copy.Site.ExpectAsync("the announcement", async () =>
            !(await copy.GetAsync("/api/backup/articles")).Contains("\"announced\":false", StringComparison.Ordinal)
        );
        var articles = await copy.GetAsync("/api/backup/articles");
        await copy.RunAsync(0, "restore", second, "--continue");
        Assert.Equal(articles, await copy.GetAsync("/api/backup/articles"));
        Assert.Contains("later backup", await copy.RunAsync(2, "restore", first, "--continue"));
    }

    [Fact]
    public async Task A_deleted_picture_leaves_the_new_site_unless_an_article_there_has_it()
    {
        await using var origin = await StoreSite.StartAsync("sqlite");
        await using var copy = await StoreSite.StartAsync("sqlite");
        var folder = Path.Combine(origin.Site.Folder, "backup");
        var (unused, used) = (await TestPicture.UploadAsync(origin.Site), await TestPicture.UploadAsync(origin.Site));
        await origin.PublishAsync("ferry");
        await origin.RunAsync(0, "backup", folder);
        await copy.RunAsync(0, "restore", folder);
        await new TestStory(copy.Site).PostAsync(new { pictures = new[] { new { mediaId = used.Id } } });
        Assert.Equal(200, await GetStatusAsync(unused));

        await Task.WhenAll(unused.SendAsync("DELETE"), used.SendAsync("DELETE"));
        await origin.RunAsync(0, "backup", folder);
        await copy.RunAsync(0, "restore", folder, "--continue");

        Assert.Equal((404, 200), (await GetStatusAsync(unused), await GetStatusAsync(used)));

        async Task<int> GetStatusAsync(TestPicture picture)
        {
            await copy.Site.SettleAsync();
            using var response = await copy.Site.Reader.GetAsync($"/media/{picture.Id}/320.jpg");
            return (int)response.StatusCode;
        }
    }

    [Theory]
    [InlineData("sqlite")]
    [InlineData("mongodb", Traits = ["level", "all"])]
    public async Task A_pending_webhook_message_is_delivered_by_the_restored_site(string store)
    {
        var (status, received) = (503, new ConcurrentQueue<(int Status, string? Id)>());
        await using var server = await LocalWebServer.StartAsync(context =>
        {
            received.Enqueue((context.Response.StatusCode = status, context.Request.Headers["webhook-id"]));
            return Task.CompletedTask;
        });
        var folder = TestEnvironment.CreateFolder("pending-backup");
        await using (var origin = await StoreSite.StartAsync(store))
        {
            await origin.SendAsync("POST", "/api/webhooks", new { address = $"http://127.0.0.1:{server.Port}/" });
            await origin.PublishAsync("bridge");
            await origin.Site.ExpectAsync("a failed attempt", () => Task.FromResult(!received.IsEmpty));
            await origin.RunAsync(0, "backup", folder);
        }
        await using var copy = await StoreSite.StartAsync(store);
        status = 200;
        await copy.RunAsync(0, "restore", folder);
        await copy.Site.AdvanceAsync(TimeSpan.FromMinutes(5));
        await copy.Site.ExpectAsync("the message", () =>
            Task.FromResult(received.Contains((200, received.First().Id)))
        );
    }

    // The stored records, and the text that readers get of each article.
    private static async Task<List<string>> ReadStateAsync(StoreSite site, RandomChanges changes)
    {
        var state = new List<string>();
        foreach (var (part, ownFields) in OwnFields)
        foreach (var line in (await site.GetAsync($"/api/backup/{part}")).Split('\n').SkipLast(1))
        {
            var record = JsonNode.Parse(line)!;
            foreach (var entry in record["versions"]?.AsArray().ToList() ?? [record])
            {
                Array.ForEach(ownFields, field => entry!.AsObject().Remove(field));
                state.Add($"{part} {entry!.ToJsonString()}");
            }
        }
        foreach (var id in changes.ArticleIds)
        {
            var page = await site.Site.GetArticlePageAsync(id);
            var names = Names()
                .Matches(
                    page?[..page.LastIndexOf("</article>", StringComparison.Ordinal)].Split("block related")[0] ?? ""
                );
            state.Add($"page {id} {string.Join(' ', names)}");
        }
        return state;
    }

    [GeneratedRegex(@"item-\d+")]
    private static partial Regex Names();
}
