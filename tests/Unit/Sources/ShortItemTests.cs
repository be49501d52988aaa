using System.Net;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Polling;
using Broadsheet.Search.Queries;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>Items with little text are taken in, and whatever is left out is named in the source's report.</summary>
public sealed class ShortItemTests : HttpMessageHandler, IHttpClientFactory
{
    private const string Address = "http://paper.example/feed";

    private const string Page = """
        <html><head><title>The harbour opens</title></head><body><article><h1>The harbour opens</h1>
        <p>The council of Lowmere voted on Tuesday to reopen the old grain harbour, which has been closed since the flood.</p>
        <p>Work will begin in autumn and is expected to cost nine million crowns, a third of which the province will pay.</p></article></body></html>
        """;

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 5, 3, 12, 0, 0, TimeSpan.Zero));
    private readonly PollingServices services;
    private readonly Dictionary<string, string> pages = [];
    private string items = "";

    public ShortItemTests() =>
        services = new PollingServices(folder, this, time, new ReadingQueue(time, 1, () => TimeSpan.Zero));

    HttpClient IHttpClientFactory.CreateClient(string name) => new(this, disposeHandler: false);

    [Fact]
    public async Task A_headline_with_a_link_is_an_article()
    {
        items = "<item><title>The harbour opens</title><link>http://paper.example/harbour</link></item>";
        Assert.Equal((1, 0), await PollAsync(fullContent: false));
        var article = await FindArticleAsync();
        Assert.Equal(("The harbour opens", ""), (article.Headline, article.Body));
        Assert.Equal("http://paper.example/harbour", article.Source.Address);
    }

    [Fact]
    public async Task A_headline_alone_is_an_article()
    {
        items = "<item><title>Explosion at the harbour</title></item>";
        Assert.Equal((1, 0), await PollAsync(fullContent: false));
        Assert.Equal("Explosion at the harbour", (await FindArticleAsync()).Headline);
    }

    [Theory]
    [InlineData("")]
    [InlineData("<title>The harbour opens</title>")]
    public async Task The_page_is_read_before_an_item_is_refused(string title)
    {
        items = $"<item>{title}<link>http://paper.example/harbour</link></item>";
        Assert.Equal((1, 0), await PollAsync(fullContent: true));
        var article = await FindArticleAsync();
        Assert.Equal("The harbour opens", article.Headline);
        Assert.Contains("nine million crowns", article.Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_article_on_several_pages_is_read_whole()
    {
        items = "<item><title>The harbour opens</title><link>http://paper.example/harbour</link></item>";
        pages["http://paper.example/harbour"] = Page + "<a href='?page=2'>2</a>";
        pages["http://paper.example/harbour?page=2"] =
            Page.Replace("nine million", "eight million", StringComparison.Ordinal) + "<a href='?page=3'>3</a>";
        // The site answers with its last page again where there is no more.
        pages["http://paper.example/harbour?page=3"] = pages["http://paper.example/harbour?page=2"];
        Assert.Equal((1, 0), await PollAsync(fullContent: true));
        var body = (await FindArticleAsync()).Body;
        Assert.Equal((2, 2), (body.Split("nine million").Length, body.Split("eight million").Length));
    }

    [Fact]
    public async Task A_page_that_asks_for_consent_does_not_replace_the_text()
    {
        items =
            "<item><title>Ferry strikes a sandbank near Oster</title><link>http://paper.example/ferry</link>"
            + "<description>Nobody was hurt when the ferry struck the sandbank on Tuesday.</description></item>";
        Assert.Equal((1, 1), await PollAsync(fullContent: true));
        Assert.Contains("Nobody was hurt", (await FindArticleAsync()).Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_item_that_is_there_twice_is_published_once_and_the_report_says_so()
    {
        const string Item =
            "<item><guid>{0}</guid><title>The harbour opens</title><link>http://paper.example/harbour</link></item>";
        items = string.Format(null, Item, "7") + string.Format(null, Item, "7");
        Assert.Equal((1, 1), await PollAsync(fullContent: false));
        var state = (await services.Sources.FindAsync("paper", CancellationToken.None))!.State;
        Assert.StartsWith(
            "“The harbour opens” is in the feed more than once",
            state.Dropped[0],
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_item_dated_ahead_is_as_old_as_its_arrival()
    {
        items =
            "<item><title>Tomorrow</title><description>x</description><pubDate>Mon, 04 May 2026 11:00:00 GMT</pubDate></item>";
        await PollAsync(fullContent: false);
        Assert.Equal(time.GetUtcNow(), (await FindArticleAsync()).FirstPublished);
        Assert.Equal((0, 0), await PollAsync(fullContent: false));
    }

    private async Task<(int Accepted, int Dropped)> PollAsync(bool fullContent)
    {
        var source = new FeedSource
        {
            Policy = SourcePolicy.ReviewDoubtful,
            Id = "paper",
            Name = "Paper",
            Address = Address,
            FullContent = fullContent,
        };
        await services.Sources.AddAsync(source, CancellationToken.None);
        var result = await services.Poller.PollAsync(source, CancellationToken.None);
        Assert.Null(result.Error);
        return (result.Accepted, result.Dropped.Count);
    }

    private async Task<Broadsheet.Contracts.Article> FindArticleAsync() =>
        Assert.Single(await services.Acceptances.ListWaitingAsync(Guid.Empty, 10, CancellationToken.None)).Article!;

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    ) =>
        Task.FromResult(
            new HttpResponseMessage(HttpStatusCode.OK)
            {
                Content =
                    request.RequestUri!.AbsoluteUri == Address
                        ? new StringContent($"<rss><channel><title>Paper</title>{items}</channel></rss>")
                        : new StringContent(
                            pages.GetValueOrDefault(request.RequestUri.AbsoluteUri, Page),
                            Encoding.UTF8,
                            "text/html"
                        ),
            }
        );

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            services.Dispose();
            Directory.Delete(folder, recursive: true);
        }
        base.Dispose(disposing);
    }
}
