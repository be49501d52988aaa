using System.Net;
using System.Net.Http.Headers;
using System.Threading.RateLimiting;
using Broadsheet.Contracts;
using Broadsheet.Gateway.CrossOrigin;

namespace Broadsheet.Gateway.Cache;

/// <summary>
/// Requests pages from Rendering, or pictures from Storage. It never retries: the cache can serve a stale page at once,
/// and other readers are better served by a quick 503. A page that was made for another address than
/// <c>siteAddress</c> is marked as one that nobody may store.
/// </summary>
internal sealed partial class RenderingClient(
    HttpClient rendering,
    TimeProvider time,
    GatewayOptions options,
    ILogger<RenderingClient> logger,
    ContentKind kind = ContentKind.Page,
    string? siteAddress = null,
    PageAdmission? admission = null
) : IDisposable
{
    /// <summary>Maximum size of a page in bytes.</summary>
    public const int MaxPageBytes = 16 * 1024 * 1024;

    // After this time a reader gets 503 and should try again.
    private static readonly TimeSpan MaxQueueTime = TimeSpan.FromSeconds(1);

    // Storage may have to make the rendition first. It lets 200 requests wait for that, and finished renditions must
    // get past them.
    private static readonly TimeSpan NewPictureTimeLimit = TimeSpan.FromSeconds(30);
    private const int PictureConcurrency = 256;
    private const int PictureQueue = 2_048;

    // Separate limits, so that a flood of invented addresses cannot block the refresh of cached pages.
    private readonly ConcurrencyLimiter refreshLimiter = CreateLimiter(options, kind);
    private readonly ConcurrencyLimiter newPageLimiter = CreateLimiter(options, kind);
    private readonly string service = kind == ContentKind.Page ? "Rendering" : "Storage";
    private int isReachable = -1;
    private string? otherAddress;

    /// <summary>Whether Rendering has answered since the start of the process.</summary>
    public bool HasAnswered { get; private set; }

    /// <summary>
    /// Requests the page at a canonical address. <paramref name="knownETag"/>: entity tag of the cached page, to
    /// revalidate it.
    /// </summary>
    /// <remarks>
    /// Concurrent requests are limited, and a few more may wait for a moment. <paramref name="isCached"/>: the request
    /// refreshes a cached page. <paramref name="client"/> is sent as <c>X-Forwarded-For</c>.
    /// </remarks>
    public async Task<RenderingReply> RequestPageAsync(
        string target,
        EntityTagHeaderValue? knownETag,
        bool isCached,
        IPAddress? client = null
    )
    {
        using var permit = await AcquirePermitAsync(isCached ? refreshLimiter : newPageLimiter);
        if (!permit.IsAcquired)
            return new(false, null, IsBusy: true);
        if (!isCached && admission is not null)
            await admission.WaitAsync();
        var timeLimit = kind == ContentKind.Picture && !isCached ? NewPictureTimeLimit : options.RenderTimeLimit;
        using var timeout = new CancellationTokenSource(timeLimit, time);
        try
        {
            var (variant, url) = VariantKey.Parse(target);
            using var request = new HttpRequestMessage(HttpMethod.Get, url);
            if (variant.Length > 0)
                request.Headers.Add(PageHeaderNames.Variant, variant);
            if (knownETag is not null)
                request.Headers.IfNoneMatch.Add(knownETag);
            if (client is not null)
                request.Headers.Add("X-Forwarded-For", client.ToString());
            // Leaves the socket thread, because the continuation may compress pages for many readers.
            using var response = await rendering
                .SendAsync(request, timeout.Token)
                .ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            if (knownETag is not null && response.StatusCode == HttpStatusCode.NotModified)
                return MarkReachable(new(true, null));
            if (IsForOtherAddress(response))
                response.Headers.CacheControl = new() { NoStore = true };
            var page = new RenderedPage(response, await response.Content.ReadAsByteArrayAsync(timeout.Token), kind)
            {
                IsCrossOrigin = CrossOriginPolicy.IsOpen(url.Split('?')[0]),
            };
            // The service is reachable, but starting, busy or without its database. Its own log says so.
            if (page.Status == 503 && response.Headers.RetryAfter is not null)
                return new(false, page);
            return page.Status is 502 or 503 or 504
                ? MarkUnreachable(new(false, page), $"status {page.Status}")
                : MarkReachable(new(false, page));
        }
        // An OperationCanceledException without the timeout means that no connection was made in time.
        catch (Exception exception)
            when (exception is HttpRequestException or IOException or OperationCanceledException)
        {
            return MarkUnreachable(
                default,
                timeout.IsCancellationRequested ? $"no response within {timeLimit.TotalSeconds} s" : exception.Message
            );
        }
    }

    /// <inheritdoc />
    public void Dispose()
    {
        refreshLimiter.Dispose();
        newPageLimiter.Dispose();
    }

    private static ConcurrencyLimiter CreateLimiter(GatewayOptions options, ContentKind kind) =>
        new(
            new ConcurrencyLimiterOptions
            {
                PermitLimit = kind == ContentKind.Page ? options.RenderConcurrency : PictureConcurrency,
                QueueLimit = kind == ContentKind.Page ? options.RenderQueue : PictureQueue,
                QueueProcessingOrder = QueueProcessingOrder.OldestFirst,
            }
        );

    private async Task<RateLimitLease> AcquirePermitAsync(ConcurrencyLimiter limiter)
    {
        var lease = limiter.AttemptAcquire();
        if (lease.IsAcquired)
            return lease;
        using var queueTimeout = new CancellationTokenSource(MaxQueueTime, time);
        try
        {
            return await limiter.AcquireAsync(1, queueTimeout.Token);
        }
        catch (OperationCanceledException)
        {
            return lease;
        }
    }

    // During a rolling move, some processes still have the former address. Release 0.6 names none.
    private bool IsForOtherAddress(HttpResponseMessage response)
    {
        if (siteAddress is null || !response.Headers.TryGetValues(PageHeaderNames.Address, out var values))
            return false;
        var address = values.First();
        if (address == siteAddress)
            return false;
        if (Interlocked.Exchange(ref otherAddress, address) != address)
            Log.OtherAddress(logger, address, siteAddress);
        return true;
    }

    private RenderingReply MarkReachable(RenderingReply reply)
    {
        if (Interlocked.Exchange(ref isReachable, 1) == 0 && HasAnswered)
            Log.Reachable(logger, service);
        HasAnswered = true;
        return reply;
    }

    private RenderingReply MarkUnreachable(RenderingReply reply, string reason)
    {
        // Before its first response Rendering is only starting, which the readiness check reports.
        if (Interlocked.Exchange(ref isReachable, 0) != 0 && HasAnswered)
            Log.Unreachable(logger, service, reason, kind == ContentKind.Page ? "pages" : "pictures");
        return reply;
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "{Service} is unreachable ({Reason}); serving cached {Content}"
        )]
        public static partial void Unreachable(ILogger logger, string service, string reason, string content);

        [LoggerMessage(Level = LogLevel.Information, Message = "{Service} is reachable again")]
        public static partial void Reachable(ILogger logger, string service);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Not caching the pages that Rendering makes for {Other}, because this gateway has {Own}. "
                + "Give every process the same Site__Address"
        )]
        public static partial void OtherAddress(ILogger logger, string other, string own);
    }
}
