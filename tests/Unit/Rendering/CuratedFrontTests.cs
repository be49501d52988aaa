using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Fronts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Fronts;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>The home page with slots, its column of the latest articles, and the ids of fronts.</summary>
public sealed partial class CuratedFrontTests
{
    private static readonly List<Article> Articles =
    [
        .. Enumerable.Range(0, 60).Select(number => FrontPageSamples.Create(number, 6, number % 3 != 1)),
    ];

    private static readonly DateTimeOffset Now = Articles[0].FirstPublished;

    [Theory]
    [InlineData(1)]
    [InlineData(5)]
    [InlineData(7)]
    [InlineData(Front.MaxSlots)]
    public void Every_slot_is_shown_once_and_in_order_with_its_own_picture(int count)
    {
        var slots = Articles
            .TakeLast(count)
            .Reverse()
            .Select(article => new FrontSlot
            {
                ArticleId = article.Id,
                Picture = Articles[0].Pictures[0] with { MediaId = new string('b', 16) + article.Id },
            })
            .ToList();
        var html = Render(Articles, slots);
        var cards = FindIds(Cards(), html);
        Assert.Equal(slots.Select(slot => slot.ArticleId), cards.Take(count));
        Assert.Distinct(cards);
        Assert.All(slots, slot => Assert.Contains(slot.Picture!.MediaId!, html));
    }

    [Theory]
    [InlineData("und", true)]
    [InlineData("fr", false)]
    public void The_newest_article_leads_unless_it_is_known_to_be_in_another_language(string language, bool leads)
    {
        var html = Render([Articles[0] with { Language = language }, .. Articles[1..]], []);

        Assert.Equal(leads, FindIds(Cards(), html).First() == Articles[0].Id);
    }

    [Fact]
    public void Ended_and_withdrawn_slots_close_up_and_backfill_does_not_repeat_a_pinned_story()
    {
        List<Article> articles =
        [
            Articles[0] with
            {
                Story = "flood",
            },
            .. Articles[1..50],
            Articles[50] with
            {
                Story = "flood",
            },
            Articles[51] with
            {
                Status = ArticleStatus.Withdrawn,
            },
            .. Articles[52..],
        ];
        FrontSlot[] slots =
        [
            new() { ArticleId = articles[51].Id, Headline = "Hidden words" },
            new()
            {
                ArticleId = articles[52].Id,
                Headline = "Hidden words",
                Until = Now,
            },
            new(),
            new() { ArticleId = articles[50].Id, Until = Now.AddSeconds(1) },
        ];
        var html = Render(articles, slots);
        Assert.Equal([articles[1].Id, articles[50].Id, articles[2].Id], FindIds(Cards(), html).Take(3));
        Assert.DoesNotContain("Hidden words", html);
    }

    [Fact]
    public void Latest_lists_the_newest_articles_below_the_top_each_with_a_time_and_no_band_repeats_them()
    {
        List<Article> articles = [Articles[0], Articles[1] with { Language = "ar" }, .. Articles[2..]];
        var html = Render(articles, [new() { ArticleId = articles[30].Id }], Now.AddHours(12));
        var latest = FindIds(Lines(), html);
        Assert.InRange(latest.Count, 6, 10);
        var top = FindIds(Cards(), html.Split("class=\"latest\"")[0]);
        Assert.Equal(articles.Select(article => article.Id).Except(top).Take(latest.Count), latest);
        Assert.Empty(FindIds(Cards(), html.Split("class=\"latest\"")[1]).Intersect(latest));
        Assert.Empty(articles.Take(24).Select(article => article.Id).Except(latest).Except(FindIds(Cards(), html)));
    }

    [Theory]
    [InlineData("home", null, true)]
    [InlineData("home.fa", "fa", false)]
    [InlineData("section.news.local", "sport news", true)]
    [InlineData("section.fa.news", "news", true)]
    [InlineData("section.news", "news/local", false)]
    [InlineData("section.newsletter", "news", false)]
    [InlineData("section.search-section", "search", true)]
    public void A_section_limit_reaches_its_own_fronts_in_every_edition(string id, string? sections, bool isWithin) =>
        Assert.Equal(isWithin, FrontId.IsWithin(id, sections, new() { Editions = [new() { Language = "fa" }] }));

    private static string Render(List<Article> articles, IReadOnlyList<FrontSlot> slots, DateTimeOffset? now = null)
    {
        var listed = articles.FindAll(article => article.Status == ArticleStatus.Published);
        var sections = FrontPageSamples.BySection(listed);
        var context = new PageContext(new SiteOptions(), [.. sections.Select(one => one.Section)]) { Now = now ?? Now };
        return PageLayout
            .Render(context, HomeView.Render(context, listed, sections, 24, new CuratedFront(slots, articles, Now)))
            .GetMain();
    }

    private static List<string> FindIds(Regex pattern, string html) =>
        [.. pattern.Matches(html).Select(match => match.Groups[1].Value)];

    [GeneratedRegex("""<h3><a href="[^"]*-([0-9]{16})">""")]
    private static partial Regex Cards();

    [GeneratedRegex(
        """<li[^>]*>(?:(?:<span hidden>)?<b>[^<]+</b>(?:</span>)?)?<time [^>]*>[^<]+</time><a href="[^"]*-([0-9]{16})"""
    )]
    private static partial Regex Lines();
}
