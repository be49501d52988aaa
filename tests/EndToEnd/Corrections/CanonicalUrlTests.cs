using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Corrections;

/// <summary>A canonical URL that leads to its own item is no override.</summary>
public sealed class CanonicalUrlTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    [Theory]
    [InlineData("{site}{path}", true)]
    [InlineData("{site}/articles/{id}?utm_source=a", true)]
    [InlineData("{site}/2020/{id}/", true)]
    [InlineData("{site}/short-{id}x", true)]
    [InlineData("https://partner.example{path}", false)]
    [InlineData("{site}/news/2020/01/01/other-aaaaaaaaaaaaaaaa", false)]
    public async Task An_article_follows_its_new_headline(string pattern, bool isOwn)
    {
        var story = new TestStory(site);
        await story.PostAsync();
        var first = await site.WaitForPathAsync(story.Id);
        await ApiCall.SendAsync(site, "POST /api/site/redirects", new { from = $"/short-{story.Id}x", to = first });
        var canonicalUrl = pattern.Replace("{site}", ToUrl("")).Replace("{path}", first).Replace("{id}", story.Id);
        await story.SendAsync("PATCH", new { canonicalUrl, formerUrls = new[] { $"/2020/{story.Id}/" } });

        await story.SendAsync("PATCH", new { headline = "Second" });

        await story.WaitForPageAsync("Second");
        var path = await site.WaitForPathAsync(story.Id);
        Assert.Contains(
            $"\"canonical\" href=\"{(isOwn ? ToUrl(path) : canonicalUrl)}\"",
            await site.GetTextAsync(path)
        );
        Assert.Equal(isOwn, (await site.GetTextAsync("/sitemap-news.xml")).Contains(path));
    }

    [Fact]
    public async Task A_static_page_follows_its_new_path_unless_it_names_another_page()
    {
        var page = new
        {
            title = "Team",
            path = "team",
            body = "<p>Us.</p>",
            canonicalUrl = ToUrl("/team"),
        };
        var created = await ApiCall.SendAsync(site, "POST /api/site/pages", page);
        await ApiCall.SendAsync(site, "POST /api/site/pages", page with { path = "copy" });

        var moved = await ApiCall.SendAsync(site, "PATCH /api/site/pages/" + created["id"], new { path = "people" });

        Assert.Equal(200, moved.Status);
        await site.SettleAsync();
        Assert.Contains($"\"canonical\" href=\"{ToUrl("/people")}\"", await site.GetTextAsync("/people"));
        var sitemap = await site.GetTextAsync("/sitemap-lists.xml");
        Assert.Equal((true, false), (sitemap.Contains("/people"), sitemap.Contains("/copy")));
    }

    private string ToUrl(string path) => site.Address.ToString().TrimEnd('/') + path;
}
