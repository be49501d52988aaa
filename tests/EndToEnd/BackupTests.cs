using System.Diagnostics;
using System.Globalization;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;
using Xunit.Sdk;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>A publication that moves from one process on SQLite to a cluster on MongoDB, and back.</summary>
public sealed partial class BackupTests(ITestOutputHelper output)
{
    [Fact, Trait("level", "all")]
    public async Task A_backup_restores_the_same_pages_on_the_other_database_and_back()
    {
        var folder = TestEnvironment.CreateFolder("backup");
        var (first, second) = (Path.Combine(folder, "first"), Path.Combine(folder, "second"));
        string[] paths;
        Dictionary<string, string> expected;

        var origin = new OneProcessSite();
        await using (origin)
        {
            await origin.InitializeAsync();
            paths = await FillAsync(origin);
            expected = await ReadPagesAsync(origin, paths);
            await RunAsync(origin, "backup", first);
            var again = JsonNode.Parse(await RunAsync(origin, "backup", first, "--json"))!;
            Assert.True(again["writtenBytes"]!.GetValue<long>() < 20_000, $"The second backup wrote {again}");
            await RunAsync(origin, "backup", "verify", first);
        }

        var cluster = new HostedDistributedSite();
        await using (cluster)
        {
            await cluster.InitializeAsync();
            // This site has no newsroom to take the audit entry of the kill.
            var restored = await CommandLine.RunAsync(cluster, "restore", first);
            Assert.Equal(1, restored.ExitCode);
            Assert.Contains("the audit log were not restored", restored.Output);
            await AssertSamePagesAsync(expected, cluster, paths);
            await RunAsync(cluster, "backup", second);
        }

        var back = new OneProcessSite();
        await using (back)
        {
            await back.InitializeAsync();
            await AssertDamageIsRefusedAsync(back, second);
            await RunAsync(back, "restore", second);
            await AssertSamePagesAsync(expected, back, paths);
            var sources = await back.Operator.GetStringAsync("/api/sources");
            Assert.Contains("The Moved Courier", sources);
            Assert.Contains("Moved key", await back.Operator.GetStringAsync("/api/keys"));
            var mirrors = JsonNode.Parse(await back.Operator.GetStringAsync("/api/mirrors"))!.AsArray();
            Assert.Contains(mirrors, mirror =>
                mirror!["host"]!.GetValue<string>() == TestSite.UnreachableMirror && !mirror["on"]!.GetValue<bool>()
            );
            var refused = await CommandLine.RunAsync(back, "restore", second);
            Assert.Equal(2, refused.ExitCode);
            Assert.Contains("already has articles", refused.Output);
        }
    }

    [Fact]
    public async Task A_backup_under_load_has_every_article_accepted_before_it_and_a_second_one_has_the_rest()
    {
        var folder = TestEnvironment.CreateFolder("busy-backup");
        await using var origin = new OneProcessSite();
        await using var copy = new OneProcessSite();
        await Task.WhenAll(origin.InitializeAsync().AsTask(), copy.InitializeAsync().AsTask());
        await using var load = SteadyLoad.Start(origin, ["/"], pagesPerSecond: 10, articlesPerSecond: 10);
        await Poll.UntilAsync("100 articles", () => Task.FromResult(load.ArticleIds.Count >= 100));

        var before = load.ArticleIds.ToList();
        // A quick backup can fall between two articles, and would then show nothing.
        var during = 0;
        await Poll.UntilAsync("a backup during which articles came", async () =>
        {
            before = [.. load.ArticleIds];
            await RunAsync(origin, "backup", folder);
            return (during = load.ArticleIds.Count - before.Count) > 0;
        });
        output.WriteLine($"{before.Count} articles were accepted before the backup, {during} while it ran");
        await RunAsync(copy, "restore", folder);
        // Articles that Storage had not stored at the time of the backup are also delivered in the restored site.
        await copy.AdvanceAsync(TimeSpan.FromSeconds(10));
        await copy.ExpectAsync("every article from before the backup", async () =>
            before.All((await ReadVersionsAsync(copy)).ContainsKey)
        );

        await load.FinishAsync();
        Assert.Empty(load.PageFailures);
        Assert.Empty(load.ArticleFailures);
        // One after another: all at once would be more than the gateway queues for Rendering.
        string[] paths = [];
        foreach (var id in load.ArticleIds)
            paths = [.. paths, await origin.WaitForPathAsync(id)];
        await RunAsync(origin, "backup", folder);
        await RunAsync(copy, "restore", folder, "--continue");
        var (expected, restored) = (await ReadVersionsAsync(origin), await ReadVersionsAsync(copy));
        Assert.Equal(load.ArticleIds.Order(), restored.Keys.Order());
        Assert.All(expected, article => Assert.Equal(article.Value, restored[article.Key]));
        paths = ["/", "/" + load.Section, "/feed.xml", "/sitemap.xml", .. paths];
        await AssertSamePagesAsync(await ReadPagesAsync(origin, paths), copy, paths);
    }

    /// <summary>
    /// <c>BROADSHEET_TEST_BACKUP</c> articles, each with a picture, are backed up while 20 a second come in. Then the
    /// machine loses its data.
    /// </summary>
    [Fact, Trait("duration", "long")]
    public async Task A_large_site_is_the_same_after_its_data_was_lost()
    {
        var count = int.Parse(
            Environment.GetEnvironmentVariable("BROADSHEET_TEST_BACKUP") ?? "2000",
            CultureInfo.InvariantCulture
        );
        var folder = TestEnvironment.CreateFolder("large-backup");
        Dictionary<string, string> before;
        Dictionary<string, string> expected;
        string[] paths;
        await using (var origin = new AllInOneProcess())
        {
            await origin.InitializeAsync();
            var started = Stopwatch.GetTimestamp();
            await ImportAsync(origin, count);
            output.WriteLine($"{count} articles taken in after {Stopwatch.GetElapsedTime(started).TotalSeconds:0} s");
            await using var load = SteadyLoad.Start(origin, ["/"], pagesPerSecond: 10, articlesPerSecond: 20);
            before = await ReadVersionsAsync(origin);
            paths =
            [
                .. await Task.WhenAll(
                    before
                        .Keys.Where((_, index) => index % (before.Count / 200 + 1) == 0)
                        .Select(origin.WaitForPathAsync)
                ),
            ];
            expected = await ReadPagesAsync(origin, paths);
            await RunAsync(origin, "backup", folder);
            output.WriteLine($"Meanwhile: {load.Summary}");
            await load.FinishAsync();
            await origin.Server.KillAsync();
            Directory.Delete(origin.Data, recursive: true);
        }
        await using var copy = new OneProcessSite();
        await copy.InitializeAsync();
        await RunAsync(copy, "restore", folder);
        var restored = await ReadVersionsAsync(copy);
        Assert.True(before.Count >= count);
        Assert.Empty(before.Where(article => restored.GetValueOrDefault(article.Key) != article.Value).Take(3));
        await AssertSamePagesAsync(expected, copy, paths);
    }

    private static async Task ImportAsync(TestSite site, int count)
    {
        var media = new List<string>();
        for (var number = 0; number < Math.Min(count, 1_000); number++)
        {
            using var picture = new ByteArrayContent(
                SamplePictures.Jpeg(320, 200, 0.2 + number % 40 * 0.015, 0.2 + number / 40 * 0.02)
            );
            picture.Headers.ContentType = new MediaTypeHeaderValue("image/jpeg");
            using var uploaded = await site.Operator.PostAsync("/api/media", picture);
            media.Add(JsonNode.Parse(await uploaded.Content.ReadAsStringAsync())!["id"]!.GetValue<string>());
        }
        var random = new Random(1);
        string CreateBody() =>
            $"<p>{string.Join(' ', Enumerable.Range(0, 150).Select(_ => "w" + random.Next(20_000)))}</p>";
        foreach (var numbers in Enumerable.Range(0, count).Chunk(500))
        {
            var lines = numbers.Select(number =>
                JsonSerializer.Serialize(
                    new
                    {
                        guid = $"large-{number}",
                        section = "Large",
                        language = "en",
                        headline = $"Article {number}",
                        body = CreateBody(),
                        pictures = new[] { new { mediaId = media[number % media.Count], alt = "A red square" } },
                    }
                )
            );
            using var content = new StringContent(
                string.Join('\n', lines),
                Encoding.UTF8,
                new MediaTypeHeaderValue("application/x-ndjson")
            );
            using var answer = await site.Operator.PostAsync("/api/articles", content);
            Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync());
        }
        await site.ExpectAsync(
            "all of them in search",
            async () => (await site.SearchAsync("q=&section=large"))["total"]!.GetValue<int>() == count,
            TimeSpan.FromMinutes(15)
        );
    }

    // Every version of every article as JSON, by the article's id.
    private static async Task<Dictionary<string, string>> ReadVersionsAsync(TestSite site)
    {
        using var answer = await site.Operator.GetAsync(
            "/api/backup/articles",
            HttpCompletionOption.ResponseHeadersRead
        );
        using var lines = new StreamReader(await answer.Content.ReadAsStreamAsync());
        var articles = new Dictionary<string, string>();
        while (await lines.ReadLineAsync() is { Length: > 0 } line)
        {
            var versions = JsonNode.Parse(line)!["versions"]!.AsArray();
            articles[versions[^1]!["article"]!["id"]!.GetValue<string>()] = string.Join(
                '\n',
                versions.Select(version => version!["article"]!.ToJsonString())
            );
        }
        return articles;
    }

    private static async Task AssertDamageIsRefusedAsync(TestSite site, string folder)
    {
        var damaged = Directory.GetFiles(Path.Combine(folder, "records"), "*.gz", SearchOption.AllDirectories)[0];
        var content = await File.ReadAllBytesAsync(damaged);
        await File.WriteAllBytesAsync(damaged, content[..(content.Length / 2)]);
        var refused = await CommandLine.RunAsync(site, "restore", folder);
        Assert.Equal(2, refused.ExitCode);
        Assert.Contains("The backup is damaged", refused.Output);
        Assert.True(JsonNode.Parse(await site.Operator.GetStringAsync("/api/backup"))!["empty"]!.GetValue<bool>());
        await File.WriteAllBytesAsync(damaged, content);
    }

    private async Task<string> RunAsync(TestSite site, params string[] arguments)
    {
        var (exitCode, text) = await CommandLine.RunAsync(site, arguments);
        output.WriteLine($"{site.Shape}: broadsheet {arguments[0]}: {text}");
        Assert.Equal(0, exitCode);
        return text[..(text.LastIndexOf('}') + 1)];
    }

    // Articles with a picture, several versions, a withdrawal and an embargo; a source, a key and a mirror.
    private static async Task<string[]> FillAsync(TestSite site)
    {
        using var picture = new ByteArrayContent(SamplePictures.Jpeg());
        picture.Headers.ContentType = new MediaTypeHeaderValue("image/jpeg");
        using var uploaded = await site.Operator.PostAsync("/api/media", picture);
        var mediaId = JsonNode.Parse(await uploaded.Content.ReadAsStringAsync())!["id"]!.GetValue<string>();
        var ids = new List<string>();
        for (var number = 0; number < 40; number++)
            ids.Add(await site.PostArticleAsync(Article(number, "first", mediaId)));
        await Task.WhenAll(ids.Select(site.WaitForPathAsync));
        for (var number = 0; number < 10; number++)
            await site.PostArticleAsync(Article(number, "corrected", mediaId));
        await site.ExpectAsync("the corrected articles", async () =>
            (await site.GetArticlePageAsync(ids[9]))?.Contains("corrected", StringComparison.Ordinal) == true
            && (await site.GetArticlePageAsync(ids[0]))?.Contains("corrected", StringComparison.Ordinal) == true
        );
        var blog = await site.PostArticleAsync(
            new
            {
                guid = "moved-live",
                kind = "Live",
                section = "Moved",
                language = "en",
                headline = "A live blog that moves",
                standfirst = "With its posts.",
                firstPublished = "2026-05-03T08:00:00Z",
            }
        );
        foreach (var number in Enumerable.Range(1, 3))
            (
                await site.Operator.PostAsJsonAsync(
                    $"/api/articles/{blog}/posts",
                    new
                    {
                        guid = $"{number}",
                        body = $"<p>Moved post {number}.</p>",
                        published = $"2026-05-03T0{number}:00:00Z",
                        isPinned = number == 1,
                    }
                )
            ).EnsureSuccessStatusCode();
        ids.Add(blog);
        await site.ExpectAsync("the posts", async () =>
            (await site.GetArticlePageAsync(blog))?.Contains("Moved post 3.", StringComparison.Ordinal) == true
        );
        (await site.Operator.DeleteAsync($"/api/articles/{ids[20]}")).EnsureSuccessStatusCode();
        await site.ExpectAsync("the withdrawal", async () => await site.GetArticlePageAsync(ids[20]) is null);
        (
            await site.Operator.PostAsJsonAsync(
                "/api/keys",
                new { label = "Moved key", scopes = "read write kill operate".Split() }
            )
        ).EnsureSuccessStatusCode();
        (
            await site.Operator.PostAsJsonAsync(
                "/api/sources",
                new { name = "The Moved Courier", address = "http://127.0.0.1:9/feed.xml" }
            )
        ).EnsureSuccessStatusCode();
        (
            await site.Operator.PutAsJsonAsync($"/api/mirrors/{TestSite.UnreachableMirror}", new { on = false })
        ).EnsureSuccessStatusCode();
        var paths = await Task.WhenAll(ids.Where(id => id != ids[20]).Select(site.WaitForPathAsync));
        return ["/", "/moved", "/feed.xml", "/sitemap.xml", $"/articles/{ids[20]}", .. paths];
    }

    private static object Article(int number, string words, string mediaId) =>
        new
        {
            guid = $"moved-{number}",
            section = "Moved",
            language = "en",
            headline = $"Article {number} with {words} words",
            body = $"<p>The {words} words of article {number} are unlike those of any other.</p>",
            updated = words == "first" ? $"2026-05-03T{number % 24:00}:{number:00}:00Z" : "2026-05-05T08:00:00Z",
            pictures = number % 7 == 0 ? new[] { new { mediaId, alt = "A red dot" } } : [],
        };

    private static async Task AssertSamePagesAsync(Dictionary<string, string> expected, TestSite site, string[] paths)
    {
        var actual = expected;
        try
        {
            await site.ExpectAsync("the same pages", async () =>
                (actual = await ReadPagesAsync(site, paths)).All(page => page.Value == expected[page.Key])
            );
        }
        catch (Exception exception) when (exception is FailException or TimeoutException && actual != expected)
        {
            // The comparison below shows the difference.
        }
        foreach (var path in paths.Where(path => actual[path] != expected[path]))
        {
            var folder = TestEnvironment.CreateFolder("different-pages");
            await File.WriteAllTextAsync(Path.Combine(folder, "expected"), expected[path]);
            await File.WriteAllTextAsync(Path.Combine(folder, "actual"), actual[path]);
            Assert.Fail($"{path} differs after the restore: see {folder}");
        }
    }

    // The address of the site differs from one test site to the next, and is in links and feeds. Related articles are
    // left out: they depend on what Search had indexed when the page was made. So is the section of a load, which only
    // pages name that were made later.
    private static async Task<Dictionary<string, string>> ReadPagesAsync(TestSite site, string[] paths)
    {
        var pages = new Dictionary<string, string>();
        foreach (var path in paths)
        {
            using var answer = await site.Reader.GetAsync(path);
            var body = ChangingParts().Replace(await answer.Content.ReadAsStringAsync(), "");
            // Ids keep the original's address, and are no links on the restored site.
            body = Regex.Replace(body, "<guid[^>]*>http://127.0.0.1:", "<guid>port");
            pages[path] =
                $"{(int)answer.StatusCode} "
                // The same digits may be part of a time or an id.
                + Regex.Replace(body, $"(?<![0-9a-z]){site.Address.Port}(?![0-9a-z])", "PORT");
        }
        return pages;
    }

    [GeneratedRegex(
        """
            <aside class="block related".*?</aside>|<li[^>]*>\s*<a href="/steady-[0-9a-f]{6}">[^<]*</a>\s*</li>\s*
            """,
        RegexOptions.Singleline
    )]
    private static partial Regex ChangingParts();
}
