using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Corrections;

/// <summary>"Updated" means that the story changed. Machines learn of housekeeping too.</summary>
public sealed class HousekeepingTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    [Theory]
    [InlineData("""{"topics":["Ferries"]}""", false)]
    [InlineData("""{"section":"Harbour"}""", false)]
    [InlineData("""{"restrictedTo":"members"}""", false)]
    [InlineData("""{"metaTitle":"Ferry times"}""", false)]
    [InlineData("""{"slug":"ferry-times"}""", false)]
    [InlineData("""{"body":"<p>One.</p><hr id=paywall><p>Two.</p>"}""", false)]
    [InlineData("""{"headline":"Ferry stops"}""", true)]
    [InlineData("""{"standfirst":"It stops at noon."}""", true)]
    [InlineData("""{"topics":["Ferries"],"notes":[{"kind":"Correction","text":"It is noon."}]}""", true)]
    public async Task Only_a_change_of_the_story_changes_its_date(string patch, bool isUpdate)
    {
        await ApiCall.SendAsync(site, "PATCH /api/site/settings", new { accounts = true });
        await using var partner = await WebhookReceiver.AddAsync(site);
        var story = new TestStory(site);
        await story.PostAsync(new { body = "<p>One.</p><p>Two.</p>" });
        await site.SettleAsync();
        var before = await ReadDatesAsync(story);
        await site.AdvanceAsync(TimeSpan.FromHours(2));

        var reply = await story.SendAsync("PATCH", patch);
        await site.SettleAsync();

        Assert.True(reply.Status < 300, reply.Text);
        var after = await ReadDatesAsync(story);
        Assert.Equal(isUpdate, before.Page != after.Page);
        Assert.NotEqual(before.Sitemap, after.Sitemap);
        Assert.Equal(2, partner.List(story.Id).Count);
    }

    private async Task<(string Page, string Sitemap)> ReadDatesAsync(TestStory story)
    {
        var page = Regex.Match((await site.GetArticlePageAsync(story.Id))!, "\"dateModified\":\"([^\"]+)");
        var sitemap = Regex.Match(
            await site.GetTextAsync("/sitemap-news.xml"),
            story.Id + @"</loc>\s*<lastmod>([^<]+)"
        );
        Assert.True(page.Success && sitemap.Success);
        return (page.Groups[1].Value, sitemap.Groups[1].Value);
    }
}
