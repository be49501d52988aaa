using System.Globalization;
using System.Security.Cryptography;
using Broadsheet.Gateway.Hosts;
using Broadsheet.Gateway.Limits;
using Broadsheet.Gateway.Live;
using Broadsheet.Gateway.Responses;
using Microsoft.Extensions.Options;

namespace Broadsheet.Gateway.Routing;

/// <summary>
/// <c>GET /live?topics=home,article:…</c>: server-sent events (HTML standard, section 9.2) for the script of an open
/// page. Each event is <c>{"id","version","kind":"new|updated|withdrawn","headline","path","language"}</c>. The event
/// <c>post</c> is a post of a live blog as the page shows it: <c>{"post","revision","html"}</c>, without <c>html</c> if
/// it was withdrawn. The event <c>sync</c> says that events may have been missed. Topics are page tags and
/// <c>urgent</c>. Requests that do not accept <c>text/event-stream</c> get a page, because a section may have the same
/// address.
/// </summary>
internal sealed class LiveEndpoint(LiveHub hub, SiteHosts hosts, PageEndpoint pages, IOptions<GatewayOptions> options)
{
    private const int MaxTopics = 8;
    private const int MaxTopicLength = 300;
    private readonly ConnectionLimiter limiter = new(
        options.Value.LiveConnections,
        options.Value.LiveConnectionsPerClient
    );

    /// <summary>Streams events until the page is closed.</summary>
    public async Task HandleRequestAsync(HttpContext context)
    {
        var request = context.Request;
        if (
            !HttpMethods.IsGet(request.Method)
            || !request.Headers.Accept.ToString().Contains("text/event-stream", StringComparison.OrdinalIgnoreCase)
        )
        {
            await pages.HandleRequestAsync(context);
            return;
        }
        if (ParseTopics(request.Query["topics"]) is not { } topics)
        {
            await GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status400BadRequest,
                $"Give one to {MaxTopics} topics, separated by commas: "
                    + "home, urgent, section:news or article: and an id."
            );
            return;
        }
        // Prevents other sites from opening connections through their readers' browsers (Fetch Metadata, W3C).
        if (request.Headers["Sec-Fetch-Site"].ToString() is "cross-site" or "same-site")
        {
            await GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status403Forbidden,
                "Live updates are only for pages of this site. Use the feed at /feed.xml instead."
            );
            return;
        }
        var client = ConnectionLimiter.GetClientKey(context.Connection.RemoteIpAddress);
        if (!limiter.TryAcquire(client))
        {
            // A random delay spreads the retries.
            var retryAfter = RandomNumberGenerator.GetInt32(30, 90).ToString(CultureInfo.InvariantCulture);
            await GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status503ServiceUnavailable,
                "Too many live connections are open. Pages work without them. Try again in a minute.",
                retryAfter
            );
            return;
        }
        try
        {
            await StreamEventsAsync(context, topics);
        }
        finally
        {
            limiter.Release(client);
        }
    }

    private async Task StreamEventsAsync(HttpContext context, string[] topics)
    {
        var response = context.Response;
        response.ContentType = "text/event-stream";
        // Proxies must not cache the stream, buffer it (nginx: X-Accel-Buffering) or compress it, which buffers too.
        response.Headers.CacheControl = "no-store, no-transform";
        response.Headers["X-Accel-Buffering"] = "no";
        // A stream ends when the process stops. On the same connection, the page would come back to this process.
        if (HttpProtocol.IsHttp11(context.Request.Protocol))
            response.Headers.Connection = "close";
        await response.StartAsync(context.RequestAborted);
        var host = context.Request.Headers.Host.ToString();
        var mirror = hosts.Table.GetKind(host) == HostKind.Mirror ? host : null;
        if (
            !await hub.ServeSubscriberAsync(
                new LiveSubscriber(response.BodyWriter, topics, ParseLastEventId(context.Request), mirror),
                context.RequestAborted
            )
        )
            context.Abort();
    }

    /// <summary>Parses the topics of a query. Null if they are missing, too many or malformed.</summary>
    internal static string[]? ParseTopics(string? query)
    {
        var topics = (query ?? "")
            .Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Distinct()
            .ToArray();
        return topics.Length is > 0 and <= MaxTopics && topics.All(IsTopic) ? topics : null;
    }

    private static bool IsTopic(string topic) =>
        topic.Length <= MaxTopicLength
        && topic.All(character =>
            char.IsAsciiLetterOrDigit(character) || "-_.~%:/".Contains(character, StringComparison.Ordinal)
        );

    // Browsers send the header when they reconnect; the page's script sends the parameter.
    private static long? ParseLastEventId(HttpRequest request) =>
        long.TryParse(
            request.Headers["Last-Event-ID"].ToString() is { Length: > 0 } header
                ? header
                : request.Query["since"].ToString(),
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var lastEventId
        )
            ? lastEventId
            : null;
}
