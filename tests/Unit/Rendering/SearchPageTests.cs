using System.Net;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>The search page: its requests to Search, and results, corrections and failures.</summary>
public sealed class SearchPageTests : RenderingServiceTestBase
{
    [Fact]
    public async Task The_search_page_forwards_the_query_and_shows_the_results()
    {
        Search.ResponseBody =
            """{"total":21,"page":2,"pages":2,"hits":[{"id":"0000000000000001","path":"/x-0000000000000001","headlineHtml":"A <mark>word</mark>","extractHtml":"","section":["News"],"language":"en","firstPublished":"2026-05-03T12:00:00Z","headline":"A word","updated":"2026-05-03T12:00:00Z","source":"","more":1}],"sections":[]}""";
        using var answer = await Reader.GetAsync("/search?q=a%20%26%20b&section=news/politics&sort=newest&page=2");
        var html = await answer.Content.ReadAsStringAsync();
        Assert.Equal("/api/search?q=a%20%26%20b&section=news%2Fpolitics&sort=newest&page=2", Search.LastRequest);
        Assert.Contains("<h3><a href=\"/x-0000000000000001\">A <mark>word</mark></a></h3>", html);
        Assert.Contains("value=\"a &amp; b\"", html);
        Assert.Contains("href=\"/search?q=a%20%26%20b&amp;section=news%2Fpolitics&amp;sort=newest\">Previous", html);
        Assert.True(answer.Headers.CacheControl!.NoStore);
    }

    [Fact]
    public async Task The_search_page_shows_corrected_results_with_pictures_and_the_topic_of_that_name()
    {
        await Model.StoreAsync(
            [
                ArticleSamples.Published(
                    First with
                    {
                        Version = 2,
                        Pictures =
                        [
                            new()
                            {
                                MediaId = new string('a', 32),
                                Width = 1200,
                                Height = 800,
                            },
                        ],
                    }
                ),
            ],
            default
        );
        Search.ResponseBody = $$"""
            {"total":9,"page":1,"pages":1,"suggestion":"bridges","isCorrected":true,"withAllWords":4,"sections":[],
            "hits":[{"id":"{{First.Id}}","path":"{{First.Path}}","headlineHtml":"A bridge","headline":"A bridge",
            "extractHtml":"","section":[],"language":"en","source":"",
            "firstPublished":"2026-05-03T12:00:00Z","updated":"2026-05-03T12:00:00Z"}]}
            """;
        var html = await Reader.GetStringAsync("/search?q=brigdes");
        Assert.Contains($"/media/{new string('a', 32)}/", html);
        Assert.Contains("<a href=\"/topics/bridges\">Bridges</a>", html);
        Assert.Contains("Results for <b><bdi>bridges</bdi></b>.", html);
        Assert.Contains("<a href=\"/search?q=brigdes&amp;correct=no\">", html);
        Assert.Contains("Articles with all words: 4.", html);
        // The browser offers these words while the Reader types.
        Assert.Contains("<option value=\"Bridges\">", html);
        Search.ResponseBody = """{"total":0,"hits":[],"sections":[]}""";
        await Reader.GetStringAsync("/search?q=brigdes&correct=no");
        Assert.Equal("/api/search?q=brigdes&correct=no&page=1", Search.LastRequest);
    }

    [Theory]
    [InlineData(HttpStatusCode.OK, "{\"total\":0,\"page\":7,\"pages\":0,\"hits\":[]}", HttpStatusCode.NotFound)]
    [InlineData(HttpStatusCode.OK, "not JSON", HttpStatusCode.ServiceUnavailable)]
    [InlineData(HttpStatusCode.NotFound, "", HttpStatusCode.ServiceUnavailable)]
    [InlineData(HttpStatusCode.BadRequest, "", HttpStatusCode.BadRequest)]
    public async Task The_search_page_handles_every_failure_of_Search(
        HttpStatusCode status,
        string content,
        HttpStatusCode expected
    )
    {
        (Search.Status, Search.ResponseBody) = (status, content);
        using var answer = await Reader.GetAsync("/search?q=x&page=7");
        Assert.Equal(expected, answer.StatusCode);
        Assert.Contains("<h1>", await answer.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task An_overlong_query_is_rejected_without_asking_Search()
    {
        using var answer = await Reader.GetAsync("/search?q=" + new string('x', 201));
        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        Assert.Null(Search.LastRequest);
    }
}
