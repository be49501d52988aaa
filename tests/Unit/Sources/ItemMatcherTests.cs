using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Polling;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>Guids that are not unique or that change must neither lose nor double a story.</summary>
public sealed class ItemMatcherTests
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);

    private IReadOnlyList<KnownItem> known = [];

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Stories_that_share_a_guid_are_different_articles_at_every_poll(bool areDated)
    {
        var (one, two, three) = (Item("g", "/1", "One", 1), Item("g", "/2", "Two", 2), Item("g", "/3", "Three", 3));
        if (!areDated)
            (one, two, three) = (Undated(one), Undated(two), Undated(three));
        var first = Poll(two, one);
        Assert.Equal(2, first.Distinct().Count());
        Assert.Equal(first, Poll(two, one));
        var next = Poll(three, two, one);
        Assert.Equal(first, next[1..]);
        Assert.DoesNotContain(next[0], first);
        Assert.Equal(next[..2], Poll(three, two));
    }

    [Fact]
    public void A_story_under_another_guid_stays_the_same_article()
    {
        var before = Poll(
            Item("http://a.example/1?utm_source=x", "/1?utm_source=x", "One", 1),
            Item("7", "/2", "Two", 2)
        );
        Assert.Equal(
            before,
            Poll(
                Item("https://a.example/1?utm_source=y", "/1?utm_source=y", "One", 1),
                Item("tag:seven", "/2", "Two", 2)
            )
        );
    }

    [Fact]
    public void A_new_headline_or_address_is_a_new_version_and_not_a_new_article()
    {
        var before = Poll(Item("1", "/one", "One", 1), Item("2", "/two", "Two", 2));
        Assert.Equal(before, Poll(Item("1", "/one", "One, corrected", 1), Item("2", "/two-b", "Two", 2)));
        Assert.Equal(before, Poll(Item("1", "/one-c", "One, corrected again", 1), Item("2", "/two-b", "Two", 2)));
    }

    [Fact]
    public void A_site_that_moves_brings_no_article_twice()
    {
        var before = Poll(Item("https://old.example/2", "/2", "Two", 2), Item("https://old.example/1", "/1", "One", 1));
        Assert.Equal(
            before,
            Poll(Item("https://new.example/2", "/b/2", "Two", 2), Item("https://new.example/1", "/b/1", "One", 1))
        );
    }

    [Fact]
    public void An_article_whose_address_follows_its_headline_is_known_by_its_text()
    {
        var text = string.Concat(Enumerable.Repeat("The crane on the quay stays where it is. ", 10));
        var before = Poll(Item("/crane-stays", "/crane-stays", "Crane stays", 1, text));
        Assert.Equal(before, Poll(Item("/old-crane", "/old-crane", "Old crane stays", 1, text)));
        // With another date it is another article, such as a regular notice.
        Assert.NotEqual(before, Poll(Item("/notice", "/notice", "Notice", 2, text)));
    }

    [Fact]
    public void Two_articles_of_one_time_and_title_stay_two()
    {
        var before = Poll(Item("a", "/a", "Weather", 1));
        var next = Poll(Item("b", "/b", "Weather", 1), Item("a", "/a", "Weather", 1));
        Assert.Equal(before[0], next[1]);
        Assert.NotEqual(before[0], next[0]);
    }

    [Fact]
    public void Daily_items_with_one_title_and_link_are_different_articles()
    {
        var monday = Poll(Item("monday", "/weather", "Weather", 1));
        Assert.NotEqual(monday, Poll(Item("tuesday", "/weather", "Weather", 2)));
    }

    [Fact]
    public void The_id_of_an_ordinary_item_comes_from_its_guid() =>
        Assert.Equal(
            ArticleIdentity.GetId("source", "g", null, "", ""),
            Assert.Single(Poll(Item("g", "/1", "One", 1)))
        );

    private string[] Poll(params FeedItem[] items)
    {
        var (identified, remembered) = ItemMatcher.Identify(items, known);
        known = remembered;
        return [.. identified.Select(item => item.Article.Id)];
    }

    private static FeedItem Undated(FeedItem item) => item with { HasAssumedTimes = true };

    private static FeedItem Item(string guid, string path, string title, int day, string? text = null)
    {
        var draft = new ArticleDraft
        {
            Guid = guid,
            Address = "https://a.example" + path,
            Headline = title,
            Body = text,
            FirstPublished = Noon.AddDays(day - 10),
        };
        var defaults = new SourceDefaults
        {
            Key = "source",
            Name = "Source",
            Forgiving = true,
        };
        return new FeedItem(draft, ArticleNormalizer.ToArticle(draft, defaults, Noon).Value!, false, true);
    }
}
