using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Webhooks;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Stores.Webhooks;

/// <summary>The order in which a webhook gets the messages of one article, with every store.</summary>
public abstract class WebhookOrderTests : IHttpClientFactory
{
    private static readonly CancellationToken None = CancellationToken.None;
    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 5, 3, 12, 0, 0, TimeSpan.Zero));
    private readonly IOptions<SiteOptions> site = Options.Create(new SiteOptions { Address = "https://paper.example" });
    private readonly ConcurrentQueue<string> accepted = new();
    private Func<string, Task<HttpStatusCode>> respond = _ => Task.FromResult(HttpStatusCode.OK);

    internal abstract SubscriberStore Store { get; }

    [Fact]
    public async Task Versions_arrive_in_order_after_an_outage()
    {
        await SubscribeAsync();
        await QueueAsync(1);
        await DeliverAsync(HttpStatusCode.BadGateway, minutes: 20);
        foreach (var version in new[] { 4, 2, 3, 2 })
            await QueueAsync(version);
        await DeliverAsync();
        Assert.Equal(["article.published 1", "article.updated 2", "article.updated 3", "article.updated 4"], accepted);
    }

    [Fact]
    public async Task A_correction_does_not_wait_for_a_message_from_a_clock_that_was_ahead()
    {
        await SubscribeAsync();
        await QueueAsync(1);
        time.AdjustTime(time.Now().AddDays(-1));
        await QueueAsync(2);
        await DeliverAsync(minutes: 1);
        Assert.Equal(["article.updated 2"], accepted);
    }

    [Fact]
    public async Task A_kill_cancels_what_waits_and_a_revival_follows_it()
    {
        await SubscribeAsync();
        await QueueAsync(1);
        await DeliverAsync(HttpStatusCode.BadGateway, minutes: 20);
        await QueueAsync(3, isKilled: true);
        await DeliverAsync(minutes: 1);
        Assert.Equal(["article.killed 3"], accepted);
        await QueueAsync(2);
        await QueueAsync(4);
        await DeliverAsync();
        Assert.Equal(["article.killed 3", "article.updated 4"], accepted);
    }

    [Fact]
    public async Task A_kill_cancels_messages_of_a_webhook_that_takes_no_kills()
    {
        await SubscribeAsync("article.published");
        await QueueAsync(2, isKilled: true);
        await QueueAsync(1);
        await DeliverAsync();
        Assert.Empty(accepted);
        Assert.Single(await Store.ListDeliveriesAsync("hook", 10, None));
    }

    [Fact]
    public async Task A_rejected_message_holds_up_no_later_one_and_does_not_follow_it()
    {
        await SubscribeAsync();
        await QueueAsync(1);
        await DeliverAsync(HttpStatusCode.BadRequest, minutes: 20);
        await QueueAsync(2);
        await DeliverAsync();
        Assert.Equal(["article.updated 2"], accepted);
    }

    [Fact(Timeout = 120_000)]
    public async Task A_kill_does_not_overtake_a_request_of_another_process()
    {
        await SubscribeAsync();
        await QueueAsync(1);
        var (started, response) = (new TaskCompletionSource(), new TaskCompletionSource<HttpStatusCode>());
        respond = _ => started.TrySetResult() ? response.Task : Task.FromResult(HttpStatusCode.OK);
        var slow = RunWorkerAsync();
        await started.Task;
        await QueueAsync(2, isKilled: true);
        await RunWorkerAsync();
        response.SetResult(HttpStatusCode.OK);
        await slow;
        await DeliverAsync();
        Assert.Equal(["article.published 1", "article.killed 2"], accepted);
    }

    [Fact]
    public async Task The_first_version_after_an_embargo_is_a_publication()
    {
        await SubscribeAsync();
        await QueueAsync(3, firstPublic: 3);
        await QueueAsync(4, firstPublic: 3);
        await DeliverAsync();
        Assert.Equal(["article.published 3", "article.updated 4"], accepted);
    }

    [Fact]
    public async Task A_retry_waits_as_long_as_the_webhook_asks()
    {
        await SubscribeAsync();
        await QueueAsync(1);
        await DeliverAsync(HttpStatusCode.TooManyRequests, minutes: 1);
        await DeliverAsync(minutes: 8);
        Assert.Empty(accepted);
        await DeliverAsync(minutes: 3);
        Assert.Single(accepted);
    }

    [Fact]
    public async Task A_replay_sends_no_version_older_than_one_that_was_sent()
    {
        await SubscribeAsync();
        await QueueAsync(9);
        await QueueAsync(10);
        await DeliverAsync();
        Assert.Equal(1, await new WebhookOrder(Store, time).ReplayAsync("hook", new() { All = true }, None));
        await DeliverAsync();
        Assert.Equal(["article.updated 9", "article.updated 10", "article.updated 10"], accepted);
    }

    [Fact]
    public async Task Posts_go_only_to_webhooks_that_ask_and_not_while_the_article_is_killed()
    {
        await SubscribeAsync();
        await PostAsync("unasked", 1);
        await SubscribeAsync("post.published", "post.updated", "post.withdrawn");
        await PostAsync("p", 1);
        await QueueAsync(2, isKilled: true);
        await PostAsync("p", 2);
        await QueueAsync(3);
        await PostAsync("p", 3);
        await PostAsync("p", 5, ArticleStatus.Withdrawn);
        await PostAsync("p", 4);
        Assert.Equal(["post.published 1", "post.updated 3", "post.withdrawn 5"], accepted);

        async Task PostAsync(string id, int revision, ArticleStatus status = ArticleStatus.Published)
        {
            var post = new LivePost
            {
                Id = id,
                ArticleId = "a",
                Revision = revision,
                Status = status,
                Published = time.Now(),
                Updated = time.Now(),
            };
            await new DeliveryQueue(Store, site, time).QueueAsync(post, None);
            await DeliverAsync(minutes: 2);
        }
    }

    public HttpClient CreateClient(string name) => new(new Receiver(this));

    private Task SubscribeAsync(params string[] types) =>
        Store.Subscribers.SetAsync(
            new Subscriber
            {
                Id = "hook",
                Address = "https://partner.example/",
                Secret = WebhookSecret.Create(),
                Created = time.Now(),
                Tag = Subscriber.WebhookTag,
                Types = types.Length > 0 ? types : null,
            },
            None
        );

    private Task QueueAsync(int version, bool isKilled = false, int? firstPublic = null)
    {
        var article = new Article
        {
            Id = "a",
            Version = version,
            Status = isKilled ? ArticleStatus.Withdrawn : ArticleStatus.Published,
            Kill = isKilled ? new() : null,
            Language = "en",
            Section = ["News"],
            Headline = "Headline",
            Body = "",
            FirstPublished = time.Now(),
            Updated = time.Now(),
            Source = new Source { Name = "The Gazette" },
        };
        var follower = new WebhookFollower(
            Store,
            new(Store, site, time),
            new(null!, new(NullLogger<BusConnectionMonitor>.Instance), time)
        );
        return follower.ReceiveAsync(
            [
                new()
                {
                    Article = article,
                    StoredAt = time.Now(),
                    FirstPublicVersion = firstPublic,
                },
            ],
            None
        );
    }

    private async Task DeliverAsync(HttpStatusCode status = HttpStatusCode.OK, int minutes = 60)
    {
        respond = _ => Task.FromResult(status);
        for (; minutes > 0; minutes--)
        {
            await RunWorkerAsync();
            time.Advance(TimeSpan.FromMinutes(1));
        }
    }

    // A new worker each time, so that the order rests on the store alone.
    private async Task RunWorkerAsync()
    {
        var sender = new DeliverySender(this, site, time);
        var worker = new DeliveryWorker(
            Store,
            sender,
            new FeedClient(new(this, TimeProvider.System), site),
            new OutsideHub(sender, new ConfigurationBuilder().Build(), site, time, NullLogger<OutsideHub>.Instance),
            time,
            NullLogger<DeliveryWorker>.Instance
        );
        await worker.DeliverChangesAsync(None);
        await worker.DeliverSlowAsync(None);
    }

    private sealed class Receiver(WebhookOrderTests test) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var body = JsonNode.Parse(await request.Content!.ReadAsStringAsync(cancellationToken))!;
            var message = $"{body["type"]} {body["data"]!["version"] ?? body["data"]!["revision"]}";
            var response = new HttpResponseMessage(await test.respond(message));
            if (response.IsSuccessStatusCode)
                test.accepted.Enqueue(message);
            if (response.StatusCode == HttpStatusCode.TooManyRequests)
                response.Headers.RetryAfter = new(TimeSpan.FromMinutes(10));
            return response;
        }
    }
}
