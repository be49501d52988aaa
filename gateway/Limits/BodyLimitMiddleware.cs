using Broadsheet.Gateway.Responses;
using Broadsheet.Hosting;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Options;

namespace Broadsheet.Gateway.Limits;

/// <summary>
/// Rejects request bodies over the limit with 413, then reads the rest. Most clients read no response before they have
/// sent everything, and would see only a broken connection.
/// </summary>
internal sealed class BodyLimitMiddleware(RequestDelegate next, IOptions<GatewayOptions> options, TimeProvider time)
{
    // After the rejection, up to this multiple of the limit is read, for at most this time.
    private const int DrainFactor = 4;
    private static readonly TimeSpan MaxDrainTime = TimeSpan.FromSeconds(20);

    // A picture or an article with all its versions. Ingestion reads such a body only from a client with a key.
    private const long BackupLimit = 64 * 1024 * 1024;

    // Recordings, archives and themes. Their endpoints check the client first, and have limits of their own.
    private const long StreamedLimit = 20L << 30;
    private static readonly PathString[] StreamedPaths =
    [
        "/api/imports",
        "/api/recordings",
        "/api/media/documents",
        "/api/uploads",
        "/api/site/themes",
        "/newsroom/settings/themes",
        "/newsroom/api/imports",
        "/newsroom/api/uploads",
        "/newsroom/imports",
        "/newsroom/recordings",
    ];

    private readonly long normalLimit = options.Value.LargestBody;

    /// <summary>
    /// Whether the body exceeded the limit while it was read. This middleware then writes the response.
    /// </summary>
    public static bool IsExceeded(HttpContext context) => context.Request.Body is LimitedBodyStream { IsOver: true };

    /// <summary>Whether the last read was still waiting for the client to send more of the body.</summary>
    public static bool IsWaitingForSender(HttpContext context) =>
        context.Request.Body is LimitedBodyStream { IsWaiting: true };

    /// <summary>Forwards a request whose body is, as far as known, within the limit.</summary>
    public async Task InvokeAsync(HttpContext context)
    {
        if (context.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: false })
        {
            await next(context);
            return;
        }
        var path = context.Request.Path;
        var limit =
            StreamedPaths.Any(streamed => path.StartsWithSegments(streamed)) ? StreamedLimit
            : path.StartsWithSegments("/api/backup") ? Math.Max(BackupLimit, normalLimit)
            : normalLimit;
        // Kestrel's own limit would also close the connection.
        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } server)
            server.MaxRequestBodySize = null;
        var originalBody = context.Request.Body;
        var limitedBody = new LimitedBodyStream(originalBody, limit);
        context.Request.Body = limitedBody;
        limitedBody.IsOver = context.Request.ContentLength > limit;
        if (!limitedBody.IsOver)
            await next(context);
        if (!limitedBody.IsOver)
            return;
        if (!context.Response.HasStarted)
        {
            context.Response.Clear();
            await GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status413PayloadTooLarge,
                $"The body is larger than {limit / (1024 * 1024.0):0.#} MB. "
                    + "Send one article at a time, and pictures as links."
            );
        }
        if (HttpProtocol.IsHttp11(context.Request.Protocol) && context.Request.Headers.Expect.Count == 0)
            await DrainBodyAsync(context, originalBody, limit);
    }

    private async Task DrainBodyAsync(HttpContext context, Stream body, long limit)
    {
        await context.Response.CompleteAsync();
        using var drainTimeout = new CancellationTokenSource(MaxDrainTime, time);
        using var drainCancellation = CancellationTokenSource.CreateLinkedTokenSource(
            drainTimeout.Token,
            context.RequestAborted
        );
        var buffer = new byte[64 * 1024];
        try
        {
            for (long drainedBytes = 0; drainedBytes < limit * DrainFactor; )
            {
                var read = await body.ReadAsync(buffer, drainCancellation.Token);
                if (read == 0)
                    return;
                drainedBytes += read;
            }
        }
        catch (Exception exception) when (exception is OperationCanceledException or IOException)
        {
            // The client is too slow or has disconnected. The response has already been written.
        }
        context.Abort();
    }

    /// <summary>
    /// A body stream that fails when the limit is exceeded, for requests without <c>Content-Length</c>.
    /// </summary>
    private sealed class LimitedBodyStream(Stream body, long limit) : ForwardOnlyStream
    {
        private long remainingBytes = limit;

        public bool IsOver { get; set; }

        // Stays true if the read is cancelled.
        public bool IsWaiting { get; private set; }

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            IsWaiting = true;
            var read = await body.ReadAsync(buffer, cancellationToken);
            IsWaiting = false;
            remainingBytes -= read;
            IsOver |= remainingBytes < 0;
            return remainingBytes >= 0
                ? read
                : throw new BadHttpRequestException("The body is too large.", StatusCodes.Status413PayloadTooLarge);
        }
    }
}
