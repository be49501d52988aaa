using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Tests.Unit.Rendering.Syndication;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Contents of pages and feeds.</summary>
public sealed partial class ViewTests
{
    private static readonly Section News = new("news", ["News"], "en", ArticleSamples.Noon);
    private static readonly PageContext Frame = new(new SiteOptions { Address = "https://site.example/" }, [News]);

    private static string RenderArticle(Article article) =>
        PageLayout.Render(Frame, ArticleView.Render(Frame, article, RelatedContent.None)).AsText();

    [Fact]
    public void Each_latest_article_has_one_card_on_the_home_page_or_a_line_in_its_column()
    {
        var latest = Enumerable.Range(1, 24).Select(ArticleSamples.Plain).ToList();
        var html = PageLayout.Render(Frame, HomeView.Render(Frame, latest, [(News, latest.Take(9).ToList())])).AsText();
        var cards = IdsInHeadings().Matches(html).Select(match => match.Groups[1].Value).ToList();
        var column = html.Split("class=\"latest\"")[1].Split("</ol>")[0];
        Assert.Distinct(cards);
        Assert.All(latest, article =>
            Assert.True(cards.Contains(article.Id) || column.Contains(article.Id), article.Id)
        );
    }

    [Theory]
    [InlineData("UTC", "2026-12-24T00:10:00Z", "00:10")]
    [InlineData("UTC", "2026-12-23T23:50:00Z", "23 December 2026  23:50")]
    [InlineData("Europe/Helsinki", "2026-12-23T23:50:00Z", "01:50")]
    public void Each_latest_headline_has_a_time_and_the_first_of_an_earlier_day_its_date(
        string zone,
        string at,
        string text
    )
    {
        var site = new SiteOptions { Address = "https://site.example/", TimeZone = zone };
        var context = new PageContext(site, [News])
        {
            Now = DateTimeOffset.Parse("2026-12-24T08:00:00Z", CultureInfo.InvariantCulture),
        };
        var published = DateTimeOffset.Parse(at, CultureInfo.InvariantCulture);
        var latest = Enumerable
            .Range(1, 14)
            .Select(number => ArticleSamples.Plain(number) with { FirstPublished = published });
        var lines = PageLayout
            .Render(context, HomeView.Render(context, [.. latest], []))
            .GetMain()
            .Split(["<li>", "<li class=\"seen\">"], StringSplitOptions.None)
            .Skip(1);
        var times = lines.Select(line => Tag().Replace(line.Split("<a ")[0], " ").Trim()).ToList();
        Assert.Equal([text, text[^5..]], times.Take(2));
    }

    [Theory]
    [InlineData("The crane on the quay stays, and is painted…", false)]
    [InlineData("Forty people spoke, and one of them sang.", true)]
    public void A_standfirst_that_only_begins_the_text_is_not_shown_above_it(string standfirst, bool isShown)
    {
        var article = ArticleSamples.Plain(1) with
        {
            Standfirst = standfirst,
            Body =
                "<figure><img src=\"/a.jpg\" alt=\"\"></figure>"
                + "<p>The <b>crane</b> on the quay stays, and is painted red.</p>",
        };
        Assert.Equal(isShown, RenderArticle(article).Contains("<p class=\"standfirst\">", StringComparison.Ordinal));
    }

    [Fact]
    public void The_home_page_leads_with_its_own_language_and_may_be_empty()
    {
        Article[] latest = [ArticleSamples.Plain(1) with { Language = "fr" }, ArticleSamples.Plain(2)];
        var html = PageLayout.Render(Frame, HomeView.Render(Frame, latest, [])).AsText();
        Assert.Equal(
            ["0000000000000002", "0000000000000001"],
            IdsInHeadings().Matches(html).Select(match => match.Groups[1].Value)
        );
        Assert.Contains(
            "No articles have been published yet.",
            PageLayout.Render(Frame, HomeView.Render(Frame, [], [])).AsText()
        );
    }

    [Theory]
    [InlineData(0, null, "0+0")]
    [InlineData(47, null, "0+47")]
    [InlineData(48, null, "0+24 older /news?page=1")]
    [InlineData(80, null, "0+32 older /news?page=2")]
    [InlineData(80, 2, "32+24 newer /news older /news?page=1")]
    [InlineData(80, 1, "56+24 newer /news?page=2")]
    [InlineData(80, 3, null)]
    [InlineData(47, 1, null)]
    public void List_pages_are_numbered_from_the_oldest(int count, int? number, string? expected)
    {
        var said = PageRange.Create(count, number) is { } leaf
            ? $"{leaf.Skip}+{leaf.Take}{(leaf.NewerAddress("/news") is { } newer ? " newer " + newer : "")}{(leaf.OlderAddress("/news") is { } older ? " older " + older : "")}"
            : null;
        Assert.Equal(expected, said);
    }

    [Fact]
    public void New_articles_never_move_older_ones_to_another_list_page()
    {
        var behind = new Dictionary<int, string>();
        for (var count = 0; count < 200; count++)
        {
            var first = PageRange.Create(count, null)!.Value;
            var seen = first.Take;
            for (var number = first.Last; number >= 1; number--)
            {
                var leaf = PageRange.Create(count, number)!.Value;
                Assert.Equal(seen, leaf.Skip);
                seen += leaf.Take;
                // By how many older articles there are: the same for ever.
                var oldest = $"{count - leaf.Skip - leaf.Take}+{leaf.Take}";
                Assert.Equal(oldest, behind.GetValueOrDefault(number, oldest));
                behind[number] = oldest;
            }
            Assert.Equal(count, seen);
        }
    }

    [Fact]
    public void The_home_page_is_sorted_by_pin_urgency_source_and_time()
    {
        var now = ArticleSamples.Noon;
        Article[] articles =
        [
            ArticleSamples.Plain(1) with
            {
                FirstPublished = now,
            },
            ArticleSamples.Plain(2) with
            {
                FirstPublished = now.AddHours(-30),
                Urgency = 1,
            },
            ArticleSamples.Plain(3) with
            {
                FirstPublished = now.AddHours(-2),
                Urgency = 7,
            },
            ArticleSamples.Plain(4) with
            {
                FirstPublished = now.AddHours(-3),
                Source = new Source { Name = "Ours" },
            },
            ArticleSamples.Plain(5) with
            {
                FirstPublished = now.AddDays(-90),
                Pin = 2,
            },
            ArticleSamples.Plain(6) with
            {
                FirstPublished = now.AddDays(-91),
                Pin = 1,
            },
        ];
        var ordered = HomeRanking.Rank(articles.Concat(articles), source => source == "Ours" ? 1 : 0);
        Assert.Equal("6 5 2 4 1 3", string.Join(' ', ordered.Select(article => article.Id.TrimStart('0'))));
    }

    [Fact]
    public void Each_article_in_a_list_has_a_linked_heading_and_its_language()
    {
        Article[] articles = [ArticleSamples.Plain(1), ArticleSamples.Plain(2) with { Language = "fa" }];
        var html = PageLayout
            .Render(
                Frame,
                ListView.Render(
                    Frame,
                    new ListPage("News", "en", "/news", "section:news") { Section = News },
                    articles,
                    PageRange.Create(2, null)!.Value
                )
            )
            .AsText();
        Assert.Equal(
            articles.Select(article => article.Id),
            IdsInHeadings().Matches(html).Select(match => match.Groups[1].Value)
        );
        Assert.Contains("lang=\"fa\" dir=\"rtl\"", html);
        Assert.Contains("<link rel=\"canonical\" href=\"https://site.example/news\">", html);
        Assert.Contains("href=\"/news/feed.xml\"", html);
        Assert.Contains("aria-current=\"true\"", html);
    }

    [Theory]
    [InlineData(false, new[] { 3, 1, 2 })]
    [InlineData(true, new[] { 1, 2, 3 })]
    public void An_article_with_a_picture_leads_every_list_but_that_of_the_latest(bool isByTime, int[] numbers)
    {
        Article[] articles =
        [
            ArticleSamples.Plain(1),
            ArticleSamples.Plain(2),
            ArticleSamples.Plain(3) with
            {
                Pictures =
                [
                    new Picture
                    {
                        MediaId = new string('1', 32),
                        Width = 960,
                        Height = 540,
                    },
                ],
            },
        ];
        var list = new ListPage("All", "en", "/all", "all") { IsByTime = isByTime };
        var html = PageLayout
            .Render(Frame, ListView.Render(Frame, list, articles, PageRange.Create(3, null)!.Value))
            .AsText();
        Assert.Equal(
            numbers.Select(number => articles[number - 1].Id),
            IdsInHeadings().Matches(html).Select(match => match.Groups[1].Value)
        );
    }

    [Fact]
    public void The_update_time_is_shown_only_if_it_is_after_the_first_publication()
    {
        var article = ArticleSamples.Plain();
        Assert.DoesNotContain("meta updated", RenderArticle(article));
        Assert.DoesNotContain("meta updated", RenderArticle(article with { Version = 2 }));
        Assert.Contains("meta updated", RenderArticle(article with { Updated = article.Updated.AddHours(1) }));
        Assert.Contains(
            "Updated <time datetime=\"2026-05-03T12:59:00Z\"",
            RenderArticle(article with { Version = 2, Updated = article.Updated.AddHours(1) })
        );
    }

    [Theory]
    [InlineData("https://site.example/news", "/news")]
    [InlineData("https://site.example//news", "https://site.example//news")]
    [InlineData("https://site.example.org/news", "https://site.example.org/news")]
    public void Links_to_own_pages_keep_readers_on_their_mirror(string address, string shown) =>
        Assert.Contains(
            $"<p>See <a href=\"{shown}\">this</a></p>",
            RenderArticle(ArticleSamples.Plain() with { Body = $"<p>See <a href=\"{address}\">this</a></p>" })
        );

    [Fact]
    public void An_article_page_links_to_its_sections_and_shows_each_picture_once()
    {
        var html = RenderArticle(
            ArticleSamples.Plain() with
            {
                Pictures =
                [
                    new Picture
                    {
                        Address = "https://example.org/1.jpg",
                        MediaId = new string('1', 32),
                        Caption = "The mayor.",
                        Credit = "Northlight",
                        Width = 1200,
                        Height = 800,
                        Colour = "#8a6d3f",
                    },
                    new Picture
                    {
                        Address = "https://example.org/2.jpg",
                        MediaId = new string('2', 32),
                        Width = 500,
                        Height = 400,
                    },
                    new Picture
                    {
                        Address = "https://example.org/3.jpg?a=1&b=2",
                        MediaId = new string('3', 32),
                        Width = 500,
                        Height = 400,
                    },
                    new Picture
                    {
                        Address = "https://example.org/4.jpg",
                        Width = 500,
                        Height = 400,
                    },
                    new Picture { Address = "https://example.org/5.jpg", Caption = "Not to be had." },
                ],
                Videos =
                [
                    new Video
                    {
                        Address = "https://example.org/a.mp4",
                        Poster = "https://example.org/p.jpg",
                        Still = new Picture
                        {
                            MediaId = new string('6', 32),
                            Width = 1280,
                            Height = 720,
                        },
                    },
                ],
                // With a short text the video would lead.
                Body = $"<p>{new string('x', 2_000)}</p><img src=\"https://example.org/3.jpg?a=1&amp;b=2\" alt=\"\">",
                Topics = ["mayors & more"],
            }
        );
        Assert.Contains("<li><a href=\"/news\">News</a></li><li><a href=\"/news/politics\">Politics</a></li>", html);
        Assert.Contains("class=\"t210\" src=\"/media/11111111111111111111111111111111/640.jpg\"", html);
        Assert.Contains("width=\"1200\" height=\"800\" alt=\"\" fetchpriority=\"high\"", html);
        Assert.Contains("/media/11111111111111111111111111111111/1280.avif 1200w\"", html);
        Assert.Matches("6{32}/640-16x9\\.jpg\"[^>]* loading=\"lazy\"", html);
        Assert.Contains("<figcaption>Not to be had.</figcaption>", html);
        Assert.Contains(
            "<figcaption>The mayor. <span class=\"credit\" lang=\"en\" dir=\"ltr\">Picture: Northlight</span></figcaption>",
            html
        );
        Assert.Matches(
            "2{32}/640\\.jpg 500w\" sizes=\"[^\"]*\" width=\"500\" height=\"400\" alt=\"\" loading=\"lazy\"",
            html
        );
        Assert.Single(Regex.Matches(html, "src=\"/media/3{32}/"));
        Assert.DoesNotMatch("(src|srcset|poster)=\"https:[^\"]*\\.jpg", html);
        Assert.Contains("href=\"/topics/mayors-more\"", html);
        Assert.Contains(
            "property=\"og:image\" content=\"https://site.example/media/11111111111111111111111111111111/1280-16x9.jpg\"",
            html
        );
    }

    [GeneratedRegex("""<h[23][^>]*>\s*<a [^>]*href="[^"]*-([a-z0-9]{16})"[^>]*>""")]
    private static partial Regex IdsInHeadings();

    [GeneratedRegex("<[^>]+>")]
    private static partial Regex Tag();

    [GeneratedRegex(" class=\"([^\"]+)\"")]
    private static partial Regex ClassAttributes();
}
