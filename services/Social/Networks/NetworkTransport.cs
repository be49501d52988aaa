using System.Globalization;
using System.Text.Json;
using Broadsheet.Fetching;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Senders;

namespace Broadsheet.Social.Networks;

/// <summary>
/// Sends each request once, on a connection of its own, and tells whether a failed one may have arrived.
/// </summary>
internal sealed class NetworkTransport(IHttpClientFactory clients, TimeProvider time)
{
    private const int MaxResponseBytes = 8 * 1024 * 1024;
    private const int MaxMessageLength = 300;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);
    private static readonly string[] ErrorFields = ["error", "message", "description"];

    public DateTimeOffset Now => time.Now();

    /// <exception cref="NetworkException">There was no successful response with JSON.</exception>
    public async Task<JsonElement> SendAsync(
        HttpRequestMessage request,
        NetworkLogin login,
        CancellationToken cancellation
    )
    {
        using var timeout = new CancellationTokenSource(Timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellation);
        var client = clients.CreateClient(FetcherRegistration.UnpooledClient);
        client.MaxResponseContentBufferSize = MaxResponseBytes;
        request.Headers.Accept.ParseAdd("application/json");
        request.Headers.AcceptEncoding.ParseAdd("identity");
        // Not every server takes a body of unknown length.
        if (request.Content is not null)
            await request.Content.LoadIntoBufferAsync(cancellation);
        var host = request.RequestUri!.Host;
        try
        {
            using var response = await client.SendAsync(request, either.Token);
            var body = Parse(await response.Content.ReadAsByteArrayAsync(either.Token));
            if (response.IsSuccessStatusCode && body.ValueKind is JsonValueKind.Object or JsonValueKind.Array)
                return body;
            var status = (int)response.StatusCode;
            var reason = string.Join(": ", ErrorFields.Select(name => body.FindText(name)).OfType<string>());
            throw new NetworkException(Classify(status, reason), Redact($"{host} answered {status}. {reason}", login))
            {
                Status = status,
                RetryAt = status == StatusCodes.Status429TooManyRequests ? ReadRetryTime(response, body) : null,
            };
        }
        catch (Exception exception) when (RequestFailure.IsReason(exception, cancellation))
        {
            if (timeout.IsCancellationRequested)
                throw new NetworkException(
                    NetworkFault.Unknown,
                    $"{host} did not answer within {Timeout.TotalSeconds} seconds."
                );
            var fault = IsUnsent(exception) ? NetworkFault.Unavailable : NetworkFault.Unknown;
            throw new NetworkException(
                fault,
                Redact($"{host} did not answer: {RequestFailure.Describe(exception)}.", login)
            );
        }
    }

    // An error without the network's own explanation comes from a proxy, and says nothing about a post.
    private static NetworkFault Classify(int status, string reason) =>
        status switch
        {
            < 300 or >= 500 => NetworkFault.Unknown,
            401 or 429 => NetworkFault.Unavailable,
            _ => reason == "" ? NetworkFault.Unavailable : NetworkFault.Rejected,
        };

    // The only time-out of the handler itself is that for connecting.
    private static bool IsUnsent(Exception exception) =>
        exception
            is HoldException
                or RefusedAddressException
                or OperationCanceledException { InnerException: TimeoutException }
                or HttpRequestException
                {
                    HttpRequestError: HttpRequestError.NameResolutionError
                        or HttpRequestError.ConnectionError
                        or HttpRequestError.SecureConnectionError
                };

    private DateTimeOffset ReadRetryTime(HttpResponseMessage response, JsonElement body)
    {
        var seconds = response.Headers.RetryAfter?.Delta?.TotalSeconds ?? 60;
        if (int.TryParse(body.FindText("parameters.retry_after"), out var telegram))
            seconds = telegram;
        else if (
            DateTimeOffset.TryParse(ReadHeader("X-RateLimit-Reset"), CultureInfo.InvariantCulture, out var mastodon)
        )
            seconds = (mastodon - Now).TotalSeconds;
        else if (long.TryParse(ReadHeader("RateLimit-Reset"), out var bluesky))
            seconds = bluesky - Now.ToUnixTimeSeconds();
        return Now.AddSeconds(Math.Clamp(seconds, 1, StoredTimes.LongestBackoff.TotalSeconds));

        string? ReadHeader(string name) => response.Headers.TryGetValues(name, out var values) ? values.First() : null;
    }

    private static string Redact(string message, NetworkLogin login)
    {
        var redacted = Uri.UnescapeDataString(message).Replace(login.Token, "…", StringComparison.Ordinal);
        return PostText.Shorten(redacted.Trim(), MaxMessageLength);
    }

    private static JsonElement Parse(byte[] content)
    {
        try
        {
            return JsonElement.Parse(content);
        }
        catch (JsonException)
        {
            return default;
        }
    }
}
