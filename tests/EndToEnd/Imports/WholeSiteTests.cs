using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Imports;

/// <summary>
/// Pages, documents and old URLs move, and the dry run says what the import will. The web server is the old site.
/// </summary>
public sealed class WholeSiteTests(OneProcessSite site)
    : WebServerTestBase(site.TestHostName),
        IClassFixture<OneProcessSite>
{
    private TestExport Export
    {
        get => field ??= new(GetAddress(""));
        set;
    }

    [Fact]
    public async Task The_report_of_a_dry_run_equals_that_of_its_import()
    {
        var seen = new HashSet<string>();
        for (var seed = 0; seed < 40; seed++)
        {
            var (random, export) = (new Random(seed), new TestExport(GetAddress("")) { FirstId = 100 * (seed + 1) });
            // Few names, so that they collide with each other, with the export's section and with the site's own paths.
            string[] slugs =
            [
                export.Run,
                export.Run + "__trashed",
                export.Run + "-2",
                "sport-" + export.Run,
                "latest",
                "api",
                "search",
                "%20",
                new('a', 90),
                new string('a', 90) + export.Run,
            ];
            string[] bodies = ["Text.", "Text.", "", "[club]Words[/club]", "[poll id=\"1\"]"];
            string[] states = ["publish", "publish", "publish", "private", "trash"];
            // The second export changes and repeats posts of the first.
            foreach (var count in (int[])[random.Next(1, 12), 12])
            {
                var items = Enumerable
                    .Range(1, count)
                    .Select(id =>
                        export.Post(
                            id,
                            $"Item{id}",
                            Pick(bodies),
                            Pick(states),
                            id % 2 == 0 ? "page" : "post",
                            new DateTime(2012, 5, id, 0, seed, 0),
                            slug: Pick(slugs)
                        )
                    );
                var id = await site.UploadExportAsync(export.WordPress(items), "?dryRun=true");
                await site.WaitForImportAsync(id, "ready");
                var dry = await ReadSortedReportAsync(id);

                await site.CallAsync(200, $"POST /api/imports/{id}/start");
                await site.WaitForImportAsync(id);

                var real = await ReadSortedReportAsync(id);
                Assert.True(dry == real, $"Seed {seed}. Dry run:\n{dry}\nImport:\n{real}");
                seen.UnionWith(dry.Split('\n').Select(line => line.Split(':')[0]));
            }

            string Pick(string[] values) => values[random.Next(values.Length)];
        }
        Assert.Superset(new HashSet<string> { "exposed", "url", "lost", "review", "changed", "skipped" }, seen);
    }

    [Fact]
    public async Task Pages_that_share_a_path_both_arrive_once_and_a_taken_URL_is_reported()
    {
        Export = new(Export.Origin) { FirstId = 5_000 };
        var (run, stem) = (Export.Run, Export.Run + new string('a', 90));
        var file = Export.WordPress(
            Export.Post(1, "Old", "Replaced.", "trash", "page", slug: run + "__trashed"),
            Export.Post(2, "New", "Present.", type: "page", slug: run),
            Export.Post(3, "One", "Weekdays.", type: "page", slug: stem + "1"),
            Export.Post(4, "Two", "Sundays.", type: "page", slug: stem + "2"),
            Export.Post(5, "Hidden", slug: "sport-" + run)
        );

        var report = await site.ReadReportAsync(await ImportAsync(file));

        Assert.Matches($"^url: “Hidden {run}”: The old URL /sport-{run}/ shows something else", report);
        foreach (var (slug, words) in new[] { (run, "Present."), (stem + "1", "Weekdays."), (stem + "2", "Sundays.") })
            Assert.Contains(words, await site.GetTextAsync(await site.WaitForTargetAsync($"/{slug}/")));
        Assert.Equal(0, (await site.WaitForImportAsync(await ImportAsync(file))).Counts.Added);
    }

    [Fact]
    public async Task Documents_move_with_their_links_and_that_of_a_private_post_loses_its_old_URL()
    {
        var (open, closed) = (Export.GetUploadPath("audit.pdf"), Export.GetUploadPath("closed.pdf"));

        await ImportAsync(
            Export.WordPress(
                Export.Post(1, "Audit", $"<a href='{open}#page=3'>Audit</a>"),
                Export.Post(2, "Closed", $"<a href='{closed}'>Papers</a>", "private"),
                Export.Attachment(3, "closed.pdf")
            )
        );

        var path = await site.WaitForTargetAsync(open);
        Assert.StartsWith("%PDF", await site.GetTextAsync(path));
        Assert.Contains(
            $"href=\"{path}#page=3\"",
            await site.GetTextAsync(await site.WaitForTargetAsync(Export.GetPermalink(1)))
        );
        Assert.Equal("404", await site.AskAsync(closed));
    }

    [Fact]
    public async Task The_old_URL_of_a_document_waits_for_its_post_and_a_file_that_cannot_move_is_reported()
    {
        var (late, table) = (Export.GetUploadPath("late.pdf"), Export.GetUploadPath("votes.zip"));
        await ImportAsync(
            Export.WordPress(
                Export.Attachment(31, "late.pdf").Replace("</item>", "<wp:post_parent>77777</wp:post_parent></item>"),
                Export.Attachment(32, "free.pdf")
            )
        );
        Assert.StartsWith("/media/", await site.WaitForTargetAsync(Export.GetUploadPath("free.pdf")));
        Assert.Equal("404", await site.AskAsync(late));

        var id = await ImportAsync(
            Export.WordPress(Export.Post(1, "Late", $"<a href='{late}'>Audit</a> <a href='{table}'>Votes</a>"))
        );

        Assert.StartsWith("/media/", await site.WaitForTargetAsync(late));
        Assert.Contains("votes.zip", await site.ReadReportAsync(id));
    }

    [Fact]
    public async Task A_picture_whose_post_is_in_a_later_file_gets_its_old_URL_only_if_that_post_is_public()
    {
        Export = new(Export.Origin) { FirstId = 5_500 };
        string[] states = ["publish", "private", "draft", "future"];
        var pictures = states.Select((_, index) => Export.GetUploadPath($"{index}.webp")).ToArray();
        var files = states.Select((_, index) => Export.Attachment(20 + index, $"{index}.webp"));
        await ImportAsync(
            Export.WordPress(
                files.Select(file => file.Replace("</item>", "<wp:post_parent>77777</wp:post_parent></item>"))
            )
        );
        await site.ExpectAsync("404", pictures);

        await ImportAsync(Export.WordPress(states.Select(CreatePost)));

        Assert.StartsWith("/media/", await site.WaitForTargetAsync(pictures[0]));
        await site.ExpectAsync("404", pictures[1..]);

        string CreatePost(string state, int index)
        {
            var time = state == "future" ? site.Now.AddYears(5) : site.Now.AddYears(-1);
            return Export.Post(index + 1, state, $"Text. <img src='{pictures[index]}'>", state, time: time.UtcDateTime);
        }
    }

    [Fact]
    public async Task A_page_keeps_its_fields_for_search_engines()
    {
        var fields =
            TestExport.Meta("_yoast_wpseo_title", "Thanks a lot")
            + TestExport.Meta("_yoast_wpseo_meta-robots-noindex", 1);
        var (hidden, open) = ("thanks-" + Export.Run, "team-" + Export.Run);
        Export = new(Export.Origin) { FirstId = 6_000 };

        await ImportAsync(
            Export.WordPress(
                Export.Post(1, "Thanks", type: "page", more: fields, slug: hidden),
                Export.Post(2, "Team", type: "page", slug: open)
            )
        );

        var page = await site.GetTextAsync("/" + hidden);
        Assert.Contains("<title>Thanks a lot", page);
        Assert.Contains("<meta name=\"robots\" content=\"noindex\">", page);
        var sitemap = await site.GetTextAsync("/sitemap-lists.xml");
        Assert.Equal((true, false), (sitemap.Contains(open), sitemap.Contains(hidden)));
    }

    [Fact]
    public async Task Posts_get_the_pictures_of_an_earlier_file()
    {
        await ImportAsync(Export.WordPress(Export.Attachment(21, "0.webp"), Export.Attachment(22, "1.webp")));

        var id = await ImportAsync(
            Export.WordPress(
                Export.Post(1, "Regatta", "[gallery ids=\"22\"]", more: TestExport.Meta("_thumbnail_id", 21))
            )
        );

        Assert.DoesNotContain("lacks", await site.ReadReportAsync(id));
        Assert.Equal(
            2,
            (await site.GetTextAsync(await site.WaitForTargetAsync(Export.GetPermalink(1))))
                .AsSpan()
                .Count("alt=\"A portrait\"")
        );
    }

    [Fact]
    public async Task A_name_is_declared_harmless_without_another_upload_and_no_article_is_empty()
    {
        var picture = Export.GetUploadPath("2.webp");
        var id = await site.UploadExportAsync(
            Export.WordPress(
                Export.Post(1, "Open", $"[frame]Fine words <img src='{picture}'>[/frame]"),
                Export.Post(2, "Closed", "[frame]Fine[/frame] [club]Secret[/club]"),
                Export.Post(3, "Empty", "[poll id=\"4\"]")
            ),
            "?dryRun=true"
        );
        await site.WaitForImportAsync(id, "ready");
        var job = await site.CallAsync(200, $"GET /api/imports/{id}");
        Assert.Equal(
            ("frame", "2", "Fine words"),
            (job["doubts.0.name"], job["doubts.0.posts"], job["doubts.0.sample"])
        );

        await site.CallAsync(400, $"POST /api/imports/{id}/harmless?names=restrict");
        await site.CallAsync(200, $"POST /api/imports/{id}/harmless?names=frame");

        var counts = (await site.WaitForImportAsync(id, "ready")).Counts;
        Assert.Equal((1, 2), (counts.Published, counts.Review));
        Assert.DoesNotContain("“Open", await site.ReadReportAsync(id));
        await site.CallAsync(200, $"POST /api/imports/{id}/start");
        await site.WaitForImportAsync(id);
        Assert.Equal(["Open"], (await site.ListArticlesAsync(Export, "published")).Keys);
        Assert.StartsWith("/media/", await site.WaitForTargetAsync(picture));
    }

    [Fact]
    public async Task The_files_of_a_scheduled_post_get_their_old_URLs_when_it_appears()
    {
        Export = new(Export.Origin) { FirstId = 7_500 };
        var (paper, picture) = (Export.GetUploadPath("budget.pdf"), Export.GetUploadPath("4.webp"));
        var time = site.Now.AddMinutes(10);
        var body = $"<a href='{paper}'>The budget</a><img src='{picture}'>";
        await ImportAsync(Export.WordPress(Export.Post(1, "Budget", body, "future", time: time.UtcDateTime)));
        await ImportAsync(Export.WordPress(Export.Attachment(2, "budget.pdf"), Export.Attachment(3, "4.webp")));
        await site.ExpectAsync("404", paper, picture);

        await site.AdvancePastAsync(time);

        Assert.StartsWith("/media/", await site.WaitForTargetAsync(paper));
        Assert.StartsWith("/media/", await site.WaitForTargetAsync(picture));
    }

    [Theory]
    [InlineData("PATCH /api/articles/ID", """{"embargo":"2099-05-17T00:00:00Z"}""", """{"embargo":null}""")]
    [InlineData("PATCH /api/articles/ID", """{"body":"<p>No papers.</p>"}""", null)]
    [InlineData("POST /api/articles/ID/kill", """{"reason":"Wrong"}""", null)]
    public async Task The_file_of_a_scheduled_post_that_an_editor_holds_back_stays_hidden_also_in_a_second_import(
        string request,
        string change,
        string? release
    )
    {
        Export = new(Export.Origin) { FirstId = 7_600 };
        var (paper, time) = (Export.GetUploadPath("budget.pdf"), site.Now.AddMinutes(10));
        var file = Export.WordPress(
            Export.Post(1, "Budget", $"<a href='{paper}'>The budget</a>", "future", time: time.UtcDateTime)
        );
        await ImportAsync(file);
        request = request.Replace("ID", (await site.ListArticlesAsync(Export, "embargoed"))["Budget"]);
        Assert.InRange((await ApiCall.SendAsync(site, request, JsonNode.Parse(change))).Status, 200, 202);

        await site.AdvancePastAsync(time);
        await site.ExpectAsync("404", paper);
        await ImportAsync(file);
        await site.ExpectAsync("404", paper);

        if (release is null)
            return;
        await ApiCall.SendAsync(site, request, JsonNode.Parse(release));
        Assert.StartsWith("/media/", await site.WaitForTargetAsync(paper));
    }

    [Fact]
    public async Task CSV_and_text_files_move_but_not_those_that_describe_the_old_site()
    {
        var (table, notes) = (Export.GetUploadPath("votes.csv"), Export.GetUploadPath("notes.txt"));
        var body = $"<a href='{table}'>Votes</a> <a href='{notes}'>Notes</a> <a href='/ads.txt'>Sellers</a>";

        await ImportAsync(Export.WordPress(Export.Post(1, "Votes", body), Export.Attachment(2, "votes.csv")));

        var page = await site.GetTextAsync(await site.WaitForTargetAsync(Export.GetPermalink(1)));
        foreach (var old in new[] { table, notes })
        {
            var path = await site.WaitForTargetAsync(old);
            Assert.Equal("path\n" + old, await site.GetTextAsync(path));
            Assert.Contains($"href=\"{path}\"", page);
        }
        Assert.Contains($"href=\"{Export.Origin}/ads.txt\"", page);
        Assert.Equal("404", await site.AskAsync("/ads.txt"));
    }

    [Fact]
    public async Task A_post_that_has_only_a_missing_picture_waits_in_review()
    {
        var gone = $"<img src='{Export.GetUploadPath("gone.png")}'>";

        var id = await ImportAsync(
            Export.WordPress(
                Export.Post(1, "Empty", gone),
                Export.Post(2, "Words", gone + "Words."),
                Export.Post(3, "Picture", $"{gone}<img src='{Export.GetUploadPath("3.webp")}'>")
            )
        );

        var counts = (await site.WaitForImportAsync(id)).Counts;
        Assert.Equal((2, 1), (counts.Published, counts.Review));
        Assert.Contains("review: “Empty", await site.ReadReportAsync(id));
        Assert.Equal(["Picture", "Words"], (await site.ListArticlesAsync(Export, "published")).Keys.Order());
    }

    [Fact]
    public async Task A_second_import_lists_a_URL_that_still_fails_and_groups_the_known_pages()
    {
        Export = new(Export.Origin) { FirstId = 7_000 };
        var file = Export.WordPress(
            Export.Post(1, "Search", type: "page", slug: "search"),
            Export.Post(2, "Team", type: "page", slug: Export.Run)
        );
        await ImportAsync(file);

        var lines = (await site.ReadReportAsync(await ImportAsync(file))).Split('\n');

        Assert.Single(lines, line => line.Contains("/search/ shows something else"));
        Assert.DoesNotContain(lines, line => line.Contains("url: “Team"));
        Assert.Contains(Export.Run, Assert.Single(lines, line => line.Contains("has or had")));
    }

    [Fact]
    public async Task A_post_that_takes_the_URL_of_an_earlier_files_post_is_reported()
    {
        Export = new(Export.Origin) { FirstId = 7_100 };
        var first = Export.WordPress(Export.Post(1, "First", slug: Export.Run));
        await ImportAsync(first);
        Assert.DoesNotContain("is also that of", await site.ReadReportAsync(await ImportAsync(first)));
        var path = await site.WaitForTargetAsync($"/{Export.Run}/");

        var id = await ImportAsync(
            Export.WordPress(Export.Post(2, "Second", time: new DateTime(2013, 5, 4), slug: Export.Run))
        );

        Assert.Contains($"/{Export.Run}/ is also that of {path}", await site.ReadReportAsync(id));
    }

    [Fact]
    public async Task A_dry_run_lists_the_URLs_of_an_erased_post()
    {
        Export = new(Export.Origin) { FirstId = 7_200 };
        var file = Export.WordPress(Export.Post(1, "Erased"), Export.Post(2, "Kept"));
        await ImportAsync(file);
        var article = (await site.ListArticlesAsync(Export, "published"))["Erased"];
        using var killed = await site.Operator.PostAsJsonAsync(
            $"/api/articles/{article}/kill",
            new { reason = "Libel" }
        );
        killed.EnsureSuccessStatusCode();
        await site.SettleAsync();
        using var erased = await site.Operator.PostAsync($"/api/articles/{article}/erase", null);
        erased.EnsureSuccessStatusCode();
        await site.SettleAsync();

        var id = await site.UploadExportAsync(file, "?dryRun=true");
        await site.WaitForImportAsync(id, "ready");
        var report = await site.ReadReportAsync(id);
        await site.CallAsync(200, $"POST /api/imports/{id}/cancel");

        Assert.Contains($"{Export.GetPermalink(1)} leads nowhere", report);
        Assert.DoesNotContain(Export.GetPermalink(2), report);
    }

    [Fact]
    public async Task Renaming_a_section_frees_the_URL_of_a_post_and_the_old_category_follows_the_section()
    {
        Export = new(Export.Origin) { FirstId = 7_300 };
        var run = Export.Run;
        await ImportAsync(Export.WordPress(Export.Post(1, "Sport", slug: "sport-" + run)));

        using var renamed = await site.Operator.PatchAsJsonAsync(
            $"/api/site/sections/sport-{run}",
            new { name = "Docks " + run }
        );
        renamed.EnsureSuccessStatusCode();

        await site.ExpectAsync($"301 /docks-{run}", $"/category/sport-{run}/");
        Assert.Contains("/2012/05/", await site.WaitForTargetAsync($"/sport-{run}/"));
    }

    [Fact]
    public async Task A_canonical_URL_moves_only_if_its_post_does()
    {
        const string Field = "_yoast_wpseo_canonical";
        Export = new(Export.Origin) { FirstId = 7_400 };

        await ImportAsync(
            Export.WordPress(
                Export.Post(1, "First", more: TestExport.Meta(Field, Export.Origin + "/elsewhere/")),
                Export.Post(2, "Copy", more: TestExport.Meta(Field, Export.Origin + Export.GetPermalink(1)))
            )
        );

        var ids = await site.ListArticlesAsync(Export, "published");
        Assert.Matches(
            $"canonical\" href=\"[^\"]*/articles/{ids["First"]}",
            await site.GetArticlePageAsync(ids["Copy"])
        );
        Assert.Contains($"canonical\" href=\"{Export.Origin}/elsewhere/", await site.GetArticlePageAsync(ids["First"]));
    }

    protected override async Task RespondAsync(HttpContext context)
    {
        var path = context.Request.Path.Value!;
        if (path.EndsWith("gone.png", StringComparison.Ordinal))
        {
            context.Response.StatusCode = StatusCodes.Status404NotFound;
            return;
        }
        if (Path.GetExtension(path) is ".csv" or ".txt")
        {
            await context.Response.WriteAsync("path\n" + path);
            return;
        }
        await context.Response.Body.WriteAsync(
            path.EndsWith(".pdf", StringComparison.Ordinal)
                ? Encoding.ASCII.GetBytes("%PDF-1.4\n" + path)
                : TestExport.GetPicture(path[^6] - '0')
        );
    }

    private async Task<string> ReadSortedReportAsync(string id) =>
        string.Join('\n', (await site.ReadReportAsync(id)).Split('\n').Order());

    private async Task<string> ImportAsync(string file)
    {
        var id = await site.UploadExportAsync(file);
        await site.WaitForImportAsync(id);
        return id;
    }
}
