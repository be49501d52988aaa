using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Reads;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Contents of pages that come from several parts of the read model.</summary>
public sealed class PageContentTests : RenderingServiceTestBase
{
    [Fact]
    public async Task Pages_under_breaking_news_change_with_its_headline()
    {
        var breaking = ArticleSamples.Plain(8) with { Urgency = 1, FirstPublished = DateTimeOffset.UtcNow };
        await Model.StoreAsync([ArticleSamples.Published(breaking)], default);

        foreach (var path in new[] { First.Path, "/news", "/topics" })
        {
            using var page = await Reader.GetAsync(path);
            Assert.Contains("class=\"breaking\"", await page.Content.ReadAsStringAsync());
            Assert.Contains("headline:" + breaking.Id, page.Headers.GetValues("Cache-Tag").Single().Split(','));
        }
    }

    [Fact]
    public async Task Each_post_of_a_live_blog_has_an_address_and_older_ones_follow()
    {
        var blog = ArticleSamples.Plain(7) with { Kind = ArticleKind.Live };
        await Model.StoreAsync([ArticleSamples.Published(blog)], default);
        var posts = Enumerable.Range(1, 60).Select(number => ArticleSamples.Post(blog, number)).ToList();
        await Model.StorePostsAsync(
            [.. posts, posts[9] with { Revision = 2, Status = ArticleStatus.Withdrawn }],
            default
        );

        using var page = await Reader.GetAsync(blog.Path);
        var html = await page.Content.ReadAsStringAsync();
        Assert.Contains("posts:" + blog.Id, page.Headers.GetValues("Cache-Tag").Single().Split(','));
        Assert.Equal(50, Regex.Count(html, "<article class=\"post\""));
        Assert.Contains("Post 60", html);
        Assert.Contains($"<a rel=\"next\" href=\"{blog.Path}/{posts[8].Id}", html);

        var older = await Reader.GetStringAsync($"{blog.Path}/{posts[8].Id}");
        Assert.Equal(9, Regex.Count(older, "<article class=\"post\""));
        Assert.Contains($"<a rel=\"prev\" href=\"{blog.Path}\"", older);
        Assert.Contains($"<link rel=\"canonical\" href=\"https://site.example{blog.Path}\">", older);

        foreach (
            var (path, status) in new[]
            {
                ($"{blog.Path}/{posts[9].Id}", HttpStatusCode.Gone),
                ($"{blog.Path}/unknownpost00000", HttpStatusCode.NotFound),
                ($"{First.Path}/{posts[1].Id}", HttpStatusCode.NotFound),
                ($"/news/old-{blog.Id}/{posts[1].Id}", HttpStatusCode.MovedPermanently),
            }
        )
        {
            using var answer = await Reader.GetAsync(path);
            Assert.Equal((path, status), (path, answer.StatusCode));
        }
    }

    [Fact]
    public async Task Pages_of_the_house_come_from_Markdown_and_are_in_the_footer()
    {
        Assert.Contains("<li><a href=\"/about\">About &amp; us</a></li>", await Reader.GetStringAsync("/news"));
        var page = await Reader.GetStringAsync("/about");
        Assert.Contains("<h1>About &amp; us</h1>", page);
        Assert.Contains("<td>1</td>", page);
        Assert.DoesNotContain("<script>alert", page);
        Assert.Equal("ads.example, 1, DIRECT", await Reader.GetStringAsync("/ads.txt"));
        var robots = await Reader.GetStringAsync("/robots.txt");
        Assert.Contains("User-agent: GPTBot\n", robots);
        Assert.EndsWith("User-agent: Scraper\nDisallow: /\n", robots);
    }

    [Fact]
    public async Task Topics_and_authors_have_pages_that_list_them()
    {
        Assert.Contains("<li><a href=\"/topics/bridges\">Bridges</a></li>", await Reader.GetStringAsync("/topics"));
        Assert.Contains(
            "<a rel=\"author\" href=\"/authors/mara-velde\">Mara Velde</a>",
            await Reader.GetStringAsync("/authors")
        );
    }

    [Fact]
    public async Task The_most_read_articles_of_an_edition_are_ranked()
    {
        var articles = Enumerable.Range(11, 7).Select(number => ArticleSamples.Plain(number)).ToList();
        await Model.StoreAsync([.. articles.Select(article => ArticleSamples.Published(article))], default);
        Services
            .GetRequiredService<ReadRanking>()
            .Apply(
                new ArticlesRead
                {
                    Gateway = "one",
                    Requests = articles
                        .Select((article, place) => (article.Id, Requests: 100 - place))
                        .Append((Withdrawn.Id, 900))
                        .ToDictionary(),
                    CountedAt = TimeProvider.System.GetUtcNow(),
                }
            );
        foreach (var address in new[] { "/most-read", "/", First.Path! })
        {
            var page = await Reader.GetStringAsync(address);
            var list = page[page.IndexOf(address == "/most-read" ? "ranked" : "ranking\"", StringComparison.Ordinal)..];
            var places = articles
                .Take(5)
                .Select(article => list.IndexOf(article.Path!, StringComparison.Ordinal))
                .ToList();
            Assert.DoesNotContain(-1, places);
            Assert.Equal(places.Order(), places);
            Assert.DoesNotContain(Withdrawn.Path!, page);
        }
    }

    [Theory]
    [InlineData(HttpStatusCode.OK, false)]
    [InlineData(HttpStatusCode.ServiceUnavailable, true)]
    public async Task A_page_is_incomplete_until_Search_knows_its_related_articles(
        HttpStatusCode status,
        bool isIndexed
    )
    {
        Search.ResponseBody = "[]";
        Search.Status = status;
        Search.IsIndexed = isIndexed;
        using var early = await Reader.GetAsync(First.Path);
        Assert.Equal(HttpStatusCode.OK, early.StatusCode);
        Assert.True(early.Headers.Contains("Page-Incomplete"));

        Search.Status = HttpStatusCode.OK;
        Search.IsIndexed = true;
        using var whole = await Reader.GetAsync(First.Path);
        Assert.False(whole.Headers.Contains("Page-Incomplete"));
        // There are none, so the text is the same. Status 304 would leave the gateway with the incomplete page.
        Assert.NotEqual(early.Headers.ETag, whole.Headers.ETag);
    }

    [Fact]
    public async Task A_page_names_the_address_that_it_was_made_for()
    {
        foreach (var path in new[] { "/", First.Path, "/feed.xml", "/robots.txt" })
        {
            using var page = await Reader.GetAsync(path);
            Assert.Equal(["https://site.example"], page.Headers.GetValues("Page-Address"));
        }
    }

    [Fact]
    public async Task A_correction_is_shown_without_asking_for_related_articles_again()
    {
        Search.ResponseBody = """["0000000000000002"]""";
        Assert.Contains(Persian.Path!, await Reader.GetStringAsync(First.Path));
        Assert.Equal("/api/search/related/0000000000000001", Search.LastRequest);
        (Search.ResponseBody, Search.LastRequest) = ("[]", null);
        await Model.StoreAsync([ArticleSamples.Published(First with { Version = 2, Headline = "Corrected" })], default);
        var corrected = await Reader.GetStringAsync(First.Path);
        Assert.Contains("Corrected", corrected);
        Assert.Contains(Persian.Path!, corrected);
        Assert.Null(Search.LastRequest);
    }
}
