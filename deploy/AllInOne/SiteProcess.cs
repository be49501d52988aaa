using Broadsheet.Audience;
using Broadsheet.Gateway;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Ingestion;
using Broadsheet.Newsroom;
using Broadsheet.Rendering;
using Broadsheet.Search;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Broadsheet.Storage;
using Broadsheet.Stores;
using Broadsheet.Transcoder;
using Broadsheet.Web;
using MassTransit;
using Microsoft.AspNetCore.Authorization;
using Microsoft.Extensions.Hosting.Systemd;
using Microsoft.Extensions.Options;

namespace Broadsheet.AllInOne;

/// <summary><c>broadsheet serve</c>: all services and the gateway in one process.</summary>
public static class SiteProcess
{
    public const string DefaultUrl = "http://localhost:8080";

    /// <summary>The modules of all services. A new service is registered here.</summary>
    public static IReadOnlyList<SiteModule> Modules { get; } =
    [
        .. IngestionService.Modules,
        new StorageService(),
        new SearchService(),
        new RenderingService(),
        new NewsroomService(),
        new AudienceService(),
        new TranscoderService(),
    ];

    /// <summary>Runs the site until it is stopped, and returns the exit code.</summary>
    public static int Run(IEnumerable<string> settings, bool hasSamples, IReadOnlyList<SiteModule> modules)
    {
        MemoryTrimmer.ConfigureAllocator();
        // The gateway sends Rendering any path that a reader asks for. So Rendering has a port of its own, where no
        // such path can match an internal endpoint of another service.
        using BoundPort services = new(),
            rendering = new();
        return Startup.Run(
            () => Prepare(settings, hasSamples, modules, services, rendering),
            app => Map(app, services.Number, rendering.Number),
            meanwhile: app =>
            {
                app.Services.GetRequiredService<SiteAccessFile>().Clear();
                // Creates the slowest services on other cores meanwhile. Code that needs one waits for it, and gets
                // its exception if it fails.
                _ = Task.Run(() => app.Services.GetRequiredService<IBus>());
                _ = Task.Run(() => SearchService.Open(app.Services));
            }
        );
    }

    private static WebApplicationBuilder Prepare(
        IEnumerable<string> settings,
        bool hasSamples,
        IReadOnlyList<SiteModule> modules,
        BoundPort servicesPort,
        BoundPort renderingPort
    )
    {
        var builder = ProcessDefaults.CreateBuilder(settings);
        if (hasSamples)
        {
            PublicationFile.CreateIfFirstStart(
                builder.Configuration,
                Path.Combine(AppContext.BaseDirectory, PublicationFile.FileName)
            );
            builder.Configuration["Ingestion:Samples"] ??= "samples";
        }
        builder.AddDefaults("all-in-one").AddSite();

        // The services listen on loopback ports, and the gateway listens on the public one, as in the distributed
        // shape. So the internal addresses of the services are not public. Requests to the loopback ports need a token
        // that only this process and the owner of its data folder know.
        var publicUrls = Startup.GetListenUrls(builder.Configuration, DefaultUrl);
        builder.WebHost.UseUrls(publicUrls);
        servicesPort.HandToServer(builder.Services);
        renderingPort.HandToServer(builder.Services);
        builder.UseListeningAddress(publicUrls);
        builder.GenerateServiceToken();
        if (!TranscoderService.IsWanted(builder.Configuration))
        {
            modules = [.. modules.Where(module => module is not TranscoderService)];
            builder.Configuration[$"Services:{ServiceOptions.TranscoderName}"] = "";
        }
        foreach (var service in modules.Select(module => module.Manifest.Service))
            builder.Configuration[$"Services:{service}"] =
                $"http://127.0.0.1:{(service == "rendering" ? renderingPort : servicesPort).Number}";

        foreach (var module in modules)
            builder.AddModule(module);
        GatewayService.Add(builder);
        builder.AddBus([
            .. modules.Select(module => (Action<IBusRegistrationConfigurator>)module.AddConsumers),
            GatewayService.Consumers,
        ]);

        int[] innerPorts = [servicesPort.Number, renderingPort.Number];
        builder.Services.AddSingleton(
            new DatabaseRequests(context =>
                innerPorts.Contains(context.Connection.LocalPort) || context.Request.Path == Health.ReadyPath
            )
        );
        builder.Services.AddSingleton(services =>
            ActivatorUtilities.CreateInstance<SiteAccessFile>(services, innerPorts)
        );
        builder.Services.AddHostedService(services => services.GetRequiredService<SiteAccessFile>());
        // Type=notify. AddSystemd would also replace the format of the log.
        if (Environment.GetEnvironmentVariable("NOTIFY_SOCKET") is { Length: > 0 } && OperatingSystem.IsLinux())
            builder
                .Services.AddSingleton<ISystemdNotifier, SystemdNotifier>()
                .AddSingleton<IHostLifetime, SystemdLifetime>();
        builder.AddValidatedOptions<MemoryOptions>("Memory");
        builder.Services.AddHostedService(services => new MemoryTrimmer(
            services.GetRequiredService<TimeProvider>(),
            bound: (long)services.GetRequiredService<IOptions<MemoryOptions>>().Value.CollectAboveMegabytes << 20
        ));
        return builder;
    }

    private static void Map(WebApplication app, int servicesPort, int renderingPort)
    {
        // Added after the check of the public ports, which would find these two taken.
        app.Configuration["urls"] += $";http://127.0.0.1:{servicesPort};http://127.0.0.1:{renderingPort}";
        var modules = app.Services.GetServices<SiteModule>().ToList();
        var readers = modules.OfType<RenderingService>().Single();
        modules.Remove(readers);
        MapInnerPort(app, servicesPort, services =>
        {
            modules.ForEach(module => module.Use(services));
            // UseAuthorization has a cache that builds all endpoints again whenever another port adds some.
            var policies = app.Services.GetRequiredService<IAuthorizationPolicyProvider>();
            services.UseWhen(
                context => context.GetEndpoint()?.Metadata.GetMetadata<IAuthorizeData>() is not null,
                restricted => restricted.Use(next => new AuthorizationMiddleware(next, policies).Invoke)
            );
            services.UseDiskReserve();
            services.UseEndpoints(routes => modules.ForEach(routes.MapModule));
        });
        MapInnerPort(app, renderingPort, pages => pages.UseEndpoints(readers.Map));
        app.UseDefaults().SkipDefaultAuthentication();
        app.SkipDefaultAuthorization();
        GatewayService.Map(app);
    }

    private static void MapInnerPort(WebApplication app, int port, Action<IApplicationBuilder> useEndpoints) =>
        app.MapWhen(
            context => context.Connection.LocalPort == port,
            inner => useEndpoints(inner.UseExceptionHandler().UseStatusCodePages().UseServiceToken().UseRouting())
        );
}
