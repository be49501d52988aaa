using Broadsheet.Contracts;
using Broadsheet.Gateway.Responses;
using Broadsheet.Hosting;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Microsoft.Extensions.Options;
using Yarp.ReverseProxy.Transforms;

namespace Broadsheet.Gateway.Routing;

/// <summary>The gateway's rules for the URLs and responses of Newsroom.</summary>
internal static class NewsroomRoutes
{
    /// <summary>
    /// Serves the articles of a section that had <c>/newsroom</c> before Newsroom did, and redirects its feeds.
    /// </summary>
    public static Task ServeFormerSectionAsync(HttpContext context, RequestDelegate next)
    {
        var request = context.Request;
        if (context.GetReverseProxyFeature().Cluster.Config.ClusterId != ServiceOptions.NewsroomName)
            return next(context);
        if (ReservedPaths.IsArticleBelowNewsroom(request.Path.Value!))
            return context.RequestServices.GetRequiredService<PageEndpoint>().HandleRequestAsync(context);
        if (
            !request.Path.StartsWithSegments(NewsroomRequests.Prefix, out var rest) || !IsFeed(rest.Value!.TrimEnd('/'))
        )
            return next(context);
        var section = new PathString("/" + ReservedPaths.GetSectionSegment(ReservedPaths.Newsroom));
        context.Response.Redirect(section + rest + request.QueryString, permanent: true);
        return Task.CompletedTask;
    }

    /// <summary>Sets the content security policy of a response, and keeps all but assets out of every cache.</summary>
    public static ValueTask ProtectResponseAsync(ResponseTransformContext transform)
    {
        var context = transform.HttpContext;
        var (path, headers) = (context.Request.Path, context.Response.Headers);
        var policy = SecurityHeaders.BuildPolicy(
            headers[PageHeaderNames.InlineStyles].ToString(),
            headers[PageHeaderNames.InlineFrames].ToString(),
            headers[PageHeaderNames.InlineScripts].ToString()
        );
        // Logos have no public URL before they are saved.
        if (path.StartsWithSegments(NewsroomRequests.Prefix + "/settings"))
            policy = policy.Replace("img-src 'self'", "img-src 'self' data:", StringComparison.Ordinal);
        policy = IsMail(path) ? BuildMailPolicy(context) : SecurityHeaders.AllowOwnFrames(policy, IsPreview(path));
        context.Features.Set(new PageSecurityPolicy(policy));
        if (path.StartsWithSegments(NewsroomRequests.Prefix + "/assets") || path.StartsWithSegments(ManualUrl.Pictures))
            return ValueTask.CompletedTask;
        // A preview is written by Rendering, whose headers are meant for a published page.
        headers.CacheControl = "no-store";
        headers.Remove(PageHeaderNames.CacheTag);
        headers.Remove(PageHeaderNames.ArticleVersion);
        return ValueTask.CompletedTask;
    }

    private static bool IsMail(PathString path) =>
        path.StartsWithSegments(NewsroomRequests.Prefix + "/newsletters/preview");

    // A mail has only inline styles. In exchange it can run no script and send no form.
    private static string BuildMailPolicy(HttpContext context)
    {
        var site = new Uri(context.RequestServices.GetRequiredService<IOptions<SiteOptions>>().Value.Address);
        return $"default-src 'none'; style-src 'self' 'unsafe-inline'; img-src 'self' {site.IdnHost}:{site.Port}; "
            + "form-action 'none'; base-uri 'none'; frame-ancestors 'none'";
    }

    private static bool IsPreview(PathString path) =>
        path.Value!.ToLowerInvariant().Split('/', StringSplitOptions.RemoveEmptyEntries)
            is [ReservedPaths.Newsroom, "preview", _]
                or [ReservedPaths.Newsroom, "drafts" or "fronts", _, "preview"]
                or [ReservedPaths.Newsroom, "settings", "preview"];

    // The last three are the names under which other systems have feeds. Rendering redirects them.
    private static bool IsFeed(string path) =>
        path[(path.LastIndexOf('/') + 1)..] is var name
        && (RequestRoute.IsFeedName(name) || name is "feed" or "rss" or "rss.xml");
}
