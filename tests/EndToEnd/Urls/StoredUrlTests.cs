using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Urls;

/// <summary>Old URLs and static pages on both stores, beside Markdown files.</summary>
public sealed class StoredUrlTests
{
    [Theory]
    [InlineData("sqlite")]
    [InlineData("mongodb", Traits = ["level", "all"])]
    public async Task Old_urls_and_pages_outlast_a_rebuild_and_files_stay_fixed(string store)
    {
        var folder = TestEnvironment.CreateFolder("pages");
        await using var target = await StoreSite.StartAsync(store, empty =>
        {
            empty.Settings["Site__Pages"] = folder;
            return File.WriteAllTextAsync(Path.Combine(folder, "about.md"), "# About us\n\nFrom a file.");
        });
        var (site, story, withdrawn) = (target.Site, new TestStory(target.Site), new TestStory(target.Site));
        await story.PostAsync(new { formerUrls = new[] { "/2020/owls/" } });
        await withdrawn.PostAsync(new { formerUrls = new[] { "/2020/bats/", "/2020/owls/" } });
        await withdrawn.WaitForPageAsync(withdrawn.Marker);
        var path = await site.WaitForPathAsync(story.Id);
        await site.ExpectAsync("301 " + path, "/2020/owls/");
        await withdrawn.SendAsync("DELETE");
        await withdrawn.WaitForPageAsync(null);
        await site.CallAsync(
            201,
            "POST /api/site/pages",
            new
            {
                title = "Team",
                path = "about/team",
                formerUrls = new[] { "/?page_id=2" },
            }
        );

        await target.RunAsync(0, "rebuild", "pages");
        await site.ExpectAsync("301 " + path, "/2020/owls/");
        await site.ExpectAsync("410", "/2020/bats/");
        await site.ExpectAsync("301 /about/team", "/?page_id=2");
        await site.ExpectTextAsync("/about", "From a file.");
        await site.ExpectTextAsync("/sitemap-lists.xml", "/about</loc>");
        var list = await site.CallAsync(200, "GET /api/site/pages");
        Assert.Equal(("about", "true", "about.team"), (list["pages.0.id"], list["pages.0.isFile"], list["pages.1.id"]));
        Assert.Contains(
            "Markdown file",
            (await site.CallAsync(409, "POST /api/site/pages", new { title = "About" })).Text
        );
        await site.CallAsync(409, "DELETE /api/site/pages/about");
    }
}
