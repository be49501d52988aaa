using System.Net;
using Broadsheet.Gateway.CrossOrigin;
using Broadsheet.Rendering.Syndication;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway;

/// <summary>The gateway's part in letting other sites read feeds and search. Search is down in this fixture.</summary>
public sealed class CrossOriginPolicyTests(RequestLimitTests.SlowRefill edge)
    : IClassFixture<RequestLimitTests.SlowRefill>
{
    [Fact]
    public void Every_format_of_Rendering_is_declared()
    {
        Assert.All(FeedFormat.All, format => Assert.True(CrossOriginPolicy.IsOpen(format.PathFor("/news"))));
        Assert.All(ArticleFormat.All, format => Assert.True(CrossOriginPolicy.IsOpen("/news/a" + format.Suffix)));
    }

    [Theory]
    [InlineData("/media/feed.xml", true)]
    [InlineData("/apiaries/feed.xml", true)]
    [InlineData("/newsroom/2026/05/03/a-abcdefgh23456777.ninjs.json", true)]
    [InlineData("/API/articles/feed.json", false)]
    [InlineData("/_account/feed.json", false)]
    [InlineData("/news/myfeed.xml", false)]
    [InlineData("/feed.xml/page", false)]
    public void Only_the_feeds_of_pages_are_open(string path, bool isOpen) =>
        Assert.Equal(isOpen, CrossOriginPolicy.IsOpen(path));

    [Theory]
    [InlineData("/api/search?q=NUMBER", "203.0.113.1")]
    [InlineData("/NUMBER/feed.json", "203.0.113.2")]
    public async Task A_script_can_read_the_errors_of_an_outage_and_of_the_rate_limit(string path, string client)
    {
        var status = HttpStatusCode.OK;
        for (var number = 0; number < 1_000 && status != HttpStatusCode.TooManyRequests; number++)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, path.Replace("NUMBER", $"{number}"));
            request.Headers.Add("X-Forwarded-For", client);
            using var response = await edge.Client.SendAsync(request);
            Assert.Equal(["*"], response.Headers.GetValues("Access-Control-Allow-Origin"));
            status = response.StatusCode;
        }
        Assert.Equal(HttpStatusCode.TooManyRequests, status);
    }
}
