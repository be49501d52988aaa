using System.Net;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Pages and feeds of topics and authors whose names resemble each other.</summary>
public sealed class NamedListsTests : RenderingServiceTestBase
{
    // A higher number is older.
    private static Article About(int number, string name) =>
        ArticleSamples.Plain(number) with
        {
            Topics = [name],
            Bylines = [new Byline { Name = name }],
        };

    private Task<IReadOnlyList<StoredVersion>> StoreAsync(params Article[] articles) =>
        Model.StoreAsync([.. articles.Select(article => ArticleSamples.Published(article))], default);

    private async Task<int[]> ListAsync(string path)
    {
        var text = await Reader.GetStringAsync(path);
        return [.. Enumerable.Range(11, 9).Where(number => text.Contains($"Headline {number}"))];
    }

    [Theory]
    [InlineData("/topics")]
    [InlineData("/authors")]
    public async Task Different_names_have_pages_and_feeds_of_their_own_and_link_to_each_other(string folder)
    {
        await StoreAsync(About(11, "Mohr"), About(12, "Möhr"), About(13, "MO\u0308HR"));
        foreach (var end in new[] { "", "/feed.xml" })
        {
            Assert.Equal([11], (await ListAsync($"{folder}/mohr{end}")).AsEnumerable());
            Assert.Equal([12, 13], (await ListAsync($"{folder}/m%C3%B6hr{end}")).AsEnumerable());
        }
        Assert.Contains($"href=\"{folder}/m%C3%B6hr\">Möhr<", await Reader.GetStringAsync($"{folder}/mohr"));
        Assert.Contains($"href=\"{folder}/mohr\">Mohr<", await Reader.GetStringAsync($"{folder}/m%C3%B6hr"));
    }

    [Theory]
    [InlineData("Économie", "economie")]
    [InlineData("C++", "c")]
    [InlineData("Canal+", "canal")]
    [InlineData("Κόσμος", "κόσμος")]
    [InlineData("O‘Dea", "o-dea")]
    [InlineData("Ｅｌｌ", "ｅｌｌ")]
    [InlineData(
        "Inquiry into the closing of the old bridge over the river Ell, part one",
        "inquiry-into-the-closing-of-the-old-bridge-over-the-river"
    )]
    public async Task The_URL_of_an_earlier_release_leads_to_the_page_and_serves_the_feed(string name, string slug)
    {
        var stored = await StoreAsync(About(11, name));
        var (earlier, path) = ("/topics/" + Uri.EscapeDataString(slug), ListNames.PathOf(ListNames.Topic("", name)!));
        using var page = await Reader.GetAsync(earlier + "?page=2");
        Assert.Equal(HttpStatusCode.MovedPermanently, page.StatusCode);
        Assert.Equal(path + "?page=2", page.Headers.Location!.OriginalString);
        Assert.Equal(11, Assert.Single(await ListAsync(path)));
        Assert.Equal(11, Assert.Single(await ListAsync(earlier + "/feed.xml")));

        // Caches and WebSub subscriptions know the feed by its earlier tag.
        using var feed = await Reader.GetAsync(earlier + "/feed.xml");
        var tag = "topic:" + Uri.EscapeDataString(slug);
        Assert.Contains(tag, feed.Headers.GetValues(PageHeaderNames.CacheTag).Single().Split(','));
        Assert.Contains(tag, PageTags.GetChanges(stored[0]));
    }

    [Fact]
    public async Task A_slug_of_several_names_leads_to_the_one_that_had_it_first()
    {
        await StoreAsync(About(11, "péché"), About(12, "pêche"));
        Assert.Equal(12, Assert.Single(await ListAsync("/topics/peche/feed.xml")));
        using var other = await Reader.GetAsync("/topics/pèche");
        Assert.Equal(HttpStatusCode.NotFound, other.StatusCode);
    }

    [Fact]
    public async Task The_feed_at_an_earlier_URL_has_the_deletion_mark_of_its_last_article()
    {
        await StoreAsync(About(11, "Économie") with { Status = ArticleStatus.Withdrawn });
        Assert.Contains("deleted-entry", await Reader.GetStringAsync("/topics/economie/feed.atom"));
    }
}
