using System.IO.Compression;
using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Samples;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Microsoft.AspNetCore.Http;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// Erasing a killed article. A marker word is put wherever its text can be, and must be nowhere after.
/// </summary>
public sealed class ErasureTests
{
    private const string Marker = "quokkagate";
    private const string Text =
        $"<p>The {Marker} affair reached the council on Tuesday, when engineers showed that the northern pier of the "
        + "bridge had been cracked for years. Traffic is led over the old ford until the repairs are done, the city "
        + "said, and the ferry will run every twenty minutes from early morning until well after midnight.</p>";

    [Theory]
    [InlineData("sqlite")]
    [InlineData("mongodb", Traits = ["level", "all"])]
    public async Task No_word_of_it_stays_or_comes_back(string database)
    {
        var feedHeadline = $"Wire on {Marker}";
        await using var server = await LocalWebServer.StartAsync(context =>
            context.Response.WriteAsync(
                $"<rss version='2.0'><channel><title>Wire</title><item><guid isPermaLink='false'>1</guid><title>"
                    + $"{feedHeadline}</title><description><![CDATA[{Text}]]></description></item></channel></rss>"
            )
        );
        await using var store = await StoreSite.StartAsync(database);
        var (site, folder) = (store.Site, Path.Combine(store.Site.Folder, "backup"));
        using var administrator = await NewsroomClient.CreateAsync(site, "administrator");
        using var editor = await NewsroomClient.CreateAsync(site, "editor");
        await store.SendAsync("POST", "/api/webhooks", new { address = $"http://127.0.0.1:{server.Port}/hook" });
        var (own, shared, killed) = (await UploadAsync(320), await UploadAsync(330), await UploadAsync(340));
        var other = await store.PublishAsync("other");
        await store.SendAsync("PATCH", $"/api/articles/{other}", new { pictures = new[] { new { mediaId = shared } } });
        var article = new
        {
            guid = "affair",
            kind = "Live",
            headline = $"The {Marker} affair",
            section = "News",
            language = "en",
            body = Text,
            topics = new[] { Marker },
            pictures = new[] { own, shared, killed }.Select(mediaId => new { mediaId, caption = Marker }),
        };
        var id = await site.PostArticleAsync(article);
        var (path, api, page) = (await site.WaitForPathAsync(id), $"/api/articles/{id}", $"/newsroom/articles/{id}");
        var source = await store.SendAsync(
            "POST",
            "/api/sources",
            new
            {
                policy = TestSite.AgencyPolicy,
                name = "Wire",
                address = $"http://127.0.0.1:{server.Port}/feed",
            }
        );
        var copy = await site.ExpectValueAsync("the source's copy", async () =>
            (await store.GetAsync("/api/backup/receipts"))
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(line => JsonNode.Parse(line)!)
                .FirstOrDefault(receipt => (string?)receipt["partOf"] == id)
                ?["id"]?.ToString()
        );
        await store.SendAsync("PATCH", api, new { headline = $"More on {Marker}" });
        await store.SendAsync("POST", api + "/notes", new { kind = "Correction", text = Marker });
        await store.SendAsync("POST", api + "/plans", new { time = "2100-01-01T00:00:00Z", headline = Marker });
        await store.SendAsync("POST", api + "/posts", new { body = $"<p>{Marker}</p>" });
        await store.SendAsync("POST", $"/api/media/{killed}/kill", new { reason = "No licence" });
        await store.SendAsync("POST", "/api/drafts", new { articleId = id });
        await AddRecordsAsync(store, id);

        Assert.Contains("Kill it first", await store.RunAsync(2, "erase", id, "--yes"));
        var seen = $"{(await site.GetReceiptsAsync(id))["version"]}-published";
        (string, string)[] kill = [("kind", "Editorial"), ("reason", Marker), ("note", Marker), ("confirm", "on")];
        await editor.SubmitAsync(page + "/kill", [("seen", seen), .. kill]);
        await store.RunAsync(0, "backup", folder);
        string[] holders =
        [
            .. "articles live-posts receipts reviews changes failed-messages deliveries sources".Split(' '),
            .. "source-notes mediaEntries newsroom-drafts newsroom-audit".Split(' '),
        ];
        Assert.Equal(holders.Order(), await FindInBackupAsync(folder));
        Assert.NotEmpty(await FindInDatabasesAsync(site));

        Assert.DoesNotContain("/erase", await editor.GetPageAsync(page));
        Assert.Contains("/erase", await administrator.GetPageAsync(page));
        Assert.Equal(
            HttpStatusCode.Forbidden,
            (await editor.PostFormAsync(page + "/erase", ("confirm", "on"))).StatusCode
        );
        Assert.Equal(
            HttpStatusCode.BadRequest,
            (await administrator.PostFormAsync(page + "/erase", ("seen", ""))).StatusCode
        );
        Assert.Contains("--yes", await store.RunAsync(2, "erase", id));
        Assert.Contains(Marker, await store.GetAsync(api));
        using var erased = await administrator.PostFormAsync(page + "/erase", ("confirm", "on"));
        Assert.Contains("The article is erased", await erased.Content.ReadAsStringAsync());
        Assert.Contains("article.erased", await store.GetAsync("/api/backup/newsroom-audit"));
        await AssertErasedAsync(store);

        // Neither its own sender, nor another one with the same text, nor the source with new words brings it back.
        foreach (var again in new[] { article, article with { guid = "another" } })
            Assert.Equal(
                HttpStatusCode.Conflict,
                (await site.Operator.PostAsJsonAsync("/api/articles", again)).StatusCode
            );
        feedHeadline = $"News on {Marker}";
        await store.SendAsync("POST", source + "/poll");
        Assert.Equal(HttpStatusCode.NotFound, (await site.Operator.PostAsync(api + "/revive", null)).StatusCode);
        Assert.Contains("is erased", await store.RunAsync(0, "erase", id, "--yes"));
        await AssertErasedAsync(store);

        await store.RunAsync(0, "backup", folder);
        Assert.Empty(await FindInBackupAsync(folder));
        var older = (string)
            JsonNode.Parse(await store.RunAsync(0, "backup", "list", folder, "--json"))![1]!["generation"]!;
        await store.RunAsync(0, "restore", folder, "--generation", older, "--continue");
        await AssertErasedAsync(store);
        await using var fresh = await StoreSite.StartAsync("sqlite");
        await fresh.RunAsync(0, "restore", folder, "--generation", older);
        await AssertErasedAsync(fresh);

        async Task AssertErasedAsync(StoreSite where)
        {
            await where.Site.WaitForPathAsync(other);
            await where.Site.ExpectAsync("the tombstone's page", async () =>
                await where.Site.GetStatusAsync($"/articles/{copy}") == HttpStatusCode.Gone
                && !(await where.Site.GetTextAsync(path)).Contains($">{Marker}<")
            );
            Assert.Empty(await FindInDatabasesAsync(where.Site));
            foreach (var url in new[] { path, path + ".ninjs.json", $"/articles/{id}" })
                Assert.Equal((url, HttpStatusCode.Gone), (url, await where.Site.GetStatusAsync(url)));
            foreach (var url in new[] { api, api + "/versions", api + "/posts", $"/api/backup/pictures/{own}" })
                Assert.Equal((url, HttpStatusCode.NotFound), (url, await where.Site.GetStatusAsync(url)));
            Assert.Equal(HttpStatusCode.OK, await where.Site.GetStatusAsync($"/api/backup/pictures/{shared}"));
            Assert.Contains(killed, await where.GetAsync("/api/backup/killed-pictures"));
            Assert.Contains(id, await where.GetAsync("/api/export"));
            Assert.Contains(id, await where.Site.GetTextAsync("/feed.atom"));
            Assert.Equal(0, (int)(await where.Site.SearchAsync($"q={Marker}"))["total"]!);
        }

        async Task<string> UploadAsync(int width)
        {
            using var picture = new ByteArrayContent(SamplePictures.Jpeg(width, 200));
            picture.Headers.ContentType = new("image/jpeg");
            return Path.GetFileName(await store.SendAsync("POST", "/api/media", picture));
        }
    }

    // Records that only faults make. They come in as a restore brings them.
    private static async Task AddRecordsAsync(StoreSite store, string id)
    {
        var now = DateTimeOffset.UtcNow;
        await store.SendAsync("POST", "/api/backup/changes", new { id, changes = new[] { Marker } });
        await store.SendAsync(
            "POST",
            "/api/backup/reviews",
            new
            {
                id,
                tag = "t",
                state = "rejected",
                since = now,
                decision = Marker,
            }
        );
        await store.SendAsync(
            "POST",
            "/api/backup/source-notes",
            new
            {
                sourceId = "api",
                key = $"conflict {id}",
                kind = "Conflict",
                text = Marker,
                at = now,
            }
        );
        var body = $$"""{"post": {"articleId": "{{id}}", "body": "{{Marker}}"} }""";
        await store.SendAsync(
            "POST",
            "/api/backup/failed-messages",
            new
            {
                id = "failed",
                groupId = "group",
                consumer = "show-live-post",
                exception = "IOException",
                reason = "No disk",
                firstFailed = now,
                lastFailed = now,
                content = new { body },
            }
        );
    }

    // The parts of the newest generation that have the marker.
    private static async Task<List<string>> FindInBackupAsync(string folder)
    {
        var found = new SortedSet<string>();
        foreach (
            var part in JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(folder, "backup.json")))![
                "parts"
            ]!.AsArray()
        )
        foreach (var hash in part!["segments"]!.AsArray().GetValues<string>())
        {
            var file = File.OpenRead(Path.Combine(folder, "records", hash[..2], hash + ".gz"));
            using var reader = new StreamReader(new GZipStream(file, CompressionMode.Decompress));
            if ((await reader.ReadToEndAsync()).Contains(Marker))
                found.Add((string)part["name"]!);
        }
        return [.. found];
    }

    // The collections that have the marker; for SQLite, the files with their logs and free pages.
    private static async Task<List<string>> FindInDatabasesAsync(OneProcessSite site)
    {
        var (found, marker) = (new List<string>(), Encoding.UTF8.GetBytes(Marker));
        if (!site.Settings.TryGetValue("ConnectionStrings__MongoDB", out var connection))
            return
            [
                .. Directory
                    .GetFiles(site.Data, "*.db*")
                    .Where(file => File.ReadAllBytes(file).AsSpan().IndexOf(marker) >= 0)
                    .Select(file => Path.GetFileName(file)),
            ];
        foreach (var service in new[] { "ingestion", "storage", "rendering", "newsroom" })
        {
            var database = SharedServers.OpenDatabase(connection, service);
            foreach (var name in await (await database.ListCollectionNamesAsync()).ToListAsync())
                if (
                    (await database.GetCollection<BsonDocument>(name).Find(new BsonDocument()).ToListAsync()).Any(row =>
                        row.ToBson().AsSpan().IndexOf(marker) >= 0
                    )
                )
                    found.Add($"{service}.{name}");
        }
        return found;
    }
}
