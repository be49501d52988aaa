using System.Net;
using Broadsheet.Contracts;
using Broadsheet.Gateway.Cache;
using Broadsheet.Gateway.Cdn;
using Broadsheet.Gateway.CrossOrigin;
using Broadsheet.Gateway.Fast;
using Broadsheet.Gateway.Hosts;
using Broadsheet.Gateway.Limits;
using Broadsheet.Gateway.Live;
using Broadsheet.Gateway.Members;
using Broadsheet.Gateway.Reads;
using Broadsheet.Gateway.Responses;
using Broadsheet.Gateway.Routing;
using Broadsheet.Gateway.Tls;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Outside;
using Broadsheet.Hosting.Senders;
using Broadsheet.Site;
using Broadsheet.Site.Addresses;
using Broadsheet.Site.Sponsors;
using MassTransit;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Options;

namespace Broadsheet.Gateway;

/// <summary>The edge between readers and services: page cache, routes, headers, limits.</summary>
public static class GatewayService
{
    /// <summary>The first line of <c>--help</c>.</summary>
    public const string About = "Broadsheet gateway: reverse proxy and page cache in front of the services.";

    /// <summary>Name of the gateway in receipts.</summary>
    internal const string ServiceName = "gateway";

    /// <summary>Registers the gateway's options, HTTP clients and services.</summary>
    public static void Add(WebApplicationBuilder builder)
    {
        builder.AddValidatedOptions<GatewayOptions>("Gateway");
        builder.AddProcessReport(ServiceName, services =>
            services.GetRequiredService<IOptions<GatewayOptions>>().Value.LifeWhileCutOff
        );
        AddServer(builder);
        AddPages(builder);
        AddMembers(builder);
        AddCdn(builder);
        AddLiveUpdates(builder.Services);
        builder.Services.AddSingleton<SiteHosts>();
        builder.Services.AddSingleton<ISiteRecordListener>(services => services.GetRequiredService<SiteHosts>());
        builder.Services.AddSingleton<OwnRequests>().AddSingleton<NewsroomHost>();
        builder.AddApiRoutes();
    }

    // Connections, their limits and HTTPS.
    private static void AddServer(WebApplicationBuilder builder)
    {
        builder
            .Services.AddOptions<ForwardedHeadersOptions>()
            .Configure<IOptions<GatewayOptions>>(
                (forwarded, gateway) => ConfigureForwardedHeaders(forwarded, gateway.Value)
            );
        builder
            .Services.AddOptions<KestrelServerOptions>()
            .Configure<IOptions<GatewayOptions>>((kestrel, gateway) => ConfigureServerLimits(kestrel, gateway.Value));
        builder.Services.AddSingleton<ClientLimits>();
        builder.Services.AddSingleton<ClientConnections>();
        builder.AddFastPath();
        builder
            .Services.AddOptions<KestrelServerOptions>()
            .Configure<IServiceProvider>(
                (kestrel, services) =>
                    kestrel.ConfigureEndpointDefaults(endpoint =>
                    {
                        endpoint.Use(services.GetRequiredService<ClientConnections>().LimitConnections);
                        endpoint.UseFastPath(services);
                    })
            );
        if (!string.IsNullOrEmpty(builder.Configuration["Gateway:CertificateFile"]))
        {
            builder.Services.AddJob<ServerCertificate>();
            builder
                .Services.AddOptions<KestrelServerOptions>()
                .Configure<ServerCertificate>((kestrel, certificate) => certificate.ConfigureKestrel(kestrel));
        }
        builder.Services.AddSingleton<HttpsPolicy>();
    }

    // The caches, their clients, and the count of reads.
    private static void AddPages(WebApplicationBuilder builder)
    {
        AddCacheClient(builder, "rendering", ContentKind.Page);
        AddCacheClient(builder, "storage", ContentKind.Picture);
        builder.AddServiceClient("storage");
        builder.Services.AddJob<TakedownPoller>();
        builder.Services.AddSingleton(services => services.GetRequiredKeyedService<RenderingClient>(ContentKind.Page));
        builder.Services.AddSingleton<PictureCache>().AddSingleton<PageAdmission>();
        builder.Services.AddSingleton<PageCache>();
        builder.Services.AddSingleton<PageHeaders>();
        builder.Services.AddSingleton<PageEndpoint>();
        builder.Services.AddSingleton<ServiceOutages>();
        builder.Services.AddSingleton<WarmPages>();
        builder.Services.AddHostedService(services => services.GetRequiredService<WarmPages>());
        builder.Services.AddSingleton<ReadCounter>().AddSingleton<DailyReadCounter>().AddSingleton<VisitCounter>();
        builder.Services.AddSingleton<SponsorLinks>().AddJob<ReadReporter>();
        builder.Services.AddSingleton<FirstPageCheck>();
        builder.AddReadiness("pages", (services, cancellation) =>
            services.GetRequiredService<FirstPageCheck>().GetMissingAsync(cancellation)
        );
    }

    private static void AddCacheClient(WebApplicationBuilder builder, string service, ContentKind kind)
    {
        var name = "cache-" + service;
        builder
            .Services.AddHttpClient(name, client =>
            {
                client.ConfigureForService(builder.Configuration, service);
                client.MaxResponseContentBufferSize = RenderingClient.MaxPageBytes;
                client.Timeout = Timeout.InfiniteTimeSpan;
            })
            .ConfigurePrimaryHttpMessageHandler(() =>
                new SocketsHttpHandler
                {
                    AllowAutoRedirect = false,
                    UseCookies = false,
                    UseProxy = false,
                    ConnectTimeout = TimeSpan.FromSeconds(2),
                    MaxConnectionsPerServer = kind == ContentKind.Page ? 128 : int.MaxValue,
                    // Reconnects now and then, so that new instances get traffic and old ones can stop.
                    PooledConnectionLifetime = TimeSpan.FromMinutes(1),
                }
            )
            .SetHandlerLifetime(Timeout.InfiniteTimeSpan)
            .RemoveAllLoggers();
        builder.Services.AddKeyedSingleton(kind, (services, _) =>
            new RenderingClient(
                services.GetRequiredService<IHttpClientFactory>().CreateClient(name),
                services.GetRequiredService<TimeProvider>(),
                services.GetRequiredService<IOptions<GatewayOptions>>().Value,
                services.GetRequiredService<ILogger<RenderingClient>>(),
                kind,
                FindSiteAddress(services.GetRequiredService<IOptions<SiteOptions>>().Value),
                services.GetRequiredService<PageAdmission>()
            )
        );
    }

    // A gateway that was never given an address cannot judge that of a page.
    private static string? FindSiteAddress(SiteOptions site) =>
        AddressRules.IsLocal(site.Address) ? null : AddressRules.ToAscii(site.Address);

    private static void AddMembers(WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<AccessCache>().AddSingleton<RestrictedPages>();
        builder
            .Services.AddHttpClient(AccessCache.ClientName, client =>
            {
                client.ConfigureForService(builder.Configuration, ServiceOptions.AudienceName);
                client.Timeout = TimeSpan.FromSeconds(5);
            })
            .RemoveAllLoggers();
    }

    private static void AddCdn(WebApplicationBuilder builder)
    {
        builder.AddValidatedOptions<CdnOptions>("Cdn");
        builder
            .Services.AddHttpClient(CdnPurger.HttpClientName, client => client.Timeout = TimeSpan.FromSeconds(10))
            // A redirect would turn the purge into a GET, whose 200 confirms nothing.
            .ConfigurePrimaryHttpMessageHandler(() => new SocketsHttpHandler { AllowAutoRedirect = false })
            .RemoveAllLoggers();
        builder
            .Services.AddHttpClient(CdnPurger.QueueClientName, client =>
            {
                client.ConfigureForService(builder.Configuration, "ingestion");
                client.Timeout = TimeSpan.FromSeconds(4);
            })
            .RemoveAllLoggers();

        if (!string.IsNullOrEmpty(builder.Configuration["Cdn:PurgeAddress"]))
        {
            builder.AddProcessReport(CdnPurger.ServiceName, _ => TimeSpan.Zero);
            builder.AddOutsideService(
                new(
                    CdnPurger.ServiceName,
                    services => services.GetRequiredService<CdnPurger>().Warning,
                    "Check Cdn__PurgeAddress and its token. The gateways' logs have the CDN's response."
                )
                {
                    IsProblemPublic = true,
                }
            );
        }
        builder.Services.AddSingleton(new Sender("cdn", "cdn-purges")).AddJob<CdnPurger>();
    }

    private static void AddLiveUpdates(IServiceCollection services)
    {
        services.AddSingleton<LiveHub>();
        services.AddHostedService(provider => provider.GetRequiredService<LiveHub>());
        services.AddSingleton<LiveEndpoint>();
    }

    /// <summary>Registers the gateway's event consumers. Each process gets its own copy of an event.</summary>
    public static void Consumers(IBusRegistrationConfigurator bus)
    {
        bus.AddConsumerPerProcess<EvictPages>();
    }

    /// <summary>Adds the middleware in its order, and maps the public routes.</summary>
    public static void Map(WebApplication app)
    {
        var bus = app.Services.GetRequiredService<BusConnectionMonitor>();
        PageCache[] caches =
        [
            app.Services.GetRequiredService<PageCache>(),
            app.Services.GetRequiredService<PictureCache>(),
        ];
        foreach (var cache in caches)
        {
            bus.Lost += cache.OnBusLost;
            bus.Restored += cache.OnBusRestored;
        }
        var live = app.Services.GetRequiredService<LiveHub>();
        bus.Lost += live.ClearHistory;
        bus.Restored += live.RequestResync;
        var cdn = app.Services.GetRequiredService<CdnPurger>();
        var wasLost = false;
        bus.Lost += () => wasLost = true;
        bus.Restored += () =>
        {
            if (wasLost)
                cdn.QueueAllPages();
        };
        var hosts = app.Services.GetRequiredService<SiteHosts>();
        hosts.Changed += () => live.DisconnectFormerMirrors(hosts.Table);

        app.Services.GetRequiredService<HttpsPolicy>()
            .DetectHttpsEndpoint(app.Services.GetRequiredService<IServer>(), app.Lifetime);

        app.UseFastPath();
        app.Use(ForwardedForFilter.RemoveUnreadableAddressesAsync);
        app.UseForwardedHeaders();
        app.UseSecurityHeaders();
        app.Use(CrossOriginPolicy.AddHeadersAsync);
        var own = app.Services.GetRequiredService<OwnRequests>();
        app.UseWhen(
            context => !own.Contains(context),
            outside => outside.UseMiddleware<HostFilterMiddleware>().UseMiddleware<HttpsRedirectMiddleware>()
        );
        app.Use(CrossOriginPolicy.AnswerPreflightAsync);
        app.UseMiddleware<PictureMiddleware>();
        app.UseWhen(
            context => !own.Contains(context),
            outside => outside.Use(app.Services.GetRequiredService<ClientLimits>().EnforceLimitsAsync)
        );
        app.UseMiddleware<BodyLimitMiddleware>();
        app.Use(app.Services.GetRequiredService<RestrictedPages>().WatchAccountPagesAsync);
        // Routing comes after the filters above, not first as by default. In the all-in-one process the services'
        // internal port branches off earlier.
        app.UseRouting();
        app.MapApiRoutes();
        app.MapGet(MirrorChallenge.EndpointPath, HostFilterMiddleware.AnswerMirrorChallengeAsync)
            .ExcludeFromDescription();
        app.MapGet(CertificatePermission.EndpointPath, CertificatePermission.AnswerAsync).ExcludeFromDescription();
        app.Map("/live", app.Services.GetRequiredService<LiveEndpoint>().HandleRequestAsync);
        app.Map(Sponsor.ClickPath + "{id}", app.Services.GetRequiredService<SponsorLinks>().HandleRequestAsync);
        app.Map("/{**path}", app.Services.GetRequiredService<PageEndpoint>().HandleRequestAsync);
    }

    /// <summary>Whether forwarded headers from this peer are trusted.</summary>
    internal static bool IsTrustedProxy(this ForwardedHeadersOptions forwarded, IPAddress? peer)
    {
        if (peer is { IsIPv4MappedToIPv6: true })
            peer = peer.MapToIPv4();
        return peer is not null && forwarded.KnownIPNetworks.Any(network => network.Contains(peer));
    }

    private static void ConfigureForwardedHeaders(ForwardedHeadersOptions forwarded, GatewayOptions gateway)
    {
        forwarded.ForwardedHeaders =
            ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedProto | ForwardedHeaders.XForwardedHost;
        // Any number of trusted proxies; reading stops at the first address that is not trusted.
        forwarded.ForwardLimit = null;
        forwarded.KnownProxies.Clear();
        forwarded.KnownIPNetworks.Clear();
        foreach (
            var network in gateway
                .TrustedProxies.Where(network => network.Length > 0)
                .Prepend("::1/128")
                .Prepend("127.0.0.0/8")
        )
            forwarded.KnownIPNetworks.Add(System.Net.IPNetwork.Parse(network));
    }

    private static void ConfigureServerLimits(KestrelServerOptions kestrel, GatewayOptions gateway)
    {
        kestrel.RequestHeaderEncodingSelector = ContentLengthEncoding.SelectForHeader;
        kestrel.Limits.MaxConcurrentConnections = gateway.Connections;
        kestrel.Limits.MaxRequestLineSize = 8 * 1024;
        kestrel.Limits.MaxRequestHeadersTotalSize = 16 * 1024;
        kestrel.Limits.MaxRequestHeaderCount = 64;
        kestrel.Limits.RequestHeadersTimeout = TimeSpan.FromSeconds(15);
    }
}
