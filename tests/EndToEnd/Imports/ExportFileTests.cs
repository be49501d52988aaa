using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Text;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Imports;

/// <summary>Exports that come as files, with their media in a folder: by the drop folder and by the command.</summary>
public sealed class ExportFileTests(ExportFileTests.SmallSite fixture) : IClassFixture<ExportFileTests.SmallSite>
{
    private const int LargestExport = 20_000_000;

    // Nothing listens there.
    private readonly TestExport export = new("http://127.0.0.1:1");
    private readonly OneProcessSite site = fixture.Site;

    [Fact]
    public async Task A_dropped_export_takes_its_media_from_beside_it_and_leaves_only_a_report()
    {
        var drop = Path.Combine(site.Data, "drop");
        var picture = Write(drop + export.GetUploadPath("lead.webp"), TestExport.GetPicture(2));
        File.SetLastWriteTimeUtc(picture, DateTime.UtcNow.AddYears(-1));
        var file = export.WordPress(
            export.Post(1, "Dropped", more: TestExport.Meta("_thumbnail_id", 2) + export.Comment),
            export.Attachment(2, "lead.webp"),
            export.Attachment(3, "absent.webp")
        );
        var whole = Write(Path.Combine(drop, "paper.part"), file);
        File.SetLastWriteTimeUtc(whole, DateTime.UtcNow.AddMinutes(-1));
        File.Move(whole, Path.Combine(drop, "paper.xml"));
        var cut = Write(Path.Combine(drop, "cut.part"), export.WordPress(export.Post(4, "Cut"))[..^30]);
        File.SetLastWriteTimeUtc(cut, DateTime.UtcNow.AddHours(-1));
        File.Move(cut, Path.Combine(drop, "cut.xml"));

        var report = Path.Combine(drop, "done/paper.xml.reason.txt");
        await site.ExpectAsync("the report", async () =>
            File.Exists(report)
            && (await File.ReadAllTextAsync(report)).Contains("absent.webp is missing. It is not among")
        );
        await site.ExpectAsync("the rejection", () =>
            Task.FromResult(File.Exists(Path.Combine(drop, "failed/cut.xml")))
        );
        File.Delete(Path.Combine(drop, "failed/cut.xml"));
        var article = Assert.Single(await site.ListArticlesAsync(export, "published"));
        Assert.Contains("alt=\"A portrait\"", await site.GetArticlePageAsync(article.Value));
        Assert.True(File.Exists(picture));
        AssertNoSecretIsKept();
    }

    [Fact]
    public async Task The_command_rejects_a_routes_file_without_routes()
    {
        var folder = TestEnvironment.CreateFolder("ghost");
        var file = Write($"{folder}/ghost.json", export.Ghost(("open", "public")));
        await File.WriteAllTextAsync($"{folder}/routes.yaml", "# Nothing yet\n");

        var (code, output) = await CommandLine.RunAsync(site, "import", file, "--routes", $"{folder}/routes.yaml");

        Assert.NotEqual(0, code);
        Assert.Contains("routes.yaml has no routes", output);
    }

    [Fact, Trait("level", "quick")]
    public async Task The_command_lists_the_losses_of_a_dry_run_and_then_imports_with_a_media_folder()
    {
        var folder = TestEnvironment.CreateFolder("ghost");
        Write($"{folder}/content/images/2012/05/{export.Run}-open.webp", TestExport.GetPicture(3));
        var file = Write($"{folder}/ghost.json", export.Ghost(("open", "public"), ("paid", "paid")));

        var (code, output) = await CommandLine.RunAsync(site, "import", file, "--dry-run", "--media", folder);
        Assert.True(code == 0, output);
        Assert.Contains($"review: “paid {export.Run}”", output);
        Assert.Matches("missing: .*-paid.webp is not in", output);
        Assert.DoesNotContain("-open.webp", output);
        Assert.Empty(await site.ListArticlesAsync(export, "published"));

        (code, output) = await CommandLine.RunAsync(site, "import", file, "--media", folder);
        Assert.True(code == 0, output);
        Assert.Contains("added 2, updated 0, left alone 0; media files stored 1", output);
        var page = await site.GetTextAsync(await site.WaitForTargetAsync($"/{export.Run}-open/"));
        Assert.Contains("Text of open.", page);
        Assert.Contains("/media/", page);
        AssertNoSecretIsKept();

        // The site remembers the picture, so that a later export needs no folder.
        (_, output) = await CommandLine.RunAsync(site, "import", file, "--download", "false");
        Assert.Contains("added 0, updated 0, left alone 2; media files stored 1", output);
    }

    [Fact]
    public async Task A_dry_run_asks_for_the_old_time_zone_and_the_dates_follow_it_once_it_is_set()
    {
        var file = $$$"""
            {"db":[{"meta":{"exported_on":1},"data":{
            "posts":[{"id":"p","title":"Late {{{export.Run}}}","slug":"{{{export.Run}}}","status":"published",
              "html":"<p>Words.</p>","published_at":"2012-05-04T23:30:00.000Z"}],
            "posts_tags":[{"post_id":"p","tag_id":"t"}],"tags":[{"id":"t","name":"Harbour","slug":"harbour"}],
            "settings":[{"key":"timezone","value":"Asia/Tokyo"}]}}]}
            """;
        var id = await site.UploadExportAsync(file, "?dryRun=true");
        Assert.Equal(1, (await site.WaitForImportAsync(id, "ready")).Counts.Sections);
        Assert.Contains("has the time zone Asia/Tokyo, and this one UTC", await site.ReadReportAsync(id));

        await SetTimeZoneAsync("Asia/Tokyo");
        await site.WaitForImportAsync(id = await site.UploadExportAsync(file));

        Assert.DoesNotContain("time zone", await site.ReadReportAsync(id));
        var path = await site.WaitForPathAsync((await site.ListArticlesAsync(export, "published"))["Late"]);
        Assert.StartsWith("/harbour/2012/05/05/", path);
        Assert.Contains("08:30", await site.GetTextAsync(path));
        await SetTimeZoneAsync(null);
        await site.ExpectAsync("the time in UTC", async () => !(await site.GetTextAsync(path)).Contains("08:30"));

        async Task SetTimeZoneAsync(string? timeZone) =>
            (await site.Operator.PatchAsJsonAsync("/api/site/settings", new { timeZone })).EnsureSuccessStatusCode();
    }

    [Fact]
    public async Task An_empty_page_stays_out_of_the_footer_and_one_at_a_path_of_the_site_is_reported()
    {
        var latest = export.Post(2, "Latest", type: "page").Replace($"{export.Run}-2", "latest");
        var id = await site.UploadExportAsync(export.WordPress(export.Post(1, "Empty", "", type: "page"), latest));
        await site.WaitForImportAsync(id);

        Assert.Contains("uses /latest, so the page is at /latest-page", await site.ReadReportAsync(id));
        var page = await site.GetTextAsync(await site.WaitForTargetAsync(export.GetPermalink(1)));
        var footer = page.Split("<footer")[^1];
        Assert.Contains("Latest " + export.Run, footer);
        Assert.DoesNotContain("Empty " + export.Run, footer);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_oversize_export_gets_an_error_that_names_the_limit(bool isChunked)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/imports")
        {
            Content = new StringContent(export.WordPress(export.Post(1, "Large"), new string(' ', LargestExport))),
            Headers = { TransferEncodingChunked = isChunked, ExpectContinue = !isChunked },
        };
        using var response = await site.Operator.SendAsync(request);
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, response.StatusCode);
        Assert.Contains("larger than 20 MB. Nothing was imported", await response.Content.ReadAsStringAsync());
    }

    [Theory]
    [InlineData("articles.ndjson", 0, "1 files imported")]
    [InlineData("export.xml", 2, "export.xml is a pipe")]
    public async Task Lines_of_articles_can_come_through_a_pipe_and_an_export_cannot(string name, int code, string text)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no mkfifo.");
        var folder = TestEnvironment.CreateFolder("pipe");
        var pipe = Path.Combine(folder, name);
        using (var creator = Process.Start("mkfifo", [pipe]))
            await creator.WaitForExitAsync();
        var line = $$"""{"headline":"Piped {{export.Run}}","body":"<p>Text.</p>"}""";
        using var writer = Process.Start("sh", ["-c", """echo "$0" > "$1" """, line, pipe]);

        var result = await CommandLine
            .RunAsync(site, "import", pipe, "--journal", Path.Combine(folder, "journal"))
            .WaitAsync(TimeSpan.FromMinutes(2));

        Assert.Contains(text, result.Output);
        Assert.Equal(code, result.ExitCode);
    }

    private void AssertNoSecretIsKept()
    {
        var files = Directory.GetFiles(site.Folder, "*", SearchOption.AllDirectories);
        Assert.Contains(files, path => path.EndsWith("ingestion.db", StringComparison.Ordinal));
        // Lock files cannot be opened, and are empty.
        foreach (var path in files.Where(path => new FileInfo(path) is { Exists: true, Length: > 0 }))
            try
            {
                using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
                Assert.False(new StreamReader(file, Encoding.Latin1).ReadToEnd().Contains(export.Secret), path);
            }
            // The search index replaces its files.
            catch (FileNotFoundException) { }
    }

    private static string Write(string path, string text) => Write(path, Encoding.UTF8.GetBytes(text));

    private static string Write(string path, byte[] content)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, content);
        return path;
    }

    /// <summary>A site with a low limit, and few enough files to search them all.</summary>
    public sealed class SmallSite : IAsyncLifetime
    {
        public OneProcessSite Site { get; } =
            new() { Settings = { ["Ingestion__LargestExport"] = $"{LargestExport}" } };

        public ValueTask InitializeAsync() => Site.InitializeAsync();

        public ValueTask DisposeAsync() => Site.DisposeAsync();
    }
}
