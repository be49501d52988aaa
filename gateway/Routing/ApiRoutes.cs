using Broadsheet.Gateway.Hosts;
using Broadsheet.Gateway.Limits;
using Broadsheet.Gateway.Responses;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.Extensions.Options;
using Yarp.ReverseProxy.Configuration;
using Yarp.ReverseProxy.Forwarder;
using Yarp.ReverseProxy.Transforms;

namespace Broadsheet.Gateway.Routing;

/// <summary>The public routes of the services, and the responses while a service is down.</summary>
internal static class ApiRoutes
{
    /// <summary>Patterns of the public addresses.</summary>
    public static IEnumerable<string> PublicPaths =>
        ModuleManifest.BuiltIn.SelectMany(module => module.PublicPaths.Concat(module.ApiPaths));

    private const string RenditionPath = "/media/{id:regex(^[0-9a-f]{{32}}$)}/{name}";

    private const long LargeBodyBytes = 256 * 1024;
    private static readonly TimeSpan ActivityTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(2);

    // Reconnects now and then, so that new instances get traffic and old ones can stop.
    private static readonly TimeSpan ConnectionLifetime = TimeSpan.FromMinutes(1);

    /// <summary>Registers the reverse proxy with the public paths of all modules.</summary>
    public static void AddApiRoutes(this WebApplicationBuilder builder)
    {
        // A wrong URL ends the start before anything is created.
        foreach (var service in ServiceOptions.Names)
            builder.Configuration.GetServiceAddress(service);
        builder.Services.AddSingleton<IProxyConfigProvider>(services =>
            CreateConfig(services.GetRequiredService<ModuleCatalog>(), builder.Configuration)
        );
        var token = ServiceToken.FromConfiguration(builder.Configuration);
        builder
            .Services.AddReverseProxy()
            .AddTransforms(transforms =>
            {
                transforms
                    .AddRequestTransform(ExpectContinueForLargeBodyAsync)
                    .AddRequestTransform(transform => AddServiceTokenAsync(transform, token))
                    .AddRequestTransform(SendHeadAsGetAsync)
                    .AddResponseTransform(SuppressBodyOfHeadAsync);
                if (transforms.Route.ClusterId == ServiceOptions.NewsroomName)
                    transforms.AddResponseTransform(NewsroomRoutes.ProtectResponseAsync);
                if (
                    transforms.Route.ClusterId == ServiceOptions.AudienceName
                    || transforms.Route.RouteId == RenditionPath
                )
                    transforms.AddResponseTransform(PageEndpoint.RedirectMissingPageAsync);
                if (transforms.Route.ClusterId is ServiceOptions.AudienceName or ServiceOptions.NewsroomName)
                    transforms.AddResponseTransform(ExplainOutageAsync);
            })
            .ConfigureHttpClient(
                (_, client) =>
                {
                    client.ConnectTimeout = ConnectTimeout;
                    client.PooledConnectionLifetime = ConnectionLifetime;
                }
            );
        // YARP registers data protection for session affinity, which is not used. At each start it would write keys
        // into the user's home folder.
        var dataProtection = typeof(KeyManagementOptions).Assembly;
        foreach (
            var writer in builder
                .Services.Where(service =>
                    service.ServiceType == typeof(IHostedService)
                    && service.ImplementationType?.Assembly == dataProtection
                )
                .ToList()
        )
            builder.Services.Remove(writer);
        // YARP logs every request, and every failure with its stack trace. ServiceOutages logs outages once.
        builder.Logging.AddFilter("Yarp", LogLevel.Error);
    }

    /// <summary>Maps these routes, with their checks and error responses.</summary>
    public static void MapApiRoutes(this IEndpointRouteBuilder routes) =>
        routes.MapReverseProxy(proxy =>
            proxy
                .Use(NewsroomRoutes.ServeFormerSectionAsync)
                .Use(CheckRequestAsync)
                .Use(KeepAccountsOffMirrorsAsync)
                .Use(HandleFailureAsync)
        );

    private static InMemoryConfigProvider CreateConfig(ModuleCatalog modules, IConfiguration configuration)
    {
        var configured = modules
            .Modules.SelectMany(module => module.PublicPaths, (module, path) => (Path: path, module.Service))
            .Concat(
                modules
                    .ListWithApi()
                    .SelectMany(
                        module => module.ApiPaths,
                        (_, path) => (Path: path, Service: ServiceOptions.IngestionName)
                    )
            )
            .ToList();
        var routes = configured.Select(route => new RouteConfig
        {
            RouteId = route.Path,
            ClusterId = route.Service,
            Match = new RouteMatch
            {
                Path = route.Path,
                Methods = route.Path == RenditionPath ? [HttpMethods.Get, HttpMethods.Head] : null,
            },
        });
        var services = configured
            .Select(route => route.Service)
            .Distinct()
            .Select(service => new ClusterConfig
            {
                ClusterId = service,
                Destinations = new Dictionary<string, DestinationConfig>
                {
                    [service] = new() { Address = configuration.GetServiceAddress(service).ToString() },
                },
                HttpRequest = new ForwarderRequestConfig { ActivityTimeout = ActivityTimeout },
            });
        return new([.. routes], [.. services]);
    }

    private static Task CheckRequestAsync(HttpContext context, RequestDelegate next)
    {
        var request = context.Request;
        // The proxy forwards the decoded path. It must not contain anything that a service could decode a second time.
        if (!RequestRoute.IsUnambiguous(request.Path.Value ?? ""))
            return GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status404NotFound,
                "There is no endpoint at this URL; /api/openapi.json describes the API."
            );
        // Somebody else may run a mirror, so nobody must enter a key or password there, or read a draft.
        var isNewsroom = context.GetReverseProxyFeature().Cluster.Config.ClusterId == ServiceOptions.NewsroomName;
        if (
            (isNewsroom || request.Path.StartsWithSegments("/ops"))
            && context.RequestServices.GetRequiredService<SiteHosts>().Table.GetKind(request.Headers.Host.ToString())
                == HostKind.Mirror
        )
            return GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status404NotFound,
                $"{(isNewsroom ? "The newsroom is" : "The operators' pages are")} at the site's main URL only."
            );
        if (
            (NewsroomRequests.Contains(request.Path) || request.Path.StartsWithSegments("/ops"))
            && context.RequestServices.GetRequiredService<NewsroomHost>().RedirectStaffPage(context) is { } elsewhere
        )
            return elsewhere;
        if (request.Path.StartsWithSegments("/api/search") && !QueryText.IsUtf8(request.QueryString.Value))
            return GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status400BadRequest,
                "The query is not valid UTF-8. Percent-encode its UTF-8 bytes."
            );
        return next(context);
    }

    // Mirrors serve the same cached pages, whose links to the account must lead somewhere.
    private static Task KeepAccountsOffMirrorsAsync(HttpContext context, RequestDelegate next)
    {
        var (request, services) = (context.Request, context.RequestServices);
        if (
            !AccountPaths.MainHostOnly.Any(path => request.Path.StartsWithSegments(path))
            || services.GetRequiredService<SiteHosts>().Table.GetKind(request.Headers.Host.ToString())
                != HostKind.Mirror
        )
            return next(context);
        var site = services.GetRequiredService<IOptions<SiteOptions>>().Value;
        if (!HttpMethods.IsGet(request.Method) || !(site.HasAccounts() || site.HasDonations()))
            return GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status404NotFound,
                "A mirror has no accounts and takes no payments."
            );
        context.Response.Redirect(UriHelper.Encode(new(site.AddressOf(request.Path + request.QueryString))));
        return Task.CompletedTask;
    }

    private static async Task HandleFailureAsync(HttpContext context, RequestDelegate next)
    {
        await next(context);
        var service = context.GetReverseProxyFeature().Cluster.Config.ClusterId;
        var outages = context.RequestServices.GetRequiredService<ServiceOutages>();
        if (context.GetForwarderErrorFeature() is not { } error)
            outages.ReportSuccess(service);
        else if (context.RequestAborted.IsCancellationRequested || BodyLimitMiddleware.IsExceeded(context))
            return;
        else if (
            ServiceOutages.IsSenderFault(error.Error)
            || (error.Error == ForwarderError.RequestTimedOut && BodyLimitMiddleware.IsWaitingForSender(context))
        )
            await RefuseBodyAsync(context, error);
        else
        {
            outages.ReportFailure(service, error);
            await WriteUnavailableAsync(context);
        }
    }

    // The service responds, but lacks its database or another service. A person cannot read its problem details.
    private static async ValueTask ExplainOutageAsync(ResponseTransformContext transform)
    {
        var request = transform.HttpContext.Request;
        var isPerson =
            NewsroomRequests.IsNavigation(request)
            || (request.Path.StartsWithSegments(AccountPaths.Root) && request.Path != AccountPaths.StripeEvents);
        if (!isPerson || !GatewayResponses.IsOutageProblem(transform.ProxyResponse))
            return;
        transform.SuppressResponseBody = true;
        await WriteUnavailableAsync(transform.HttpContext);
    }

    private static Task WriteUnavailableAsync(HttpContext context)
    {
        if (context.Response.HasStarted)
            return Task.CompletedTask;
        context.Response.Clear();
        var site = context.RequestServices.GetRequiredService<IOptions<SiteOptions>>().Value;
        if (context.Request.Path.StartsWithSegments(AccountPaths.Root))
            return HttpMethods.IsPost(context.Request.Method)
                ? GatewayResponses.WriteFormUnavailablePageAsync(context, site)
                : GatewayResponses.WriteUnavailablePageAsync(context, site);
        return NewsroomRequests.IsNavigation(context.Request)
            ? GatewayResponses.WriteNewsroomUnavailablePageAsync(context, site)
            : GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status503ServiceUnavailable,
                "The service is not responding. Repeat the request in a few seconds."
            );
    }

    private static Task RefuseBodyAsync(HttpContext context, IForwarderErrorFeature error)
    {
        if (context.Response.HasStarted)
            return Task.CompletedTask;
        context.Response.Clear();
        return
            error
                is { Error: ForwarderError.RequestTimedOut }
                    or { Exception: BadHttpRequestException { StatusCode: StatusCodes.Status408RequestTimeout } }
            ? GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status408RequestTimeout,
                "The body arrived too slowly. Send it again over a faster connection or in smaller parts."
            )
            : GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status400BadRequest,
                "The body is malformed or incomplete. Send it again."
            );
    }

    // A service that rejects a large body closes the connection, and its response can be lost. So a large body waits
    // for 100 Continue (RFC 9110 section 10.1.1).
    private static ValueTask ExpectContinueForLargeBodyAsync(RequestTransformContext transform)
    {
        if (transform.HttpContext.Request.ContentLength > LargeBodyBytes)
            transform.ProxyRequest.Headers.ExpectContinue = true;
        return ValueTask.CompletedTask;
    }

    // HEAD works wherever GET does (RFC 9110 section 9.3.2), though the services map only GET. Storage answers it
    // itself.
    private static ValueTask SendHeadAsGetAsync(RequestTransformContext transform)
    {
        if (transform.ProxyRequest.Method == HttpMethod.Head && !transform.Path.StartsWithSegments("/media"))
            transform.ProxyRequest.Method = HttpMethod.Get;
        return ValueTask.CompletedTask;
    }

    // The service stops sending: a backup is not read for its head.
    private static ValueTask SuppressBodyOfHeadAsync(ResponseTransformContext transform)
    {
        if (HttpMethods.IsHead(transform.HttpContext.Request.Method))
            transform.SuppressResponseBody = true;
        return ValueTask.CompletedTask;
    }

    // Marks the request as coming from the site itself. A token that a client sent is removed.
    private static ValueTask AddServiceTokenAsync(RequestTransformContext transform, string? token)
    {
        transform.ProxyRequest.Headers.Remove(ServiceToken.HeaderName);
        if (token is not null)
            transform.ProxyRequest.Headers.TryAddWithoutValidation(ServiceToken.HeaderName, token);
        return ValueTask.CompletedTask;
    }
}
