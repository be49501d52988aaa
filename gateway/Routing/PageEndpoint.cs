using System.Globalization;
using System.Net;
using Broadsheet.Gateway.Cache;
using Broadsheet.Gateway.Hosts;
using Broadsheet.Gateway.Limits;
using Broadsheet.Gateway.Members;
using Broadsheet.Gateway.Reads;
using Broadsheet.Gateway.Responses;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Options;
using Yarp.ReverseProxy.Transforms;

namespace Broadsheet.Gateway.Routing;

/// <summary>
/// Serves pages: resolves the address, takes the page from the cache and negotiates encoding and conditions.
/// </summary>
internal sealed class PageEndpoint(
    PageCache cache,
    PageHeaders headers,
    RestrictedPages restricted,
    ClientLimits limits,
    ReadCounter reads,
    VisitCounter visits,
    NewsroomHost newsroom,
    SiteHosts hosts,
    IOptions<SiteOptions> site
)
{
    // The server copies what is written, so a slow reader of a large body would hold a copy of all of it.
    private const int MaxWriteBytes = 64 * 1024;

    private const string PermanentLinks = "/articles/";

    /// <summary>Handles every address outside the public API.</summary>
    public async Task HandleRequestAsync(HttpContext context)
    {
        var request = context.Request;
        var route = RequestRoute.Resolve(request.Path.Value ?? "", request.QueryString.Value);
        if (route.Kind == RequestRouteKind.MissingApi)
        {
            await GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status404NotFound,
                "There is no endpoint at this URL; /api/openapi.json describes the API."
            );
            return;
        }
        if (!HttpMethods.IsGet(request.Method) && !HttpMethods.IsHead(request.Method))
        {
            context.Response.Headers.Allow = "GET, HEAD";
            await GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status405MethodNotAllowed,
                "Pages support only GET and HEAD. Send articles to /api/articles."
            );
            return;
        }
        if (newsroom.RedirectReaderPage(context) is { } elsewhere)
        {
            await elsewhere;
            return;
        }
        if (request.QueryString.HasValue && site.Value.HasAccounts())
            RestrictedPages.KeepGift(context);
        // Counted before a redirect, which drops the query.
        visits.CountCampaign(request);
        if (route.Kind == RequestRouteKind.UnreadableSearch)
        {
            await GatewayResponses.WriteUnreadableSearchPageAsync(context, site.Value);
            return;
        }
        // The cache key drops the query, and /?p=11 is not the home page.
        var isNamedByQuery =
            route.Kind is RequestRouteKind.Page or RequestRouteKind.Moved
            && FormerUrl.NamesPage(request.QueryString.Value);
        if (isNamedByQuery && await FollowFormerUrlAsync(context))
            return;
        if (route.Kind == RequestRouteKind.Moved)
        {
            if (await FollowTrailingSlashAsync(context, route.Target, isNamedByQuery))
                return;
            context.Response.StatusCode = StatusCodes.Status301MovedPermanently;
            context.Response.Headers.Location = route.Target;
            context.Response.Headers.CacheControl = "public, max-age=0, must-revalidate";
            return;
        }

        var start = PageMetrics.StartTiming(isFastPath: false);
        var isMissing = route.Kind == RequestRouteKind.Missing;
        var target = isMissing ? RequestRoute.MissingPage.Target : AddMirror(route.Target, request);
        if (!cache.TryServe(target, out var result))
        {
            if (!limits.Allows(context, RequestRoute.IsSearch(target) ? RateLimitKind.Search : RateLimitKind.ColdPage))
            {
                await GatewayResponses.WriteTooManyRequestsPageAsync(context, site.Value);
                return;
            }
            result = await cache.GetPageAsync(target, context.RequestAborted);
        }
        // While Rendering is down, the main host's copy of an article will do: only its link preview differs.
        if (result.Page is null or { Status: >= 500 } && target != route.Target && RequestRoute.IsArticle(route.Target))
        {
            target = route.Target;
            if (!cache.TryServe(target, out result))
                result = await cache.GetPageAsync(target, context.RequestAborted);
        }
        if (result.Page is { IsTeaser: true })
        {
            if (await restricted.ChooseAsync(context, target, result) is not { } chosen)
            {
                await GatewayResponses.WriteTooManyRequestsPageAsync(context, site.Value);
                return;
            }
            result = chosen;
        }
        if (!isNamedByQuery && HasNoPage(result) && await FollowFormerUrlAsync(context, withPath: isMissing))
            return;
        if (isMissing && result.Page is not { Status: StatusCodes.Status404NotFound })
            await GatewayResponses.WriteNotFoundPageAsync(context, site.Value);
        else if (result.Page is null or { Status: >= 500 } && FindCachedArticle(route.Target) is { } path)
        {
            context.Response.Headers.CacheControl = "no-store";
            context.Response.Redirect(path);
        }
        else if (result.Page is null or { IsOutageProblem: true })
            await GatewayResponses.WriteUnavailablePageAsync(context, site.Value);
        else
            await SendPageAsync(context, result.Page, result);
        PageMetrics.CountResponse(result.State, context.Response.StatusCode, start);
    }

    /// <summary>Replaces a service's response that it has no such page by a stored redirect, if there is one.</summary>
    public static async ValueTask RedirectMissingPageAsync(ResponseTransformContext transform)
    {
        var context = transform.HttpContext;
        var isRead = HttpMethods.IsGet(context.Request.Method) || HttpMethods.IsHead(context.Request.Method);
        if (
            !isRead
            || transform.ProxyResponse?.StatusCode is not (HttpStatusCode.NotFound or HttpStatusCode.MethodNotAllowed)
        )
            return;

        var pages = context.RequestServices.GetRequiredService<PageEndpoint>();
        transform.SuppressResponseBody |= await pages.TryRedirectAsync(context);
    }

    /// <summary>Sends the stored redirect of a URL that its service does not know; false if there is none.</summary>
    public Task<bool> TryRedirectAsync(HttpContext context) =>
        FollowFormerUrlAsync(context, withPath: true, isReplacement: true);

    // The redirect of a permanent link is never cached, but the page to which it leads may be.
    private string? FindCachedArticle(string target) =>
        target.StartsWith(PermanentLinks, StringComparison.Ordinal)
            ? cache.FindArticlePath(target[PermanentLinks.Length..])
            : null;

    private static bool HasNoPage(CacheResult result) => result.Page is { Status: 301 or 302 or 404 or 410 };

    private static bool LeadsOn(CacheResult result) => result.Page is { Status: 301 or 302 or 410 or 451 };

    // Old permalinks end with a slash. Asking Rendering now saves their readers a second redirect.
    private async Task<bool> FollowTrailingSlashAsync(HttpContext context, string target, bool isQueryLookedUp)
    {
        if (RequestRoute.IsSearch(target))
            return false;
        if (!cache.TryServe(target, out var result) && limits.Allows(context, RateLimitKind.ColdPage))
            result = await cache.GetPageAsync(target, context.RequestAborted);
        if (!isQueryLookedUp && HasNoPage(result) && await FollowFormerUrlAsync(context))
            return true;
        if (!LeadsOn(result))
            return false;
        await SendPageAsync(context, result.Page!, result);
        return true;
    }

    // Answers if Rendering knows the URL with its query. No such response is cached, so queries cannot fill the cache.
    // A path that is never forwarded, such as /articles/old-slug, is looked up here too.
    private async Task<bool> FollowFormerUrlAsync(
        HttpContext context,
        bool withPath = false,
        bool isReplacement = false
    )
    {
        var request = context.Request;
        if (
            !(withPath || request.QueryString.HasValue)
            || FormerUrl.ToKey(request.Path.ToUriComponent() + request.QueryString) is not { } key
            || !(withPath || key.Contains('?', StringComparison.Ordinal))
        )
            return false;
        if (!limits.Allows(context, RateLimitKind.ColdPage))
        {
            if (isReplacement)
                return false;
            await GatewayResponses.WriteTooManyRequestsPageAsync(context, site.Value);
            return true;
        }
        var result = await cache.GetPageAsync(
            $"{FormerUrl.LookupPath}?url={Uri.EscapeDataString(key)}{(withPath ? "&withPath" : "")}",
            context.RequestAborted
        );
        if (!LeadsOn(result) && !(result.Page?.Status == StatusCodes.Status404NotFound && request.Path == "/"))
            return false;
        if (isReplacement)
            context.Response.Clear();
        await SendPageAsync(context, result.Page!, result);
        return true;
    }

    /// <summary>Sends a page or a picture in the form that the request asks for.</summary>
    public async Task SendPageAsync(HttpContext context, RenderedPage page, CacheResult result)
    {
        var (request, response) = (context.Request, context.Response);
        var coding = ContentCoding.Identity;
        if (page.IsCompressible)
        {
            if (ContentNegotiation.ChooseCoding(request.Headers.AcceptEncoding.ToString()) is { } chosen)
                coding = chosen;
            else
            {
                response.Headers.Vary = "Accept-Encoding";
                await GatewayResponses.WriteProblemAsync(
                    context,
                    StatusCodes.Status406NotAcceptable,
                    "Accept-Encoding excludes every available encoding. Accept br, gzip or identity."
                );
                return;
            }
        }

        context.Features.Set(new PageSecurityPolicy(page.SecurityPolicy));
        var isNotModified =
            page.ETag is not null
            && ContentNegotiation.IsNotModified(
                request.Headers.IfNoneMatch.ToString(),
                request.Headers.IfModifiedSince.ToString(),
                page.ETag,
                page.LastModified
            );
        var body = isNotModified ? default : page.GetBody(ref coding);
        response.StatusCode = isNotModified ? StatusCodes.Status304NotModified : page.Status;
        foreach (var (name, value) in headers.CreateHeaders(page, result.State, isNotModified ? null : coding))
            response.Headers[name] = value;
        if (result.State is CacheState.Hit or CacheState.Stale)
            response.Headers.Age = ((long)result.Age.TotalSeconds).ToString(CultureInfo.InvariantCulture);
        if (page.Status == StatusCodes.Status503ServiceUnavailable && !response.Headers.ContainsKey("Retry-After"))
            response.Headers.RetryAfter = GatewayResponses.RetryAfterSeconds;
        if (page.IsWebPage && Readers.IsOpeningPage(request))
        {
            reads.Count(page);
            visits.Count(request.Headers.Host.ToString(), request.Headers.Referer.ToString());
        }
        if (isNotModified)
            return;
        if (
            page is { Kind: ContentKind.Picture, ETag: { } etag }
            && request.Headers.Range.Count + request.Headers.IfMatch.Count > 0
        )
        {
            await TypedResults
                .Bytes(body, response.ContentType, enableRangeProcessing: true, entityTag: new(etag))
                .ExecuteAsync(context);
            return;
        }
        response.ContentLength = body.Length;
        if (HttpMethods.IsGet(request.Method))
            for (var sent = 0; sent < body.Length; sent += MaxWriteBytes)
                await response.BodyWriter.WriteAsync(body.Slice(sent, Math.Min(MaxWriteBytes, body.Length - sent)));
    }

    // Readers cannot send this parameter, so only configured mirrors get an entry in the cache.
    private string AddMirror(string target, HttpRequest request)
    {
        var differs = BroadcastPaths.Matches(target) || RequestRoute.IsArticle(target);
        if (!differs || hosts.Table.GetKind(request.Host.Value) != HostKind.Mirror)
            return target;
        var name = HostTable.ParseHostName(request.Host.Value).ToString().ToLowerInvariant();
        return QueryHelpers.AddQueryString(target, BroadcastPaths.MirrorParameter, name);
    }
}
