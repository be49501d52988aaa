using System.Net;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Urls;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>A section that is named like another page has a page, and the other page stays available.</summary>
public sealed class SectionNameTests : RenderingServiceTestBase
{
    [Theory]
    [InlineData("Latest", "latest")]
    [InlineData("Corrections", "corrections")]
    [InlineData("Most read", "most-read")]
    [InlineData("Saved", "saved")]
    [InlineData("WebSub", "websub")]
    public async Task Old_and_new_articles_share_one_section_beside_the_built_in_page(string name, string slug)
    {
        var old = await StoreAsync(CreateOld(name, slug) with { SectionPath = slug + "/local", Edition = "" });
        var added = await AddAsync(name);
        Assert.StartsWith($"/{slug}-section/", added.Path);
        var page = await Reader.GetStringAsync($"/{slug}-section");
        Assert.Contains(old.Path!, page);
        Assert.Contains(added.Path!, page);
        Assert.Contains($"href=\"/{slug}-section/local\"", await Reader.GetStringAsync(old.Path));
        Assert.Equal($"/{slug}-section/local", await FindRedirectAsync($"/{slug}/local"));
        Assert.Contains(First.Id, await Reader.GetStringAsync("/latest/feed.json"));
    }

    [Theory]
    [InlineData("Latest", "latest")]
    [InlineData("Corrections", "corrections")]
    [InlineData("Saved", "saved")]
    public async Task A_section_that_is_older_than_the_built_in_page_keeps_its_URL_and_feed(string name, string slug)
    {
        var (old, added) = (await StoreAsync(CreateOld(name, slug)), await AddAsync(name));
        Assert.Equal($"/{slug}-section", await FindRedirectAsync("/" + slug));
        var feed = await Reader.GetStringAsync($"/{slug}/feed.json");
        Assert.Contains(old.Id, feed);
        Assert.Contains(added.Id, feed);
        Assert.DoesNotContain(First.Id, feed);
        Assert.Contains($"href=\"/_{slug}\"", await Reader.GetStringAsync("/"));
        Assert.Equal(HttpStatusCode.OK, (await Reader.GetAsync("/_" + slug)).StatusCode);
    }

    [Fact]
    public async Task A_static_page_lists_the_section_of_its_name_below_its_text()
    {
        var article = await AddAsync("About");
        Assert.Matches($"(?s)<h1>About &amp; us</h1>.*<table>.*{article.Id}", await Reader.GetStringAsync("/about"));
    }

    [Theory]
    [InlineData("Latest films", "/latest-films")]
    [InlineData("Sport/Latest", "/sport/latest")]
    public async Task A_similar_name_keeps_its_URL(string name, string path) =>
        Assert.Contains((await AddAsync(name)).Id, await Reader.GetStringAsync(path));

    [Fact]
    public void Settings_apply_to_a_section_with_a_reserved_name() =>
        Assert.Equal(
            "Health",
            PublicationProfile
                .For(new SiteOptions { Sections = [new SectionOptions { Name = "Health" }] })
                .NameOf("health-section", "HEALTH")
        );

    private static Article CreateOld(string name, string slug) =>
        ArticleSamples.Plain(7) with
        {
            Section = [name, "Local"],
            Path = $"/{slug}/local/2026/05/03/old-{7:D16}",
        };

    private Task<Article> AddAsync(string section) =>
        StoreAsync(
            ArticleAddress.Assign(ArticleSamples.Plain(8) with { Section = section.Split('/') }, new SiteOptions())
        );

    private async Task<Article> StoreAsync(Article article) =>
        (await Model.StoreAsync([ArticleSamples.Published(article)], default))[0].Article;

    private async Task<string?> FindRedirectAsync(string path) =>
        (await Reader.GetAsync(path)).Headers.Location?.OriginalString;
}
