using Broadsheet.Gateway.Cache;
using Broadsheet.Gateway.Hosts;
using Broadsheet.Gateway.Limits;
using Broadsheet.Gateway.Responses;
using Broadsheet.Site.Pictures;

namespace Broadsheet.Gateway.Routing;

/// <summary>
/// Serves renditions from the picture cache. They are most of all requests, so this comes before routing. Only misses
/// count towards the client's rate limit. Other URLs below <c>/media</c> go on to Storage or to the pages.
/// </summary>
internal sealed class PictureMiddleware(
    RequestDelegate next,
    PictureCache cache,
    PageEndpoint pages,
    ClientLimits limits,
    OwnRequests own
)
{
    /// <summary>Answers GET and HEAD for a rendition, whatever the query.</summary>
    public Task InvokeAsync(HttpContext context)
    {
        var (method, path) = (context.Request.Method, context.Request.Path.Value ?? "");
        if (!(HttpMethods.IsGet(method) || HttpMethods.IsHead(method)))
            return next(context);
        return cache.TryServe(path, out var cached) ? SendAsync(context, cached)
            : !IsRendition(path) ? next(context)
            : own.Contains(context) ? FetchAsync(context)
            : limits.EnforceLimitsAsync(context, FetchAsync);
    }

    private static bool IsRendition(string path) =>
        path.StartsWith("/media/", StringComparison.Ordinal)
        && path.Split('/') is [_, _, var id, var name]
        && Rendition.IsMediumId(id)
        && Rendition.FindByName(name) is not null;

    private async Task FetchAsync(HttpContext context)
    {
        var result = await cache.GetPageAsync(
            context.Request.Path.Value!,
            context.RequestAborted,
            context.Connection.RemoteIpAddress
        );
        await SendAsync(context, result);
    }

    private async Task SendAsync(HttpContext context, CacheResult result)
    {
        if (result.Page is not { } picture)
            await GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status503ServiceUnavailable,
                "The service is not responding. Repeat the request in a few seconds."
            );
        // A picture that was imported from another Broadsheet has a new id.
        else if (picture.Status != StatusCodes.Status404NotFound || !await pages.TryRedirectAsync(context))
            await pages.SendPageAsync(context, picture, result);
        PageMetrics.CountResponse(result.State, context.Response.StatusCode, 0, kind: ContentKind.Picture);
    }
}
