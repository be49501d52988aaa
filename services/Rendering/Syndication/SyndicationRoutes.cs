using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.Syndication.Tv;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Syndication;

/// <summary>The routes of sitemaps, TV feeds and site files. Feeds of lists are in <see cref="PageRoutes"/>.</summary>
internal static class SyndicationRoutes
{
    private const string Hour = "public, max-age=3600";

    public static void MapSyndication(this IEndpointRouteBuilder routes)
    {
        routes.MapMethods("/sitemap.xml", PageRoutes.Reading, (SitemapPages sitemaps, CancellationToken cancellation) =>
            sitemaps.GetIndexAsync(cancellation)
        );
        // Search engines may still have the second form from an earlier release.
        foreach (var path in (string[])["/sitemap-{name}.xml", "/sitemaps/{name}.xml"])
            routes.MapMethods(
                path,
                PageRoutes.Reading,
                (
                    string name,
                    HttpRequest request,
                    IOptions<SiteOptions> site,
                    SitemapPages sitemaps,
                    CancellationToken cancellation
                ) =>
                    PublicationProfile.For(site.Value).RootFiles.FirstOrDefault(file => file.Path == request.Path.Value)
                        is { } own
                        ? Task.FromResult(File(own))
                        : sitemaps.GetFileAsync(name, cancellation)
            );
        MapBroadcast<PodcastFeed>(routes, BroadcastPaths.Podcast, (feed, scope, context) =>
            feed.GetAsync(scope, context.RequestAborted)
        );
        MapBroadcast<TvPages>(routes, BroadcastPaths.Roku, (tv, scope, context) =>
            tv.GetRokuChannelAsync(scope, context.RequestAborted)
        );
        MapBroadcast<TvPages>(routes, BroadcastPaths.RokuSearch, (tv, scope, context) =>
            tv.GetRokuSearchAsync(scope, context.Request.Query["page"], context.RequestAborted)
        );
        MapBroadcast<TvPages>(routes, BroadcastPaths.Mrss, (tv, scope, context) =>
            tv.GetMrssAsync(scope, context.Request.Query["page"], context.RequestAborted)
        );

        routes.MapMethods("/robots.txt", PageRoutes.Reading, (IOptions<SiteOptions> site) =>
            File("text/plain; charset=utf-8", SiteFiles.Robots(site.Value))
        );
        routes.MapMethods("/manifest.webmanifest", PageRoutes.Reading, (IOptions<SiteOptions> site) =>
            File("application/manifest+json; charset=utf-8", SiteFiles.Manifest(site.Value))
        );
        routes.MapMethods("/opensearch.xml", PageRoutes.Reading, (IOptions<SiteOptions> site) =>
            File("application/opensearchdescription+xml; charset=utf-8", SiteFiles.OpenSearch(site.Value))
        );
        routes.MapMethods(
            "/.well-known/security.txt",
            PageRoutes.Reading,
            async (
                IOptions<SiteOptions> site,
                IOptions<SyndicationOptions> syndication,
                TimeProvider time,
                MessagePages messages,
                CancellationToken cancellation
            ) =>
                PublicationProfile
                    .For(site.Value)
                    .RootFiles.LastOrDefault(file => file.Path is "/security.txt" or "/.well-known/security.txt")
                    is { } own
                    ? File(own)
                : SiteFiles.Security(site.Value, syndication.Value, time.Now()) is { } file
                    ? File("text/plain; charset=utf-8", file)
                : await messages.NotFoundAsync(cancellation)
        );
        routes.MapMethods("/favicon.ico", PageRoutes.Reading, (IOptions<SiteOptions> site) =>
            File(PublicationProfile.For(site.Value).Icons.Favicon)
        );
        // Messengers, feed readers and iOS ask for these without reading a page.
        foreach (var name in new[] { "/apple-touch-icon.png", "/apple-touch-icon-precomposed.png" })
            routes.MapMethods(name, PageRoutes.Reading, (IOptions<SiteOptions> site) =>
                File(PublicationProfile.For(site.Value).Icons.Touch)
            );
    }

    // Maps a feed of all editions, and the same below each edition's language.
    private static void MapBroadcast<T>(
        IEndpointRouteBuilder routes,
        string path,
        Func<T, BroadcastScope, HttpContext, Task<PageResponse>> write
    )
        where T : notnull
    {
        foreach (var pattern in new[] { path, "/{edition}" + path })
            routes.MapMethods(pattern, PageRoutes.Reading, (HttpContext context, IOptions<SiteOptions> site) =>
            {
                var services = context.RequestServices;
                var language = context.GetRouteValue("edition") as string;
                var scope = BroadcastScope.Find(
                    site.Value,
                    language,
                    context.Request.Query[BroadcastPaths.MirrorParameter]
                );
                return scope is null
                    ? services.GetRequiredService<MessagePages>().NotFoundAsync(context.RequestAborted)
                    : write(services.GetRequiredService<T>(), scope, context);
            });
    }

    /// <summary>A file that may be cached for an hour.</summary>
    public static PageResponse File(Asset asset) => File(asset.MediaType, asset.Content);

    private static PageResponse File(string mediaType, byte[] content) =>
        new(StatusCodes.Status200OK, mediaType, content) { CacheControl = Hour };
}
