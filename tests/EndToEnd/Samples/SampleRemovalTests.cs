using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Data.Sqlite;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Samples;

/// <summary>Removing the samples from a site on which people have begun to work, in both deployment modes.</summary>
[Trait("level", "all")]
public sealed class SampleRemovalTests
{
    private static readonly string[] Pages =
    [
        .. "/ /latest /most-read /topics /authors /corrections /news /science /sport /about /contact /fa".Split(' '),
        .. "/authors/mara-velde /topics/comets /search?q=comet /search?q=observatry /search?q=harbour".Split(' '),
    ];

    private static readonly string[] Files =
    [
        .. "/feed.xml /feed.atom /feed.json /news/feed.atom /sitemap.xml /sitemaps/news.xml /tv/mrss.xml".Split(' '),
        .. "/api/search?q=ferry /api/search?q=observatry /api/articles /api/export /api/drafts".Split(' '),
        .. "/api/articles?state=killed /api/articles?state=withdrawn /api/failed".Split(' '),
    ];

    private static readonly string[] ErasedThreadFields = ["id", "featuredIds", "erased", "changed", "evictAt"];

    [Fact]
    public async Task All_in_one_ends_like_a_site_that_never_had_samples()
    {
        await using var site = new AllInOneProcess { HasSamples = true };
        await site.InitializeAsync();
        await CheckRemovalAsync(site, site.Folder, async () =>
        {
            await site.Server.KillAsync();
            await site.RestartAsync();
        });
        Assert.False(File.Exists(Path.Combine(site.Data, "publication.json")));
    }

    [Fact]
    [Trait("duration", "long")]
    public async Task Several_processes_on_MongoDB_end_like_a_site_that_never_had_samples()
    {
        await using var site = new DistributedSite
        {
            NewsroomProcesses = 1,
            AudienceProcesses = 1,
            IsBalanced = true,
        };
        site.Settings["Ingestion__Samples"] = SampleSite.Folder;
        await site.InitializeAsync();
        await Task.WhenAll(
            site.ScaleAsync("search", 2),
            site.ScaleAsync("rendering", 2),
            site.ScaleAsync("gateway", 2)
        );
        await CheckRemovalAsync(site, site.Folder, () => site.ReplaceAsync("ingestion"));
    }

    [Fact]
    [Trait("duration", "long")]
    public async Task A_removal_is_not_reported_done_before_every_service_has_followed_and_finishes_after_a_crash()
    {
        await using var site = new DistributedSite();
        site.Settings["Ingestion__Samples"] = SampleSite.Folder;
        await site.InitializeAsync();
        var samples = await site.WaitForSamplesAsync();
        await site["rendering"].KillAsync();

        var interrupted = site.Operator.DeleteAsync("/api/samples");
        await site.ExpectAsync("the first erasure", async () =>
            (int)(await site.SendAsync(HttpMethod.Get, "/api/samples"))["articles"]! < samples.Count
        );
        await site["storage"].KillAsync();
        Assert.NotEqual(HttpStatusCode.OK, (await interrupted).StatusCode);
        await site["storage"].StartAsync();
        var unfinished = await site.Operator.DeleteAsync("/api/samples");
        Assert.Equal(HttpStatusCode.Accepted, unfinished.StatusCode);

        await site["rendering"].StartAsync();
        await site.RunAsync("samples", "remove");
        foreach (var sample in samples)
            Assert.Equal(HttpStatusCode.NotFound, await site.GetStatusAsync((string)sample["path"]!));
        var backup = await site.ReadBackupAsync();
        foreach (var part in new[] { "articles", "pictures", "live-posts", "claims", "receipts" })
            Assert.Equal((part, ""), (part, backup[part]));
    }

    [Fact]
    public async Task A_repeated_removal_erases_the_receipts_that_a_crash_of_Storage_has_left()
    {
        await using var site = new OneProcessSite { HasSamples = true };
        await site.InitializeAsync();
        await site.WaitForSamplesAsync();
        await site.RunAsync("samples", "remove");
        await site.SettleAsync();
        await using (var database = new SqliteConnection($"Data Source={site.Data}/ingestion.db;Pooling=false"))
        {
            await database.OpenAsync();
            await using var command = new SqliteCommand("UPDATE receipts SET version = 1, path = '/old'", database);
            await command.ExecuteNonQueryAsync();
        }
        Assert.Contains("/old", await site.Operator.GetStringAsync("/api/backup/receipts"));

        await site.RunAsync("samples", "remove");

        Assert.Equal("", await site.Operator.GetStringAsync("/api/backup/receipts"));
    }

    [Fact]
    public async Task The_planned_week_leaves_with_the_samples_except_a_story_that_somebody_has_changed()
    {
        await using var site = new OneProcessSite { HasSamples = true };
        await site.InitializeAsync();
        await site.WaitForSamplesAsync();
        await site.SettleAsync();
        var planned = await ListAsync();
        Assert.Equal(6, planned.Count);
        await site.SendAsync(HttpMethod.Patch, "/api/drafts/" + planned[0], new { brief = "Ours" });

        await site.RunAsync("samples", "remove");

        Assert.Equal([planned[0]], await ListAsync());

        async Task<List<string>> ListAsync()
        {
            var list = JsonNode.Parse(await site.Operator.GetStringAsync("/api/drafts?plannedSince=2020-01-01"))!;
            return [.. list["drafts"]!.AsArray().Select(draft => (string)draft!["id"]!)];
        }
    }

    private static async Task CheckRemovalAsync(TestSite site, string folder, Func<Task> restart)
    {
        await using var control = new OneProcessSite();
        await control.InitializeAsync();
        var samples = await site.WaitForSamplesAsync();
        var (edited, drafted, killed, copied) = (
            samples.Find("choir"),
            samples.Find("museum"),
            samples.Find("tides"),
            samples.Find("chess")
        );
        var (inArticle, inDraft) = (GetPicture(samples.Find("owls")), GetPicture(samples.Find("bakery")));
        var own = await AddOwnArticlesAsync(site, copied, inArticle);
        await AddOwnArticlesAsync(control, copied, await UploadAsync(control, "owls.webp"));
        var draft = await site.SendAsync(
            HttpMethod.Post,
            "/api/drafts",
            new
            {
                article = new
                {
                    headline = "Our draft",
                    body = "<p>Soon.</p>",
                    pictures = new[] { new { mediaId = inDraft } },
                },
            }
        );
        await site.SendAsync(HttpMethod.Patch, $"/api/articles/{edited["id"]}", new { standfirst = "Our own words." });
        await site.SendAsync(HttpMethod.Delete, $"/api/articles/{killed["id"]}");
        await site.SendAsync(HttpMethod.Put, $"/api/articles/{copied["id"]}/pin", new { place = 1 });
        await site.SendAsync(HttpMethod.Post, "/api/drafts", new { articleId = samples.Find("comet")["id"] });
        var opened = await site.SendAsync(HttpMethod.Post, "/api/drafts", new { articleId = drafted["id"] });
        await site.SendAsync(
            HttpMethod.Put,
            $"/api/drafts/{opened["id"]}/article",
            new { headline = "Half done", body = "<p>Ours.</p>" }
        );
        await site.ExpectAsync("the kill", async () =>
            await site.GetStatusAsync((string)killed["path"]!) == HttpStatusCode.Gone
        );
        // Fills the gateway's cache.
        foreach (var path in Pages.Concat(Files).Concat(samples.Select(sample => (string)sample["path"]!)))
            await site.GetStatusAsync(path);
        Assert.Equal("observatory", (string?)(await site.SearchAsync("q=observatry"))["suggestion"]);
        var backups = Path.Combine(folder, "backups");
        await site.RunAsync("backup", backups);
        var before = await site.ReadBackupAsync();

        var first = await site.RunAsync("samples", "remove");
        Assert.Contains($"Removed {samples.Count - 2} sample articles", first);
        Assert.Contains("Kept 2 sample articles that somebody has edited", first);
        Assert.DoesNotContain("Restart the site", first);
        foreach (var kept in new[] { edited, drafted })
        {
            Assert.Contains((string)kept["id"]!, first);
            Assert.Equal(HttpStatusCode.OK, await site.GetStatusAsync((string)kept["path"]!));
            Assert.Equal(HttpStatusCode.OK, await site.GetStatusAsync($"/media/{GetPicture(kept)}/320.jpg"));
        }
        Assert.Contains("Removed 2 sample articles", await site.RunAsync("samples", "remove", "--include-edited"));
        await AssertNoTraceAsync();
        foreach (var path in Pages.Except(["/most-read"]))
            await site.ExpectAsync($"{path} without the sample publication", async () =>
                (await control.ReadWordsAsync(path)).SequenceEqual(await site.ReadWordsAsync(path))
            );
        Assert.DoesNotContain("Oster", await site.Operator.GetStringAsync("/api/site/settings"));

        // Copies and records from before the removal arrive again, then everything is read anew.
        var acceptance = new
        {
            id = Guid.CreateVersion7(),
            receivedAt = DateTimeOffset.UtcNow,
            article = killed,
        };
        await site.SendAsync(HttpMethod.Post, "/api/backup/acceptances", acceptance);
        foreach (var part in new[] { "articles", "live-posts" })
            (
                await site.Operator.PostAsync($"/api/backup/{part}", new StringContent(before[part]))
            ).EnsureSuccessStatusCode();
        await restart();
        await site.ExpectAsync("the receipt of the repeated copy", async () =>
            await site.Operator.GetStringAsync("/api/backup/acceptances") == ""
        );
        foreach (var target in new[] { "pages", "search" })
            await site.SendAsync(HttpMethod.Post, $"/api/rebuild/{target}");
        Assert.Equal("No samples are left to remove.", (await site.RunAsync("samples", "remove")).Trim());
        await AssertNoTraceAsync();
        foreach (var path in Pages.Except(["/most-read"]))
            Assert.Equal(await control.ReadWordsAsync(path), await site.ReadWordsAsync(path));
        var again = await site.Operator.PostAsJsonAsync(
            "/api/articles",
            new
            {
                guid = "sample-comet",
                headline = "New",
                body = "<p>New.</p>",
            }
        );
        Assert.Equal(HttpStatusCode.Conflict, again.StatusCode);

        await site.RunAsync("backup", backups);
        await using var restored = new OneProcessSite();
        await restored.InitializeAsync();
        await restored.RunAsync("restore", backups);
        Assert.Equal(
            own.Order(),
            (await restored.SendAsync(HttpMethod.Get, "/api/articles"))["articles"]!
                .AsArray()
                .Select(article => (string)article!["id"]!)
                .Order()
        );
        await restored.RunAsync("backup", backups);

        async Task AssertNoTraceAsync()
        {
            var ids = samples.ConvertAll(sample => (string)sample["id"]!);
            var media = samples
                .SelectMany(sample => sample["pictures"]!.AsArray())
                .Select(picture => (string)picture!["mediaId"]!)
                .Except([inArticle, inDraft])
                .ToList();
            foreach (var sample in samples)
            {
                string[] paths = [$"{sample["path"]}", $"{sample["path"]}.ninjs.json", $"/articles/{sample["id"]}"];
                var api = " /versions /kill /posts /plans"
                    .Split(' ')
                    .Select(rest => $"/api/articles/{sample["id"]}{rest}");
                foreach (var path in paths.Concat(api))
                    Assert.Equal((path, HttpStatusCode.NotFound), (path, await site.GetStatusAsync(path)));
            }
            foreach (var medium in media)
                Assert.Equal(HttpStatusCode.NotFound, await site.GetStatusAsync($"/media/{medium}/320.jpg"));

            var outputs = await site.ReadBackupAsync();
            // Nothing but their ids stays, so that the samples cannot return.
            Assert.Equal(
                ids.Select(id => $$"""{"id":"{{id}}"}""").Order(),
                outputs["erased-articles"].Split('\n', StringSplitOptions.RemoveEmptyEntries).Order()
            );
            outputs.Remove("erased-articles");
            // Their threads keep only the id and times, so that no restore brings comments back.
            foreach (var line in outputs["audience-commentThreads"].Split('\n', StringSplitOptions.RemoveEmptyEntries))
                Assert.Empty(JsonNode.Parse(line)!.AsObject().Select(field => field.Key).Except(ErasedThreadFields));
            outputs.Remove("audience-commentThreads");
            // The audit log is never changed, so it still says that somebody worked on a sample.
            Assert.Contains((string)drafted["id"]!, outputs["newsroom-audit"]);
            outputs.Remove("newsroom-audit");
            // The counts of reads have only ids.
            outputs.Remove("reads");
            Assert.Empty(outputs["publication"]);
            foreach (var path in Files)
                outputs[path] = await site.Operator.GetStringAsync(path);
            foreach (var path in Pages.Concat(await Task.WhenAll(own.Select(site.WaitForPathAsync))))
                outputs[path] = await site.GetTextAsync(path);
            var headlines = samples.Except([copied]).Select(sample => (string)sample["headline"]!);
            // The near copy keeps the name of its story, which was made from that sample's id.
            string[] words =
            [
                .. ids.Except([(string)copied["id"]!]),
                .. media,
                .. headlines,
                "observatory",
                "Talia Brook",
                "href=\"/science\"",
            ];
            foreach (var (name, output) in outputs)
            {
                var text = WebUtility.HtmlDecode(
                    Regex.Replace(output, @"\\u[0-9A-Fa-f]{4}", escape => Regex.Unescape(escape.Value))
                );
                Assert.Equal(
                    (name, null),
                    (name, words.FirstOrDefault(word => text.Contains(word, StringComparison.Ordinal)))
                );
            }

            foreach (var id in own)
                Assert.NotNull(await site.GetArticlePageAsync(id));
            foreach (var medium in new[] { inArticle, inDraft })
                Assert.Equal(HttpStatusCode.OK, await site.GetStatusAsync($"/media/{medium}/320.jpg"));
            Assert.Equal(HttpStatusCode.OK, await site.GetStatusAsync($"/api/drafts/{draft["id"]}"));
        }
    }

    // One has a sample's picture, the other a sample's very words. From another source it would become its copy.
    private static async Task<string[]> AddOwnArticlesAsync(TestSite site, JsonNode sample, string mediaId)
    {
        const string Time = "2024-05-01T10:00:00Z";
        string[] ids =
        [
            await site.PostArticleAsync(
                new
                {
                    guid = "own",
                    headline = "The harbour reopens",
                    body = "<p>Boats are back.</p>",
                    source = new { name = "The Harbour Post" },
                    language = "en",
                    firstPublished = Time,
                    updated = Time,
                    pictures = new[] { new { mediaId } },
                }
            ),
            await site.PostArticleAsync(
                new
                {
                    guid = "sample-of-ours",
                    headline = sample["headline"],
                    body = sample["body"],
                    source = new { name = sample["source"]!["name"] },
                    language = "en",
                    firstPublished = Time,
                    updated = Time,
                }
            ),
        ];
        foreach (var id in ids)
            await site.WaitForPathAsync(id);
        return ids;
    }

    private static async Task<string> UploadAsync(TestSite site, string file)
    {
        using var content = new ByteArrayContent(
            await File.ReadAllBytesAsync(Path.Combine(SampleSite.Folder, "pictures", file))
        );
        content.Headers.ContentType = new("image/webp");
        using var response = await site.Operator.PostAsync("/api/media", content);
        return (string)(await response.Content.ReadFromJsonAsync<JsonNode>())!["id"]!;
    }

    private static string GetPicture(JsonNode sample) => (string)sample["pictures"]![0]!["mediaId"]!;
}
