using System.Net;
using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats.Feeds;
using Broadsheet.Hosting.Backup;
using Broadsheet.Ingestion;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.WebSub;
using Broadsheet.Search.Queries;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>
/// WebSub: finding hubs, subscribing, confirming, receiving deliveries, and renewing the subscription.
/// </summary>
public sealed class HubSubscriberTests : HttpMessageHandler, IHttpClientFactory
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);
    private static readonly Uri Address = new("https://news.example/feed.xml");
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly FakeTimeProvider time = new(Noon);
    private readonly List<Dictionary<string, string>> hubRequests = [];
    private readonly IngestionDatabase file;
    private readonly DocumentCollection<Subscription> store;
    private readonly HubSubscriber subscriptions;
    private HttpStatusCode hubStatus = HttpStatusCode.Accepted;

    public HubSubscriberTests()
    {
        file = new IngestionDatabase(Path.Combine(folder, "ingestion.db"));
        store = new SqliteDocumentCollection<Subscription>(file.Sqlite, SubscriptionStore.Schema);
        subscriptions = new HubSubscriber(
            store,
            this,
            Options.Create(new IngestionOptions()),
            Options.Create(new SiteOptions { Address = "https://paper.example" }),
            time,
            NullLogger<HubSubscriber>.Instance
        );
    }

    HttpClient IHttpClientFactory.CreateClient(string name) => new(this, disposeHandler: false);

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        Assert.Equal(("POST", "https://hub.example/"), (request.Method.Method, request.RequestUri!.AbsoluteUri));
        hubRequests.Add(
            QueryHelpers
                .ParseQuery(await request.Content!.ReadAsStringAsync(cancellationToken))
                .ToDictionary(field => field.Key, field => field.Value.ToString())
        );
        return new HttpResponseMessage(hubStatus);
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            file.Dispose();
            Directory.Delete(folder, recursive: true);
        }
        base.Dispose(disposing);
    }

    private static Task<bool> FollowFeedAsync(HubSubscriber subscriptions, bool withHub = true)
    {
        using var answer = new HttpResponseMessage();
        var source = new FeedSource
        {
            Policy = SourcePolicy.ReviewDoubtful,
            Id = "aaaa",
            Name = "News",
            Address = Address.AbsoluteUri,
        };
        var feed = new ParsedFeed
        {
            Hubs = withHub ? [new Uri("https://hub.example/")] : [],
            Self = new Uri("https://news.example/self.xml"),
        };
        return subscriptions.UpdateSubscriptionAsync(
            source,
            feed,
            new FetchResponse(false, [], null, null, null, Address) { Headers = answer.Headers },
            CancellationToken.None
        );
    }

    private Task<string?> VerifyAsync(
        string token,
        string mode = "subscribe",
        string topic = "https://news.example/self.xml",
        string? lease = "1000"
    ) => subscriptions.VerifyAsync(token, mode, topic, "challenge!", lease, "no reason", CancellationToken.None);

    [Fact]
    public void Hub_links_in_headers_take_precedence_over_those_in_the_feed()
    {
        var feed = new ParsedFeed
        {
            Hubs = [new Uri("https://in.feed.example/")],
            Self = new Uri("https://in.feed.example/self"),
        };
        Assert.Equal(
            new HubLinks(new Uri("https://one.example/"), "https://news.example/me"),
            HubLinks.Find(
                ["<https://one.example/>; rel=\"hub\", <https://two.example/>; rel=hub, </me>; rel=self"],
                feed,
                Address
            )
        );
        Assert.Equal(
            new HubLinks(new Uri("https://one.example/"), "https://in.feed.example/self"),
            HubLinks.Find(["<https://one.example/>; title=\"x\"; rel=\"next HUB\""], feed, Address)
        );
        Assert.Equal(
            new HubLinks(new Uri("https://in.feed.example/"), "https://in.feed.example/self"),
            HubLinks.Find(["<https://one.example/>; rel=\"hubs\""], feed, Address)
        );
        Assert.Equal(
            Address.AbsoluteUri,
            HubLinks.Find(["<https://one.example/>; rel=hub"], new ParsedFeed(), Address)!.Topic
        );
        Assert.Null(HubLinks.Find(["<javascript:alert(1)>; rel=hub"], new ParsedFeed(), Address));
    }

    [Fact]
    public void A_hub_delivery_is_accepted_only_with_a_valid_signature()
    {
        var subscription = Subscription.Create("aaaa", new Uri("https://hub.example/"), "x", Noon);
        var (content, key) = ("<rss/>"u8.ToArray(), Encoding.UTF8.GetBytes(subscription.Secret));
        Assert.True(subscription.Signed(content, "sha1=" + Convert.ToHexStringLower(HMACSHA1.HashData(key, content))));
        Assert.True(subscription.Signed(content, "SHA256=" + Convert.ToHexString(HMACSHA256.HashData(key, content))));
        Assert.True(
            subscription.Signed(content, "sha384=" + Convert.ToHexStringLower(HMACSHA384.HashData(key, content)))
        );
        Assert.True(
            subscription.Signed(content, "sha512=" + Convert.ToHexStringLower(HMACSHA512.HashData(key, content)))
        );
        var right = "sha256=" + Convert.ToHexStringLower(HMACSHA256.HashData(key, content));
        foreach (
            var wrong in new[]
            {
                null,
                "",
                "sha256=",
                right[7..],
                "md5=" + right[7..],
                right[..^1],
                right + "00",
                "sha256=" + Convert.ToHexStringLower(HMACSHA256.HashData("other"u8, content)),
            }
        )
            Assert.False(subscription.Signed(content, wrong));
        Assert.False(subscription.Signed([.. content, 0], right));
    }

    [Fact]
    public async Task A_subscription_is_confirmed_and_renewed_before_its_lease_ends()
    {
        Assert.False(await FollowFeedAsync(subscriptions));
        await subscriptions.RequestDueAsync(CancellationToken.None);
        var token = (await store.FindAsync("aaaa", CancellationToken.None))!.Token;
        Assert.Equal(
            ("subscribe", "https://news.example/self.xml", "https://paper.example/websub/" + token, "864000"),
            (
                hubRequests[0]["hub.mode"],
                hubRequests[0]["hub.topic"],
                hubRequests[0]["hub.callback"],
                hubRequests[0]["hub.lease_seconds"]
            )
        );
        Assert.InRange(hubRequests[0]["hub.secret"].Length, 32, 199);
        Assert.Equal("challenge!", await VerifyAsync(token));
        Assert.True(await subscriptions.IsSubscribedAsync("aaaa", CancellationToken.None));
        Assert.True(await FollowFeedAsync(subscriptions));

        time.Advance(TimeSpan.FromSeconds(799));
        await subscriptions.RequestDueAsync(CancellationToken.None);
        Assert.Single(hubRequests);
        time.Advance(TimeSpan.FromSeconds(1));
        await subscriptions.RequestDueAsync(CancellationToken.None);
        Assert.Equal(2, hubRequests.Count);
        Assert.Equal(
            (hubRequests[0]["hub.callback"], hubRequests[0]["hub.secret"]),
            (hubRequests[1]["hub.callback"], hubRequests[1]["hub.secret"])
        );
        await VerifyAsync(token);
        time.Advance(TimeSpan.FromSeconds(999));
        Assert.True(await subscriptions.IsSubscribedAsync("aaaa", CancellationToken.None));
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.False(await subscriptions.IsSubscribedAsync("aaaa", CancellationToken.None));
    }

    [Fact]
    public async Task A_hub_that_missed_news_is_relied_on_again_once_it_delivers()
    {
        await FollowFeedAsync(subscriptions);
        await VerifyAsync((await store.FindAsync("aaaa", CancellationToken.None))!.Token);
        await subscriptions.RecordMissAsync("aaaa", CancellationToken.None);
        Assert.False(await subscriptions.IsSubscribedAsync("aaaa", CancellationToken.None));
        time.Advance(TimeSpan.FromSeconds(1));
        await subscriptions.RecordDeliveryAsync("aaaa", null, CancellationToken.None);
        Assert.True(await subscriptions.IsSubscribedAsync("aaaa", CancellationToken.None));
    }

    [Fact]
    public async Task Only_requested_subscriptions_are_confirmed()
    {
        await FollowFeedAsync(subscriptions);
        var token = (await store.FindAsync("aaaa", CancellationToken.None))!.Token;
        Assert.Null(await VerifyAsync("other"));
        Assert.Null(await VerifyAsync(token, topic: "https://news.example/other.xml"));
        Assert.Null(await VerifyAsync(token, mode: "unsubscribe"));
        Assert.False(await subscriptions.IsSubscribedAsync("aaaa", CancellationToken.None));
        Assert.Equal("", await VerifyAsync(token, mode: "denied"));
        Assert.Contains("no reason", (await store.FindAsync("aaaa", CancellationToken.None))!.Error);
    }

    [Fact]
    public async Task A_failed_subscription_is_retried_and_removed_when_the_feed_has_no_hub()
    {
        hubStatus = HttpStatusCode.InternalServerError;
        await FollowFeedAsync(subscriptions);
        await subscriptions.RequestDueAsync(CancellationToken.None);
        await subscriptions.RequestDueAsync(CancellationToken.None);
        Assert.Single(hubRequests);
        Assert.Contains("500", (await store.FindAsync("aaaa", CancellationToken.None))!.Error);
        time.Advance(TimeSpan.FromMinutes(10));
        await subscriptions.RequestDueAsync(CancellationToken.None);
        Assert.Equal(2, hubRequests.Count);
        await FollowFeedAsync(subscriptions, withHub: false);
        Assert.Null(await store.FindAsync("aaaa", CancellationToken.None));
    }
}
