using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Threading.Channels;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Text;
using Microsoft.AspNetCore.WebUtilities;

namespace Broadsheet.Webhooks;

/// <summary>
/// The hub of the site's own feeds (WebSub, W3C Recommendation). It asks each subscriber to confirm its request, so
/// that nobody can subscribe somebody else.
/// </summary>
internal sealed partial class FeedHub(
    SubscriberStore store,
    FeedClient feeds,
    Fetcher fetcher,
    TimeProvider time,
    ILogger<FeedHub> logger
) : BackgroundService, IBackgroundJob
{
    private const int MaxSubscribers = 20_000;
    private const int MaxWaiting = 2_000;
    private const int RequestsAtOnce = 16;
    private const int MaxAddress = 2_000;

    // WebSub, section 5.1.
    private const int MaxSecretBytes = 199;

    private static readonly TimeSpan ShortestLease = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan UsualLease = TimeSpan.FromDays(10);
    private static readonly TimeSpan LongestLease = TimeSpan.FromDays(30);

    private readonly Channel<HubRequest> requests = Channel.CreateBounded<HubRequest>(MaxWaiting);
    private int openRequests;

    /// <summary>Checks a request and queues the question to the subscriber; null if all is well.</summary>
    public async Task<Problem?> RequestAsync(IFormCollection form, CancellationToken cancellation)
    {
        var (mode, topic, secret) = (
            form["hub.mode"].ToString(),
            form["hub.topic"].ToString(),
            form["hub.secret"].ToString()
        );
        if (mode is not ("subscribe" or "unsubscribe"))
            return new Problem("hub.mode: give subscribe or unsubscribe. Only this site publishes here.");
        if (WebAddress.Resolve(form["hub.callback"]) is not { OriginalString.Length: <= MaxAddress } callback)
            return new Problem("hub.callback: give the http or https address that takes the feed's changes.");
        if (Encoding.UTF8.GetByteCount(secret) > MaxSecretBytes)
            return new Problem($"hub.secret: give at most {MaxSecretBytes} bytes.");
        if (feeds.FindPath(topic) is not { } path)
            return new Problem("hub.topic: give the address of one of this site's feeds, as its link “self” says it.");
        if (mode == "subscribe")
        {
            if (await feeds.ReadAsync(path, 1, cancellation) is null)
                return new Problem("hub.topic: there is no such feed.", StatusCodes.Status404NotFound);
            if (await store.Subscribers.CountAsync(new() { IsScan = true }, cancellation) >= MaxSubscribers)
                return new Problem(
                    "This hub has no place for another subscriber. Read the feed instead.",
                    StatusCodes.Status503ServiceUnavailable
                );
        }
        var lease = double.TryParse(form["hub.lease_seconds"], CultureInfo.InvariantCulture, out var seconds)
            ? TimeSpan.FromSeconds(Math.Clamp(seconds, ShortestLease.TotalSeconds, LongestLease.TotalSeconds))
            : UsualLease;
        Interlocked.Increment(ref openRequests);
        if (
            requests.Writer.TryWrite(
                new HubRequest(mode, topic, path, callback, secret.Length > 0 ? secret : null, lease)
            )
        )
            return null;
        Interlocked.Decrement(ref openRequests);
        return new Problem(
            "Too many requests wait for their confirmation. Repeat this one in a minute.",
            StatusCodes.Status503ServiceUnavailable
        );
    }

    public bool IsIdle => Volatile.Read(ref openRequests) == 0;

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        try
        {
            await Parallel.ForEachAsync(
                requests.Reader.ReadAllAsync(stopping),
                new ParallelOptions { MaxDegreeOfParallelism = RequestsAtOnce, CancellationToken = stopping },
                async (request, _) =>
                {
                    try
                    {
                        await ConfirmAsync(request, stopping);
                    }
                    catch (Exception exception) when (!stopping.IsCancellationRequested)
                    {
                        Log.Failed(logger, request.Callback.Host, exception);
                    }
                    Interlocked.Decrement(ref openRequests);
                }
            );
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested) { }
    }

    // Section 5.3: the subscriber must repeat the challenge.
    private async Task ConfirmAsync(HubRequest request, CancellationToken cancellation)
    {
        var challenge = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(24));
        var isSubscribing = request.Mode == "subscribe";
        var question = new Dictionary<string, string?>
        {
            ["hub.mode"] = request.Mode,
            ["hub.topic"] = request.Topic,
            ["hub.challenge"] = challenge,
        };
        if (isSubscribing)
            question["hub.lease_seconds"] = request.Lease.TotalSeconds.ToString("0", CultureInfo.InvariantCulture);
        var response = await fetcher.GetAsync(
            new Uri(QueryHelpers.AddQueryString(request.Callback.AbsoluteUri, question)),
            new FetchProfile("confirmation", MaxBytes: 10_000, "*/*") { ClosesConnection = true },
            cancellation
        );
        if (!response.Ok || Encoding.UTF8.GetString(response.Value.Content).Trim() != challenge)
        {
            Log.NotConfirmed(
                logger,
                request.Callback.Host,
                request.Path,
                response.Problem?.Detail ?? "it does not repeat the challenge"
            );
            return;
        }
        var id = Subscriber.GetId(request.Topic, request.Callback.AbsoluteUri);
        if (!isSubscribing)
        {
            await store.RemoveAsync(id, cancellation);
            return;
        }
        if (await feeds.ReadAsync(request.Path, 1, cancellation) is not { } feed)
            return;
        var now = time.Now();
        var known = await store.Subscribers.FindAsync(id, cancellation);
        await store.Subscribers.SetAsync(
            (
                known
                ?? new Subscriber
                {
                    Id = id,
                    Address = request.Callback.AbsoluteUri,
                    Topic = request.Topic,
                    Created = now,
                    // The subscriber reads the current feed itself, so only later changes are delivered.
                    Delivered = feed.Hash,
                }
            ) with
            {
                Secret = request.Secret,
                Tag = feed.Tag,
                LeaseEnds = now + request.Lease,
            },
            cancellation
        );
        if (known is null)
            Log.Subscribed(logger, request.Callback.Host, request.Path);
    }

    private sealed record HubRequest(
        string Mode,
        string Topic,
        string Path,
        Uri Callback,
        string? Secret,
        TimeSpan Lease
    );

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "{Host} subscribed to {Feed}")]
        public static partial void Subscribed(ILogger logger, string host, string feed);

        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "{Host} did not confirm its subscription to {Feed}: {Reason}"
        )]
        public static partial void NotConfirmed(ILogger logger, string host, string feed, string reason);

        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not handle a subscription of {Host}")]
        public static partial void Failed(ILogger logger, string host, Exception exception);
    }
}
