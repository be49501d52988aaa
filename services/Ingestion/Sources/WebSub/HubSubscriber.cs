using System.Globalization;
using System.Net;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats.Feeds;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Sources.WebSub;

/// <summary>
/// Subscribes to the hubs that sources name: sends the request, confirms it, and renews it before the lease ends. If a
/// hub fails, its source is polled like others.
/// </summary>
internal sealed partial class HubSubscriber(
    DocumentCollection<Subscription> store,
    IHttpClientFactory clients,
    IOptions<IngestionOptions> options,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<HubSubscriber> logger
) : Job(new("hub-subscriptions", LookEvery) { IsPolling = true, IsEnabled = options.Value.WebSub.Enabled })
{
    private const int Redirects = 5;
    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Retry = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan LongestLease = TimeSpan.FromDays(365);

    private readonly WebSubOptions settings = options.Value.WebSub;
    private readonly DueWatch<Subscription> watch = new(
        store,
        until => new(Subscription.ByNextRequest.AtMost(until)) { OrderBy = Subscription.ByNextRequest },
        time
    );

    /// <summary>
    /// Subscribes to the hub of a source, if it names one. Returns whether the hub already delivers changes.
    /// </summary>
    public async Task<bool> UpdateSubscriptionAsync(
        FeedSource source,
        ParsedFeed feed,
        FetchResponse fetched,
        CancellationToken cancellation
    )
    {
        var headers = fetched.Headers?.TryGetValues("Link", out var values) == true ? values : [];
        var links = settings.Enabled ? HubLinks.Find(headers, feed, fetched.Address) : null;
        var known = await store.FindAsync(source.Id, cancellation);
        if (links is null)
        {
            if (known is not null)
                await store.RemoveAsync(source.Id, cancellation);
            return false;
        }
        if (known is not null && known.Hub == links.Hub.AbsoluteUri && known.Topic == links.Topic)
            return known.IsActive(time.Now());
        await store.SetAsync(Subscription.Create(source.Id, links.Hub, links.Topic, time.Now()), cancellation);
        return false;
    }

    /// <summary>Whether a hub delivers a source's changes.</summary>
    public async Task<bool> IsSubscribedAsync(string source, CancellationToken cancellation) =>
        (await store.FindAsync(source, cancellation))?.IsActive(time.Now()) == true;

    /// <summary>
    /// Records that a poll found new items that the hub should have delivered. If a hub has silently stopped, its
    /// source is then polled more often.
    /// </summary>
    public Task RecordMissAsync(string source, CancellationToken cancellation) =>
        store.ChangeAsync(
            source,
            subscription =>
                subscription with
                {
                    LastMiss = time.Now(),
                    Error = "A poll found news that the hub had not told of; the source is polled until it delivers.",
                },
            cancellation
        );

    /// <summary>
    /// Returns the answer to a hub that asks for a confirmation (section 5.3); null if there was no such request.
    /// </summary>
    public async Task<string?> VerifyAsync(
        string token,
        string? mode,
        string? topic,
        string? challenge,
        string? lease,
        string? reason,
        CancellationToken cancellation
    )
    {
        if (await store.FindByTokenAsync(token, cancellation) is not { } subscription || topic != subscription.Topic)
            return null;
        var now = time.Now();
        if (mode == "denied")
        {
            await store.ChangeAsync(
                subscription.Id,
                denied =>
                    denied with
                    {
                        LeaseEnds = null,
                        NextRequest = now + TimeSpan.FromDays(1),
                        Error = $"The hub rejected it: {PlainText.ToLine(reason, 300) ?? "it gives no reason"}.",
                    },
                cancellation
            );
            return "";
        }
        if (mode != "subscribe" || string.IsNullOrEmpty(challenge) || challenge.Length > 1_000)
            return null;
        var seconds =
            long.TryParse(lease, NumberStyles.None, CultureInfo.InvariantCulture, out var given) && given > 0
                ? Math.Min(given, (long)LongestLease.TotalSeconds)
                : (long)settings.Lease.TotalSeconds;
        var before = subscription.LeaseEnds;
        await store.ChangeAsync(
            subscription.Id,
            current => current.Confirmed(TimeSpan.FromSeconds(seconds), settings.ShortestPause, now),
            cancellation
        );
        if (before is null)
            Log.Confirmed(logger, subscription.Hub, subscription.Topic);
        return challenge;
    }

    /// <summary>The subscription with this token in its callback address; null if there is none.</summary>
    public Task<Subscription?> FindByTokenAsync(string token, CancellationToken cancellation) =>
        store.FindByTokenAsync(token, cancellation);

    /// <summary>Whether a delivery has a valid signature. Others are counted and ignored.</summary>
    public async Task<bool> VerifySignatureAsync(
        Subscription subscription,
        byte[] content,
        string? signature,
        CancellationToken cancellation
    )
    {
        var signed = subscription.Signed(content, signature);
        if (!signed)
            await store.ChangeAsync(
                subscription.Id,
                refusing =>
                    refusing with
                    {
                        Refused = refusing.Refused + 1,
                        Error = "A delivery was dropped because its signature was wrong.",
                    },
                cancellation
            );
        return signed;
    }

    /// <summary>Records a delivery.</summary>
    public Task RecordDeliveryAsync(string source, string? error, CancellationToken cancellation) =>
        store.ChangeAsync(
            source,
            subscription =>
                subscription with
                {
                    LastDelivery = time.Now(),
                    Deliveries = subscription.Deliveries + 1,
                    Error = error,
                },
            cancellation
        );

    public override Task RunAsync(CancellationToken stopping) => RequestDueAsync(stopping);

    protected override Task<bool> MayBeDueAsync(CancellationToken stopping) => watch.MayBeDueAsync(stopping);

    /// <summary>Sends the requests that are due.</summary>
    internal async Task RequestDueAsync(CancellationToken cancellation) =>
        await Parallel.ForEachAsync(
            await store.ListDueAsync(time.Now(), cancellation),
            new ParallelOptions { MaxDegreeOfParallelism = 4, CancellationToken = cancellation },
            async (subscription, stopping) =>
            {
                // The hub may ask for the confirmation before it answers the request, so the new state is stored first.
                await store.ChangeAsync(
                    subscription.Id,
                    asking =>
                        asking with
                        {
                            NextRequest =
                                time.Now() + (Retry > settings.ShortestPause ? Retry : settings.ShortestPause),
                        },
                    stopping
                );
                if (await RequestSubscriptionAsync(subscription, stopping) is { } problem)
                {
                    Log.NotAsked(logger, subscription.Hub, problem);
                    await store.ChangeAsync(subscription.Id, current => current with { Error = problem }, stopping);
                }
            }
        );

    private async Task<string?> RequestSubscriptionAsync(Subscription subscription, CancellationToken cancellation)
    {
        var hub = new Uri(subscription.Hub);
        using var limit = new CancellationTokenSource(Patience, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellation);
        try
        {
            var client = clients.CreateClient(nameof(Fetcher));
            for (var redirects = 0; redirects <= Redirects; redirects++)
            {
                using var form = new FormUrlEncodedContent([
                    new("hub.mode", "subscribe"),
                    new("hub.topic", subscription.Topic),
                    new("hub.callback", site.Value.AddressOf("/websub/" + subscription.Token)),
                    new("hub.secret", subscription.Secret),
                    new(
                        "hub.lease_seconds",
                        ((long)settings.Lease.TotalSeconds).ToString(CultureInfo.InvariantCulture)
                    ),
                ]);
                using var request = new HttpRequestMessage(HttpMethod.Post, hub) { Content = form };
                using var response = await client.SendAsync(
                    request,
                    HttpCompletionOption.ResponseHeadersRead,
                    either.Token
                );
                if (response.IsSuccessStatusCode)
                    return null;
                // Only these two redirects keep the method (section 5.1).
                if (
                    response.StatusCode is not (HttpStatusCode.TemporaryRedirect or HttpStatusCode.PermanentRedirect)
                    || WebAddress.Resolve(response.Headers.Location?.OriginalString, hub) is not { } next
                )
                    return $"The hub {hub.Host} responded with {(int)response.StatusCode} ({response.ReasonPhrase}); the source is polled meanwhile.";
                hub = next;
            }
            return $"The hub {hub.Host} redirects more than {Redirects} times; the source is polled meanwhile.";
        }
        catch (Exception exception) when (RequestFailure.IsReason(exception, cancellation))
        {
            return $"The hub {hub.Host} could not be asked: {RequestFailure.Describe(exception)}; the source is polled meanwhile.";
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "The hub {Hub} confirmed the subscription to {Topic}")]
        public static partial void Confirmed(ILogger logger, string hub, string topic);

        [LoggerMessage(Level = LogLevel.Warning, Message = "No subscription at the hub {Hub}: {Problem}")]
        public static partial void NotAsked(ILogger logger, string hub, string problem);
    }
}
