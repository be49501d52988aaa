using System.Globalization;
using System.Net;
using System.Threading.RateLimiting;
using Broadsheet.Gateway.Responses;
using Broadsheet.Hosting;
using Broadsheet.Site;
using Broadsheet.Site.Addresses;
using Broadsheet.Site.Newsletters;
using Microsoft.Extensions.Options;

namespace Broadsheet.Gateway.Limits;

/// <summary>
/// Rate limits per client (<see cref="ConnectionLimiter.GetClientKey"/>), as token buckets that allow bursts of ten
/// seconds' worth. Requests from localhost are not limited: they come from the operator's tools, or from a proxy that
/// does not name its clients.
/// </summary>
internal sealed class ClientLimits(
    IOptions<GatewayOptions> options,
    IOptions<SiteOptions> site,
    IConfiguration configuration
) : IDisposable
{
    private const int BurstSeconds = 10;

    private readonly bool hasNewsroom = configuration.HasNewsroom();

    // Removes the buckets of idle clients by itself.
    private readonly PartitionedRateLimiter<(RateLimitKind Kind, ulong Client)> buckets = PartitionedRateLimiter.Create<
        (RateLimitKind Kind, ulong Client),
        (RateLimitKind, ulong)
    >(key =>
        GetRate(options.Value, key.Kind) is > 0 and var rate
            ? RateLimitPartition.GetTokenBucketLimiter(key, _ => new TokenBucketRateLimiterOptions
            {
                TokenLimit = rate * BurstSeconds,
                TokensPerPeriod = rate,
                ReplenishmentPeriod = TimeSpan.FromSeconds(1),
                QueueLimit = 0,
            })
            : RateLimitPartition.GetNoLimiter(key)
    );

    /// <summary>Whether the client may make a request of this kind now.</summary>
    public bool Allows(HttpContext context, RateLimitKind kind)
    {
        if (context.Connection.RemoteIpAddress is not { } address || IPAddress.IsLoopback(address))
            return true;
        using var lease = buckets.AttemptAcquire((kind, ConnectionLimiter.GetClientKey(address)));
        return lease.IsAcquired;
    }

    /// <summary>Enforces the limits of all addresses except pages, which <c>PageEndpoint</c> limits.</summary>
    public Task EnforceLimitsAsync(HttpContext context, RequestDelegate next)
    {
        if (GetLimitKind(context.Request.Path, hasNewsroom) is not { } kind || Allows(context, kind))
            return next(context);
        if (NewsroomRequests.IsNavigation(context.Request))
            return GatewayResponses.WriteTooManyRequestsPageAsync(context, site.Value);
        context.Response.Headers.RetryAfter = "1";
        return GatewayResponses.WriteProblemAsync(
            context,
            StatusCodes.Status429TooManyRequests,
            string.Create(
                CultureInfo.InvariantCulture,
                $"Too many requests from your address. Send at most {GetRate(options.Value, kind)} per second."
            )
        );
    }

    /// <summary>
    /// The limit of an address that applies before the cache is asked. Null for pages, and for addresses that cost
    /// nothing.
    /// </summary>
    internal static RateLimitKind? GetLimitKind(PathString path, bool hasNewsroom)
    {
        if (hasNewsroom && NewsroomRequests.Contains(path))
            return RateLimitKind.Newsroom;
        if (path.StartsWithSegments("/api", out var rest))
            return rest.StartsWithSegments("/search") ? RateLimitKind.Search : RateLimitKind.Api;
        // Picture ids have 32 digits. Other addresses below /media may be pages of a section with that name.
        if (path.StartsWithSegments("/media", out rest))
            return rest.Value is { Length: > 33 } picture && picture[33] == '/' ? RateLimitKind.Picture : null;
        return
            path.StartsWithSegments("/ops")
            || path.StartsWithSegments("/websub")
            || path.StartsWithSegments(AccountPaths.Root)
            || path.StartsWithSegments("/health/ready")
            || path.StartsWithSegments(MirrorChallenge.EndpointPath)
            ? RateLimitKind.Service
            : null;
    }

    /// <inheritdoc />
    public void Dispose() => buckets.Dispose();

    private static int GetRate(GatewayOptions options, RateLimitKind kind) =>
        kind switch
        {
            RateLimitKind.Search => options.SearchesPerSecond,
            RateLimitKind.Api => options.ApiRequestsPerSecond,
            RateLimitKind.Picture => options.PicturesPerSecond,
            RateLimitKind.Newsroom => options.NewsroomRequestsPerSecond,
            RateLimitKind.Service => options.ServiceRequestsPerSecond,
            _ => options.ColdPagesPerSecond,
        };
}
