using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.Syndication.Tv;
using Broadsheet.Site;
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
        routes.MapMethods(PodcastFeed.Path, PageRoutes.Reading, (PodcastFeed feed, CancellationToken cancellation) =>
            feed.GetAsync(cancellation)
        );
        routes.MapMethods("/tv/roku.json", PageRoutes.Reading, (TvPages tv, CancellationToken cancellation) =>
            tv.GetRokuChannelAsync(cancellation)
        );
        routes.MapMethods(
            "/tv/roku-search.json",
            PageRoutes.Reading,
            (HttpRequest request, TvPages tv, CancellationToken cancellation) =>
                tv.GetRokuSearchAsync(request.Query["page"], cancellation)
        );
        routes.MapMethods(
            "/tv/mrss.xml",
            PageRoutes.Reading,
            (HttpRequest request, TvPages tv, CancellationToken cancellation) =>
                tv.GetMrssAsync(request.Query["page"], cancellation)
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

    /// <summary>A file that may be cached for an hour.</summary>
    public static PageResponse File(Asset asset) => File(asset.MediaType, asset.Content);

    private static PageResponse File(string mediaType, byte[] content) =>
        new(StatusCodes.Status200OK, mediaType, content) { CacheControl = Hour };
}
