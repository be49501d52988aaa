using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Imports;

/// <summary>Each old URL leads to the item that had it, and pages keep their relations across files.</summary>
public sealed class ImportedUrlTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private static int exports;

    private readonly TestExport export = new("https://bell.invalid")
    {
        FirstId = 100 * Interlocked.Increment(ref exports),
    };

    [Theory]
    [InlineData("page", "page")]
    [InlineData("page", "post")]
    [InlineData("post", "page")]
    [InlineData("post", "post")]
    public async Task Items_whose_slugs_differ_only_by_an_underscore_keep_their_own_URLs(string first, string second)
    {
        foreach (var (number, signs) in new[] { (10, "_-"), (20, "-_") })
        {
            var slugs = signs.Select(sign => $"{export.Run}{sign}{number}").ToList();
            var file = export.WordPress(
                export.Post(number, "Rates", "Weekdays.", type: first, slug: slugs[0]),
                export.Post(number + 1, "Rates", "Sundays.", type: second, slug: slugs[1])
            );

            foreach (var added in new[] { 2, 0 })
            {
                Assert.Equal(added, (await ImportAsync(file)).Counts.Added);
                Assert.Contains("Weekdays.", await ReadAsync($"/{slugs[0]}/"));
                Assert.Contains("Sundays.", await ReadAsync($"/{slugs[1]}/"));
            }
        }
    }

    [Theory]
    [InlineData("page", "")]
    [InlineData("post", "")]
    [InlineData("page", "-2")]
    public async Task A_page_of_a_later_file_leaves_an_earlier_item_its_URL(string type, string suffix)
    {
        var run = export.Run;
        var former = TestExport.Meta("_wp_old_slug", $"{run}-a{suffix}");
        await ImportAsync(
            export.WordPress(export.Post(1, "Rates", "Weekdays.", type: type, more: former, slug: run + "-a"))
        );

        await ImportAsync(export.WordPress(export.Post(2, "Rates", "Sundays.", type: "page", slug: run + "_a")));

        Assert.Contains("Weekdays.", await ReadAsync($"/{run}-a{suffix}/"));
        Assert.Contains("Sundays.", await ReadAsync($"/{run}_a/"));
    }

    [Theory]
    [InlineData("page", false)]
    [InlineData("page", true)]
    [InlineData("post", false)]
    [InlineData("post", true)]
    public async Task A_page_leaves_a_path_that_it_never_had_to_the_item_of_a_later_file(string type, bool isRepeated)
    {
        var run = export.Run;
        var page = export.Post(1, "Rates", "Weekdays.", type: "page", slug: run + "_a");
        await ImportAsync(export.WordPress(page));
        await site.ExpectAsync($"301 /{run}-a", $"/{run}_a/");
        var later = export.WordPress(
            isRepeated ? page : "",
            export.Post(2, "Rates", "Sundays.", type: type, slug: run + "-a")
        );

        foreach (var added in new[] { 1, 0 })
        {
            var job = await ImportAsync(later);

            var report = await site.ReadReportAsync(job.Id);
            Assert.Equal(added, job.Counts.Added);
            Assert.Equal(added == 1, report.Contains($"The page at /{run}-a moves"));
            Assert.DoesNotContain("shows something else", report);
            Assert.Contains("Weekdays.", await ReadAsync($"/{run}_a/"));
            Assert.Contains("Sundays.", await ReadAsync($"/{run}-a/"));
        }
    }

    [Fact]
    public async Task The_old_URL_of_a_renamed_page_follows_it_and_an_editors_page_at_its_path_stays()
    {
        var run = export.Run;
        await ImportAsync(export.WordPress(export.Post(1, "Rates", "Weekdays.", type: "page", slug: run + "_a")));
        await ApiCall.SendAsync(site, $"PATCH /api/site/pages/{run}-a", new { path = run + "-old" });
        await ApiCall.SendAsync(
            site,
            "POST /api/site/pages",
            new
            {
                path = run + "-a",
                title = "Ours",
                body = "Mondays.",
            }
        );

        var job = await ImportAsync(export.WordPress(export.Post(2, "Rates", "Sundays.", slug: run + "-a")));

        Assert.Contains("Weekdays.", await ReadAsync($"/{run}_a/"));
        Assert.Contains("Mondays.", await ReadAsync($"/{run}-a"));
        Assert.Contains($"The old URL /{run}-a/ shows something else", await site.ReadReportAsync(job.Id));
    }

    [Fact]
    public async Task A_permalink_outranks_the_former_slug_of_a_page_and_the_assumed_URL_of_a_term()
    {
        var run = export.Run;
        var former = TestExport.Meta("_wp_old_slug", run + "-now") + TestExport.Meta("_wp_old_slug", run + "-past");

        await ImportAsync(
            export.WordPress(
                export.Post(1, "Renamed", "Mondays.", type: "page", more: former, slug: run),
                export.Post(2, "Successor", "Weekdays.", slug: run + "-now"),
                export.Post(3, "Tagged", "Sundays.", slug: $"tag/tag-{run}")
            )
        );

        Assert.Contains("Mondays.", await ReadAsync($"/{run}-past/"));
        Assert.Contains("Weekdays.", await ReadAsync($"/{run}-now/"));
        Assert.Contains("/2012/05/", await site.WaitForTargetAsync($"/tag/tag-{run}/"));
        await site.ExpectAsync($"301 /topics/tag-{run}", $"/?tag=tag-{run}");
    }

    [Theory]
    [InlineData("category", "category", "_-")]
    [InlineData("category", "category", "-_")]
    [InlineData("post_tag", "tag", "_-")]
    [InlineData("post_tag", "tag", "-_")]
    public async Task Terms_whose_slugs_differ_only_by_an_underscore_keep_their_own_URLs(
        string taxonomy,
        string prefix,
        string signs
    )
    {
        var terms = signs
            .Zip(["Ferries", "Trams"], (sign, name) => (Slug: $"{export.Run}{sign}a", Name: $"{name} {export.Run}"))
            .ToList();
        var posts = terms.Select(
            (term, at) =>
                export.Post(
                    at + 1,
                    "News",
                    more: $"<category domain='{taxonomy}' nicename='{term.Slug}'>{term.Name}</category>"
                )
        );

        await ImportAsync(export.WordPress(posts));

        foreach (var (slug, name) in terms)
            Assert.Contains($"<title>{name}", await ReadAsync($"/{prefix}/{slug}/"));
    }

    [Fact]
    public async Task A_child_page_stays_below_a_parent_that_arrives_in_a_later_file()
    {
        var run = export.Run;
        var child = export
            .Post(2, "Team", type: "page", more: $"<wp:post_parent>{export.FirstId + 1}</wp:post_parent>", slug: "team")
            .Replace("/team/</link>", $"/{run}/team/</link>");

        await ImportAsync(export.WordPress(child));
        await ImportAsync(export.WordPress(export.Post(1, "About", type: "page", slug: run)));

        await site.ExpectAsync("200", $"/{run}/team", $"/{run}");
    }

    [Fact]
    public async Task Translated_pages_link_to_each_other_across_files_and_after_a_rename()
    {
        var run = export.Run;
        await ImportAsync(export.WordPress(Translate(1, "en", run), Translate(3, "fr", run, "draft")));
        await ImportAsync(export.WordPress(Translate(2, "de", run), Translate(4, "es", "other" + run)));

        await ApiCall.SendAsync(site, $"PATCH /api/site/pages/{run}-de", new { path = run + "-neu" });

        foreach (var path in new[] { $"/{run}-en", $"/{run}-neu" })
        {
            var page = await ReadAsync(path);
            Assert.Matches($"hreflang=\"en\" href=\"[^\"]*/{run}-en\"", page);
            Assert.Matches($"hreflang=\"de\" href=\"[^\"]*/{run}-neu\"", page);
            Assert.DoesNotMatch("hreflang=\"(fr|es)\"", page);
        }
    }

    [Fact]
    public async Task A_second_import_links_the_pages_that_have_no_translations_yet()
    {
        var file = export.WordPress(Translate(1, "en", export.Run), Translate(2, "de", export.Run));
        await ImportAsync(file.Replace("post_translations", "post_format"));
        Assert.DoesNotContain("hreflang=\"de\"", await ReadAsync($"/{export.Run}-en"));

        await ImportAsync(file);

        Assert.Contains("hreflang=\"de\"", await ReadAsync($"/{export.Run}-en"));
    }

    [Theory]
    [InlineData("private", "_", "page")]
    [InlineData("draft", "-", "page")]
    [InlineData("private", "_", "post")]
    public async Task An_unpublished_page_leaves_its_path_to_the_item_of_a_later_file(
        string state,
        string sign,
        string type
    )
    {
        var run = export.Run;
        await ImportAsync(export.WordPress(export.Post(1, "Rates", "Weekdays.", state, "page", slug: $"{run}{sign}a")));
        await ImportAsync(export.WordPress(export.Post(2, "Fares", "Sundays.", type: type, slug: run + "-a")));

        var path = type == "page" ? $"{run}-a-3" : $"{run}-a-2";
        await site.CallAsync(200, $"PATCH /api/site/pages/{path}", new { isDraft = false });

        Assert.Contains("Weekdays.", await ReadAsync($"/?page_id={export.FirstId + 1}"));
        Assert.Contains("Sundays.", await ReadAsync($"/{run}-a/"));
    }

    [Theory]
    [InlineData("page")]
    [InlineData("post")]
    public async Task A_renamed_page_leaves_its_redirect_to_the_item_of_a_later_file(string type)
    {
        var run = export.Run;
        await ImportAsync(export.WordPress(export.Post(1, "Rates", "Weekdays.", type: "page", slug: run + "_a")));
        await site.CallAsync(200, $"PATCH /api/site/pages/{run}-a", new { path = run + "-old" });

        await ImportAsync(export.WordPress(export.Post(2, "Fares", "Sundays.", type: type, slug: run + "-a")));

        Assert.Contains("Sundays.", await ReadAsync($"/{run}-a/"));
        await site.ExpectAsync($"301 /{run}-old", $"/{run}_a/");
    }

    [Fact]
    public async Task A_child_page_follows_a_parent_that_gets_a_number()
    {
        var run = export.Run;
        var child = export
            .Post(3, "Team", type: "page", more: $"<wp:post_parent>{export.FirstId + 1}</wp:post_parent>", slug: "team")
            .Replace("/team/</link>", $"/{run}_a/team/</link>");

        await ImportAsync(
            export.WordPress(
                child,
                export.Post(1, "Rates", type: "page", slug: run + "_a"),
                export.Post(2, "Fares", type: "page", slug: run + "-a")
            )
        );

        await site.ExpectAsync($"301 /{run}-a-2/team", $"/{run}_a/team/");
    }

    [Fact]
    public async Task The_old_URL_of_a_term_leads_to_an_edition_in_which_it_has_articles()
    {
        await using var bilingual = new OneProcessSite { Settings = { ["Site__Editions__0__Language"] = "fa" } };
        await bilingual.InitializeAsync();
        const string Persian = "<category domain='language' nicename='fa'>fa</category>";
        var mixed = new TestExport(export.Origin);
        var run = export.Run;

        await bilingual.ImportAsync(export.WordPress(export.Post(1, "One", more: Persian)));
        await bilingual.ImportAsync(mixed.WordPress(mixed.Post(2, "Two", more: Persian), mixed.Post(3, "Three")));

        foreach (var url in new[] { $"/category/sport-{run}/", $"/tag/tag-{run}/", "/author/editor/" })
            Assert.StartsWith("/fa/", await bilingual.WaitForTargetAsync(url));
        Assert.StartsWith("/topics/", await bilingual.WaitForTargetAsync($"/tag/tag-{mixed.Run}/"));
    }

    // As Polylang writes it.
    private string Translate(int id, string language, string group, string status = "publish") =>
        export.Post(
            id,
            "About",
            status: status,
            type: "page",
            more: $"<category domain='language' nicename='{language}'>{language}</category>"
                + $"<category domain='post_translations' nicename='pll_{group}'>pll_{group}</category>",
            slug: $"{export.Run}-{language}"
        );

    private async Task<string> ReadAsync(string url) => await site.GetTextAsync(await site.WaitForTargetAsync(url));

    private async Task<ImportState> ImportAsync(string file) =>
        await site.WaitForImportAsync(await site.UploadExportAsync(file));
}
