using System.Net;
using Broadsheet.Ingestion.Intake.Articles;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>A kill that names its article in words leads to the articles that it may mean.</summary>
public sealed class KilledArticleFinderTests : IHttpClientFactory
{
    private const string Kill =
        "Look for the article that it names (/search?q=Ferry%20Talks), and withdraw it by hand.";

    private HttpStatusCode status = HttpStatusCode.OK;
    private string? asked;

    public HttpClient CreateClient(string name) => new(new Answer(this)) { BaseAddress = new Uri("http://search") };

    private Task<IReadOnlyList<string>> AddCandidatesAsync(params string[] reasons) =>
        new KilledArticleFinder(this, NullLogger<KilledArticleFinder>.Instance).AddCandidatesAsync(
            reasons,
            TestContext.Current.CancellationToken
        );

    [Fact]
    public async Task The_articles_that_a_kill_may_mean_are_listed()
    {
        var reasons = await AddCandidatesAsync("Item 3 is a draft.", Kill);
        Assert.Equal("/api/search?q=Ferry%20Talks&correct=no", asked);
        Assert.Equal("Item 3 is a draft.", reasons[0]);
        Assert.EndsWith("“Ferry talks begin” of 2026-05-03 (/news/ferry-talks-begin-a).", reasons[1]);
    }

    [Fact]
    public async Task The_search_is_named_if_it_does_not_answer()
    {
        status = HttpStatusCode.ServiceUnavailable;
        Assert.Equal([Kill], await AddCandidatesAsync(Kill));
    }

    [Fact]
    public async Task Other_reasons_ask_nothing()
    {
        await AddCandidatesAsync("Item 3 is a draft.");
        Assert.Null(asked);
    }

    private sealed class Answer(KilledArticleFinderTests test) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            test.asked = request.RequestUri!.PathAndQuery;
            return Task.FromResult(
                new HttpResponseMessage(test.status)
                {
                    Content = new StringContent(
                        """
                        {"total":1,"hits":[{"id":"a","path":"/news/ferry-talks-begin-a",
                        "headline":"Ferry talks begin","firstPublished":"2026-05-03T10:00:00Z"}]}
                        """,
                        null,
                        "application/json"
                    ),
                }
            );
        }
    }
}
