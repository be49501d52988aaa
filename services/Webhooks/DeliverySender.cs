using System.Globalization;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Hosting.Backup;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Webhooks;

/// <summary>
/// Posts messages to subscribers, signed as their standard asks. It uses the fetcher's client, which connects to public
/// networks only.
/// </summary>
internal sealed class DeliverySender(IHttpClientFactory clients, IOptions<SiteOptions> site, TimeProvider time)
{
    public static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(15);

    /// <summary>Sends a page of a feed (WebSub, section 7).</summary>
    public Task<DeliveryAttempt> SendFeedAsync(Subscriber subscriber, FeedSnapshot feed, CancellationToken cancellation)
    {
        var request = CreateRequest(subscriber, feed.Content, feed.MediaType);
        var hub = site.Value.AddressOf(HubApi.Path);
        request.Headers.TryAddWithoutValidation("Link", $"<{hub}>; rel=\"hub\", <{subscriber.Topic}>; rel=\"self\"");
        if (subscriber.Secret is { } secret)
            request.Headers.TryAddWithoutValidation(
                "X-Hub-Signature",
                "sha256=" + Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), feed.Content))
            );
        return SendAsync(request, cancellation);
    }

    /// <summary>Sends a webhook's message (standardwebhooks.com).</summary>
    public Task<DeliveryAttempt> SendMessageAsync(
        Subscriber subscriber,
        Delivery delivery,
        CancellationToken cancellation
    )
    {
        var seconds = time.GetUtcNow().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        var request = CreateRequest(subscriber, Encoding.UTF8.GetBytes(delivery.Body!), "application/json");
        request.Headers.TryAddWithoutValidation("webhook-id", delivery.MessageId);
        request.Headers.TryAddWithoutValidation("webhook-timestamp", seconds);
        request.Headers.TryAddWithoutValidation(
            "webhook-signature",
            WebhookSecret.Sign(subscriber.Secret!, delivery.MessageId!, seconds, delivery.Body!)
        );
        return SendAsync(request, cancellation);
    }

    /// <summary>Tells another site's hub which feeds of this site have changed.</summary>
    public Task<DeliveryAttempt> PingAsync(Uri hub, IEnumerable<string> topics, CancellationToken cancellation) =>
        SendAsync(
            new HttpRequestMessage(HttpMethod.Post, hub)
            {
                Content = new FormUrlEncodedContent([
                    new("hub.mode", "publish"),
                    .. topics.Select(topic => new KeyValuePair<string, string>("hub.url", topic)),
                ]),
            },
            cancellation
        );

    private static HttpRequestMessage CreateRequest(Subscriber subscriber, byte[] content, string mediaType) =>
        new(HttpMethod.Post, subscriber.Address)
        {
            Content = new ByteArrayContent(content)
            {
                Headers = { ContentType = MediaTypeHeaderValue.Parse(mediaType) },
            },
        };

    // A subscriber may close an idle connection just as it is used again. HttpClient then repeats only requests without
    // a body, and a kill would wait for its next attempt.
    private async Task<HttpResponseMessage> PostAsync(HttpRequestMessage request, CancellationToken cancellation)
    {
        var client = clients.CreateClient(nameof(Fetcher));
        try
        {
            return await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellation);
        }
        catch (HttpRequestException exception)
            when (exception
                    is {
                        InnerException: IOException,
                        HttpRequestError: HttpRequestError.ResponseEnded or HttpRequestError.Unknown
                    }
            )
        {
            using var again = new HttpRequestMessage(request.Method, request.RequestUri) { Content = request.Content };
            foreach (var (name, values) in request.Headers.NonValidated)
                again.Headers.TryAddWithoutValidation(name, values);
            // An HTTP/1.0 server has closed the pool's other connections too.
            client = clients.CreateClient(FetcherRegistration.UnpooledClient);
            return await client.SendAsync(again, HttpCompletionOption.ResponseHeadersRead, cancellation);
        }
    }

    private async Task<DeliveryAttempt> SendAsync(HttpRequestMessage request, CancellationToken cancellation)
    {
        using var sent = request;
        var start = time.Now();
        using var limit = new CancellationTokenSource(TimeLimit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellation);
        try
        {
            using var response = await PostAsync(request, either.Token);
            var status = (int)response.StatusCode;
            return new DeliveryAttempt(
                start,
                status,
                response.IsSuccessStatusCode ? null : $"The subscriber returns {status} ({response.ReasonPhrase})."
            )
            {
                Duration = time.Now() - start,
                RetryAfter = response.Headers.RetryAfter?.Delta ?? response.Headers.RetryAfter?.Date - time.Now(),
            };
        }
        catch (Exception exception) when (RequestFailure.IsReason(exception, cancellation))
        {
            var reason =
                exception is OperationCanceledException
                    ? $"no answer within {TimeLimit.TotalSeconds:0} seconds"
                    : RequestFailure.Describe(exception);
            return new DeliveryAttempt(start, null, $"The subscriber could not be reached: {reason}.")
            {
                Duration = time.Now() - start,
            };
        }
    }
}
