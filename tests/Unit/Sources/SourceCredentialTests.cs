using System.Net;
using System.Text;
using Broadsheet.Fetching;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Admin;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>
/// A source's user and password are only sent to the scheme, host and port of its address, and never to other addresses
/// from a feed, a redirect or an operator.
/// </summary>
public sealed class SourceCredentialTests : HttpMessageHandler, IHttpClientFactory
{
    private const string Feed = "https://news.example/feed.xml";

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly Dictionary<string, string> redirects = [];
    private readonly List<string> authorizedRequests = [];
    private readonly List<string> requests = [];
    private readonly PollingServices services;
    private string feed = "";
    private string page = "";

    public SourceCredentialTests() => services = new PollingServices(folder, this, TimeProvider.System);

    HttpClient IHttpClientFactory.CreateClient(string name) => new(this, disposeHandler: false);

    [Theory]
    [InlineData("https://news.example/story", true)]
    [InlineData("https://NEWS.example:443/story", true)]
    [InlineData("http://news.example/story", false)]
    [InlineData("http://news.example:443/story", false)]
    [InlineData("https://news.example:8443/story", false)]
    [InlineData("https://www.news.example/story", false)]
    [InlineData("https://news.example.evil.example/story", false)]
    [InlineData("https://news.example./story", false)]
    [InlineData("https://evil.example/story", false)]
    public async Task Credentials_are_sent_to_an_article_page_only_on_the_origin_of_its_feed(string link, bool sees)
    {
        feed = CreateFeed(link);
        await PollAsync(
            new FeedSource
            {
                Id = "a",
                Name = "A",
                Address = Feed,
                Host = "news.example",
                FullContent = true,
                Credentials = new Credentials { User = "u", Password = "p" },
            }
        );
        Assert.Equal([Feed, new Uri(link).AbsoluteUri], requests);
        Assert.Equal(sees ? [Feed, new Uri(link).AbsoluteUri] : [Feed], authorizedRequests);
    }

    [Fact]
    public async Task A_redirect_to_another_origin_drops_the_credentials_for_good()
    {
        feed = CreateFeed("https://news.example/story");
        redirects[Feed] = "https://news.example/moved.xml";
        redirects["https://news.example/moved.xml"] = "http://news.example/plain.xml";
        redirects["http://news.example/plain.xml"] = "https://news.example/back.xml";
        await PollAsync(
            new FeedSource
            {
                Id = "a",
                Name = "A",
                Address = Feed,
                Credentials = new Credentials { Token = "t" },
            }
        );
        Assert.Equal(
            [Feed, "https://news.example/moved.xml", "http://news.example/plain.xml", "https://news.example/back.xml"],
            requests
        );
        Assert.Equal([Feed, "https://news.example/moved.xml"], authorizedRequests);
    }

    [Fact]
    public async Task A_redirect_from_another_server_back_to_the_feed_server_carries_no_credentials()
    {
        feed = CreateFeed("https://evil.example/story");
        redirects["https://evil.example/story"] = "https://news.example/private";
        await PollAsync(
            new FeedSource
            {
                Id = "a",
                Name = "A",
                Address = Feed,
                FullContent = true,
                Credentials = new Credentials { Token = "t" },
            }
        );
        Assert.Equal([Feed, "https://evil.example/story", "https://news.example/private"], requests);
        Assert.Equal([Feed], authorizedRequests);
    }

    [Fact]
    public async Task Credentials_are_sent_to_an_alternate_feed_address_only_on_the_same_origin()
    {
        string[] others =
        [
            "https://news.example/other.xml",
            "https://news.example:444/feed.xml",
            "http://news.example/feed.xml",
            "https://mirror.example/feed.xml",
        ];
        await PollAsync(
            new FeedSource
            {
                Id = "a",
                Name = "A",
                Address = Feed,
                AlternateAddresses = others,
                Credentials = new Credentials { Token = "t" },
            }
        );
        Assert.Equal([Feed, .. others], requests);
        Assert.Equal([Feed, others[0]], authorizedRequests);
    }

    [Theory]
    [InlineData("https://news.example/other.xml", true)]
    [InlineData("http://news.example/feed.xml", false)]
    [InlineData("https://news.example:8443/feed.xml", false)]
    [InlineData("https://evil.example/feed.xml", false)]
    public async Task A_changed_feed_address_keeps_its_credentials_only_on_the_same_origin(string address, bool keeps)
    {
        await services.Sources.AddAsync(
            new FeedSource
            {
                Id = "a",
                Name = "A",
                Address = Feed,
                Credentials = new Credentials { Token = "t" },
            },
            CancellationToken.None
        );
        var changed = await services.Admin.ChangeAsync(
            "a",
            new SourceSettings { Name = "A", Address = address },
            CancellationToken.None
        );
        Assert.Equal((keeps, keeps), (changed.Value!.HasCredentials, changed.Value.Note is null));
        await services.Admin.PollAsync("a", CancellationToken.None);
        Assert.Equal(keeps ? [address] : [], authorizedRequests);

        // New credentials in the same request belong to the new address.
        var again = await services.Admin.ChangeAsync(
            "a",
            new SourceSettings
            {
                Name = "A",
                Address = "https://third.example/",
                Credentials = new Credentials { Token = "new" },
            },
            CancellationToken.None
        );
        Assert.Equal((true, true), (again.Value!.HasCredentials, again.Value.Note is null));
    }

    [Theory]
    [InlineData("https://news.example/feed.xml", true)]
    [InlineData("https://evil.example/feed.xml", false)]
    public async Task Credentials_given_for_a_page_are_not_used_for_a_feed_on_another_origin(string named, bool keeps)
    {
        feed = CreateFeed("https://news.example/story");
        page =
            $"<html><head><link rel=alternate type=application/rss+xml href='{named}'></head><body>News</body></html>";
        var added = await services.Admin.AddAsync(
            new SourceSettings
            {
                Address = "news.example",
                Credentials = new Credentials { Token = "t" },
            },
            CancellationToken.None
        );
        Assert.Equal(
            (named, keeps, keeps),
            (added.Value!.Address, added.Value.HasCredentials, added.Value.Note is null)
        );
        await services.Admin.PollAsync(added.Value.Id, CancellationToken.None);
        Assert.Equal(keeps ? [named] : [], authorizedRequests);
    }

    private async Task PollAsync(FeedSource source)
    {
        await services.Sources.AddAsync(source, CancellationToken.None);
        await services.Poller.PollAsync(source, CancellationToken.None);
    }

    private static string CreateFeed(string link) =>
        $"<rss version='2.0'><channel><title>x</title><item><link>{link}</link><title>A headline</title><description>Text</description></item></channel></rss>";

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var address = request.RequestUri!.AbsoluteUri;
        requests.Add(address);
        if (request.Headers.Authorization is not null)
            authorizedRequests.Add(address);
        var answer = redirects.TryGetValue(address, out var next)
            ? new HttpResponseMessage(HttpStatusCode.Found) { Headers = { Location = new Uri(next) } }
            : new HttpResponseMessage
            {
                Content = new ByteArrayContent(
                    Encoding.UTF8.GetBytes(address.EndsWith(".xml", StringComparison.Ordinal) ? feed : page)
                ),
            };
        return Task.FromResult(answer);
    }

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
