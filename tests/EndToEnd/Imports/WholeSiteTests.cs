using System.Net.Http.Json;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Imports;

/// <summary>Pages and old URLs move, and the dry run says what the import will.</summary>
public sealed class WholeSiteTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private TestExport Export { get; set; } = new("https://bell.invalid");

    [Fact]
    public async Task The_report_of_a_dry_run_equals_that_of_its_import()
    {
        var seen = new HashSet<string>();
        for (var seed = 0; seed < 40; seed++)
        {
            var random = new Random(seed);
            var export = new TestExport(Export.Origin) { FirstId = 100 * (seed + 1) };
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

        var report = await site.ReadReportAsync(await site.ImportAsync(file));

        Assert.Matches($"^url: “Hidden {run}”: The old URL /sport-{run}/ shows something else", report);
        foreach (var (slug, words) in new[] { (run, "Present."), (stem + "1", "Weekdays."), (stem + "2", "Sundays.") })
            Assert.Contains(words, await site.GetTextAsync(await site.WaitForTargetAsync($"/{slug}/")));
        Assert.Equal(0, (await site.WaitForImportAsync(await site.ImportAsync(file))).Counts.Added);
    }

    [Fact]
    public async Task A_page_keeps_its_fields_for_search_engines()
    {
        var fields =
            TestExport.Meta("_yoast_wpseo_title", "Thanks a lot")
            + TestExport.Meta("_yoast_wpseo_meta-robots-noindex", 1);
        var (hidden, open) = ("thanks-" + Export.Run, "team-" + Export.Run);
        Export = new(Export.Origin) { FirstId = 6_000 };

        await site.ImportAsync(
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
    public async Task A_second_import_lists_a_URL_that_still_fails_and_groups_the_known_pages()
    {
        Export = new(Export.Origin) { FirstId = 7_000 };
        var file = Export.WordPress(
            Export.Post(1, "Search", type: "page", slug: "search"),
            Export.Post(2, "Team", type: "page", slug: Export.Run)
        );
        await site.ImportAsync(file);

        var lines = (await site.ReadReportAsync(await site.ImportAsync(file))).Split('\n');

        Assert.Single(lines, line => line.Contains("/search/ shows something else"));
        Assert.DoesNotContain(lines, line => line.Contains("url: “Team"));
        Assert.Contains(Export.Run, Assert.Single(lines, line => line.Contains("has or had")));
    }

    [Fact]
    public async Task A_post_that_takes_the_URL_of_an_earlier_files_post_is_reported()
    {
        Export = new(Export.Origin) { FirstId = 7_100 };
        var first = Export.WordPress(Export.Post(1, "First", slug: Export.Run));
        await site.ImportAsync(first);
        Assert.DoesNotContain("is also that of", await site.ReadReportAsync(await site.ImportAsync(first)));
        var path = await site.WaitForTargetAsync($"/{Export.Run}/");

        var id = await site.ImportAsync(
            Export.WordPress(Export.Post(2, "Second", time: new DateTime(2013, 5, 4), slug: Export.Run))
        );

        Assert.Contains($"/{Export.Run}/ is also that of {path}", await site.ReadReportAsync(id));
    }

    [Fact]
    public async Task A_dry_run_lists_the_URLs_of_an_erased_post()
    {
        Export = new(Export.Origin) { FirstId = 7_200 };
        var file = Export.WordPress(Export.Post(1, "Erased"), Export.Post(2, "Kept"));
        await site.ImportAsync(file);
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
        await site.ImportAsync(Export.WordPress(Export.Post(1, "Sport", slug: "sport-" + run)));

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

        await site.ImportAsync(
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

    private async Task<string> ReadSortedReportAsync(string id) =>
        string.Join('\n', (await site.ReadReportAsync(id)).Split('\n').Order());
}
