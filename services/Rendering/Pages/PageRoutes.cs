using System.Diagnostics;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Comments;
using Broadsheet.Rendering.Fronts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Redirects;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Rendering.Themes;
using Broadsheet.Site;
using Broadsheet.Site.Addresses;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Terms;
using Broadsheet.Themes;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>The routes of the website's pages.</summary>
internal static partial class PageRoutes
{
    /// <summary>HTTP methods that pages answer.</summary>
    public static readonly string[] Reading = [HttpMethods.Get, HttpMethods.Head];

    /// <summary>The route of all paths that no other one takes.</summary>
    public const string AnyPath = "/{**path}";

    private const string Id = "/articles/{id:regex(^[a-z0-9]{{16}}$)}";
    private const string Search = "/search";

    public static void MapPages(this IEndpointRouteBuilder routes)
    {
        var options = routes.ServiceProvider.GetRequiredService<IOptions<SiteOptions>>();
        // A mistake in one of the publication's files ends the start.
        PublicationProfile.For(options.Value);
        var pages = routes.MapGroup("").ExcludeFromDescription().AddEndpointFilter(ShowErrorPageAsync);
        var address = AddressRules.ToAscii(options.Value.Address);
        pages.AddEndpointFilter(
            (invocation, next) =>
            {
                invocation.HttpContext.Response.Headers[PageHeaderNames.Address] = address;
                return next(invocation);
            }
        );
        // Only a process of its own can have been down while articles were killed.
        var broker = routes.ServiceProvider.GetRequiredService<IConfiguration>().GetConnectionString("RabbitMQ");
        if (!string.IsNullOrEmpty(broker))
            pages.AddEndpointFilter(RequireCurrentModelAsync);
        pages.MapMethods("/", Reading, (HomePages homes, CancellationToken cancellation) =>
            homes.GetAsync(PublicationProfile.For(options.Value).First, cancellation)
        );
        pages.MapMethods(Search, Reading, (HttpRequest request, SearchPages search, CancellationToken cancellation) =>
            search.GetResultsAsync(PublicationProfile.For(options.Value).First, request.Query, cancellation)
        );
        pages.MapMethods(Id, Reading, (string id, ArticlePages articles, CancellationToken cancellation) =>
            articles.FollowPermanentLinkAsync(id, cancellation)
        );
        pages.MapMethods(
            AnyPath,
            Reading,
            (
                HttpRequest request,
                SitePages site,
                FeedPages feeds,
                ArticleFiles articles,
                SearchPages search,
                CancellationToken cancellation
            ) =>
                FeedFormat.Parse(request.Path.Value ?? "") is var (format, list)
                    ? feeds.GetFeedAsync(
                        list,
                        format,
                        request.Query["page"],
                        cancellation,
                        withImports: !request.Headers.ContainsKey(PageHeaderNames.WithoutImports)
                    )
                : ArticleFormat.Parse(request.Path.Value ?? "") is var (articleFormat, page)
                    ? articles.GetAsync(page, articleFormat, cancellation, ReadVariant(request))
                : FindSearchEdition(options.Value, request.Path.Value) is { } edition
                    ? search.GetResultsAsync(edition, request.Query, cancellation)
                : FindFile(PublicationProfile.For(options.Value), request.Path.Value ?? "") is { } file
                    ? Task.FromResult(file)
                : site.GetByAddressAsync(request.Path, request.Query, cancellation, ReadVariant(request))
        );
        pages.MapComments(routes);
        pages.MapSyndication();
        pages.MapThemes();
        routes.MapPost(ThemeReport.CheckPath, ThemeRoutes.CheckAsync).ExcludeFromDescription();
        routes.MapPost(ThemeTrial.Path, ThemeRoutes.TrySettings).ExcludeFromDescription();
        pages.MapRedirects();
        VacantUrls.Map(routes);
        // For the site's own services: the gateway forwards only GET and HEAD to Rendering.
        routes.MapPost("/render", PreviewAsync).ExcludeFromDescription();
        routes.MapFronts();
        routes.MapPost("/render/settings", SettingsPreviewer.RenderAsync).ExcludeFromDescription();
        routes
            .MapGet(StaticPage.FilesPath, (StaticPageCatalog catalog) => catalog.ListFiles())
            .ExcludeFromDescription();
        routes
            .MapPost(
                TermUsageQuery.Path,
                (TermUsageQuery query, [FromServices] TermUsageReader usage, CancellationToken cancellation) =>
                    usage.ReadAsync(query, cancellation)
            )
            .ExcludeFromDescription();

        foreach (var asset in EmbeddedAssets.All.Concat(IconSet.Default.All))
            pages.MapMethods(asset.Path, Reading, () => ServeForEver(asset));
        // Revalidated each time, so that a new worker takes over at once.
        pages.MapMethods(PageScript.Worker.Path, Reading, () =>
            new PageResponse(StatusCodes.Status200OK, PageScript.Worker.MediaType, PageScript.Worker.Content)
            {
                CacheControl = "public, max-age=0, must-revalidate",
            }
        );
        pages.MapMethods(
            "/offline.{language}.html",
            Reading,
            (string language, SitePages site, CancellationToken cancellation) =>
                site.GetOfflineAsync(language, cancellation)
        );
        pages.MapMethods(MirrorList.Path, Reading, ServeMirrors);
        // Clients of the API get problem details instead of a page.
        routes
            .MapMethods("/api/{**path}", Reading, () =>
                Results.Problem(
                    statusCode: StatusCodes.Status404NotFound,
                    detail: "The API has no such endpoint; /api/openapi.json lists them all."
                )
            )
            .ExcludeFromDescription();
    }

    /// <summary>Whether <see cref="AnyPath"/> passes a decoded path on to <see cref="SitePages"/>.</summary>
    public static bool IsSitePage(SiteOptions site, string path) =>
        FeedFormat.Parse(path) is null
        && ArticleFormat.Parse(path) is null
        && FindSearchEdition(site, path) is null
        && FindFile(PublicationProfile.For(site), path) is null;

    /// <summary>The edition whose search page is at a path. Editions change, so they have no routes.</summary>
    public static Edition? FindSearchEdition(SiteOptions site, ReadOnlySpan<char> path)
    {
        path = path.EndsWith('/') ? path[..^1] : path;
        if (!path.EndsWith(Search, StringComparison.OrdinalIgnoreCase))
            return null;
        foreach (var edition in PublicationProfile.For(site).Editions)
            if (path[..^Search.Length].Equals(edition.PathPrefix, StringComparison.OrdinalIgnoreCase))
                return edition;
        return null;
    }

    /// <summary>The gateway makes its own requests, and passes on no header of a reader's.</summary>
    public static PageVariant ReadVariant(HttpRequest request) =>
        Enum.TryParse(request.Headers[PageHeaderNames.Variant], out PageVariant variant) ? variant : PageVariant.Teaser;

    private static PageResponse ServeMirrors(MirrorAddresses mirrors, MessagePages messages)
    {
        if (mirrors.CreateList() is not { } list)
            return messages.Unavailable();
        var json = JsonSerializer.SerializeToUtf8Bytes(list, JsonDefaults.Options);
        return new(StatusCodes.Status200OK, "application/json", json) { Tags = [PageTags.Mirrors] };
    }

    private static PageResponse ServeForEver(Asset asset) =>
        new(StatusCodes.Status200OK, asset.MediaType, asset.Content) { CacheControl = PageResponse.Immutable };

    private static PageResponse? FindFile(PublicationProfile publication, string path)
    {
        if (publication.RootFiles.FirstOrDefault(file => file.Path == path) is { } root)
            return SyndicationRoutes.File(root);
        if (!path.StartsWith("/assets/", StringComparison.Ordinal))
            return null;
        var assets = EmbeddedAssets.All.Concat(publication.Files).ToList();
        if (Stylesheet.FindFile(path) is { } stylesheet)
            assets.Add(stylesheet);
        if (assets.Find(asset => asset.Path == path) is { } exact)
            return ServeForEver(exact);
        // Cached and open pages outlive an upgrade. Nobody stores this response: the hash is not its own.
        return assets.Find(asset => asset.IsVersionOf(path)) is { } current
            ? new(StatusCodes.Status200OK, current.MediaType, current.Content)
            : null;
    }

    private static async Task<IResult> PreviewAsync(
        Article article,
        bool? isPage,
        ArticlePages pages,
        PictureRules pictures,
        IOptions<SiteOptions> site,
        CancellationToken cancellation
    ) =>
        article is { Path: not null, Section.Count: > 0 }
            ? await (
                isPage is true
                    ? pages.PreviewAsPageAsync(pictures.Apply(article), cancellation)
                    : pages.PreviewAsync(RecordingUrls.Apply(site.Value, pictures.Apply(article)), cancellation)
            )
            : Results.Problem("Send the article of a response of POST /api/preview.", statusCode: 400);

    private static ValueTask<object?> RequireCurrentModelAsync(
        EndpointFilterInvocationContext invocation,
        EndpointFilterDelegate next
    )
    {
        var services = invocation.HttpContext.RequestServices;
        return services.GetRequiredService<ReadModelSync>().IsCatchingUp
            ? new(services.GetRequiredService<MessagePages>().Unavailable())
            : next(invocation);
    }

    private static async ValueTask<object?> ShowErrorPageAsync(
        EndpointFilterInvocationContext invocation,
        EndpointFilterDelegate next
    )
    {
        var context = invocation.HttpContext;
        var start = Stopwatch.GetTimestamp();
        try
        {
            var page = await next(invocation);
            RecordDuration((page as PageResponse)?.Status ?? StatusCodes.Status200OK);
            return page;
        }
        catch (Exception exception) when (!context.RequestAborted.IsCancellationRequested)
        {
            Log.Failed(
                context.RequestServices.GetRequiredService<ILogger<SitePages>>(),
                exception,
                context.Request.Path
            );
            RecordDuration(StatusCodes.Status500InternalServerError);
            return context.RequestServices.GetRequiredService<MessagePages>().ServerError();
        }

        void RecordDuration(int status) =>
            SiteMetrics.RenderingDuration.Record(
                Stopwatch.GetElapsedTime(start).TotalSeconds,
                new KeyValuePair<string, object?>("http.response.status_code", status)
            );
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error, Message = "Could not render the page {Path}")]
        public static partial void Failed(ILogger logger, Exception exception, string path);
    }
}
