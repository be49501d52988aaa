using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Senders;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Broadsheet.Hosting.Modules;

/// <summary>Hosts modules in a process, and gives their service the internal endpoints of the contract.</summary>
public static class ModuleHost
{
    /// <summary>Registers modules, and the bus with their consumers.</summary>
    public static WebApplicationBuilder AddModules(
        this WebApplicationBuilder builder,
        params IReadOnlyList<SiteModule> modules
    )
    {
        foreach (var module in modules)
            builder.AddModule(module);
        builder.AddBus([.. modules.Select(module => (Action<IBusRegistrationConfigurator>)module.AddConsumers)]);
        return builder;
    }

    /// <summary>Registers a module without its consumers.</summary>
    public static void AddModule(this WebApplicationBuilder builder, SiteModule module)
    {
        builder.Services.AddSingleton(module);
        builder.Services.TryAddSingleton<PersonalData>();
        builder
            .Services.AddHttpClient(nameof(PersonalData))
            .ConfigurePrimaryHttpMessageHandler(() => new SocketsHttpHandler { UseProxy = false });
        module.Add(builder);
    }

    /// <summary>Adds the middleware and the endpoints of all modules of the process.</summary>
    public static void MapModules(this WebApplication app)
    {
        foreach (var module in app.Services.GetServices<SiteModule>())
        {
            module.Use(app);
            app.MapModule(module);
        }
        app.UseDiskReserve();
    }

    /// <summary>Maps the endpoints of a module.</summary>
    public static void MapModule(this IEndpointRouteBuilder routes, SiteModule module)
    {
        module.Map(routes);
        var manifest = module.Manifest;
        var hosted = routes.ServiceProvider.GetRequiredService<ModuleCatalog>().ListHosted(manifest.Service);
        if (hosted.FirstOrDefault(one => one.Manifest.People.Count > 0) == module)
            PersonalData.Map(routes, manifest.Service);
        // Admin calls the modules beside it directly.
        if (manifest.Name != manifest.Service || manifest.Service == ServiceOptions.IngestionName)
            return;
        if (manifest.BackupPath is { } backup)
        {
            routes
                .MapGet(backup, async (IEnumerable<BackupPart> parts, HttpContext context) =>
                    parts.Describe(
                        manifest.Service,
                        await module.IsEmptyAsync(context.RequestServices, context.RequestAborted)
                    )
                )
                .ExcludeFromDescription();
            routes.MapBackupParts(backup, manifest.Service);
            routes
                .MapGet(Sender.GetPath(manifest.Service), (CancellationToken cancellation) =>
                    Sender.ListInUseAsync(routes.ServiceProvider, cancellation)
                )
                .ExcludeFromDescription();
        }
        if (manifest.ErasurePath is not { } erasure)
            return;
        routes
            .MapPost(erasure + DraftErasure.Path, (DraftErasure order, HttpContext context) =>
                AskErasersAsync(context.RequestServices, manifest.Service, eraser =>
                    eraser.EraseAsync(order, context.RequestAborted)
                )
            )
            .ExcludeFromDescription();
        routes
            .MapPost(erasure + DraftErasure.EditedPath, (string[] ids, HttpContext context) =>
                AskErasersAsync(context.RequestServices, manifest.Service, eraser =>
                    eraser.FindEditedAsync(ids, context.RequestAborted)
                )
            )
            .ExcludeFromDescription();
        routes
            .MapPost(erasure + DraftErasure.KeptPath, (string[] ids, HttpContext context) =>
                AskErasersAsync(context.RequestServices, manifest.Service, eraser =>
                    eraser.FindKeptAsync(ids, context.RequestAborted)
                )
            )
            .ExcludeFromDescription();
    }

    /// <summary>The erasers of a service's modules, and those that features have registered under its name.</summary>
    public static IEnumerable<ModuleEraser> CreateErasers(IServiceProvider services, string service) =>
        services
            .GetRequiredService<ModuleCatalog>()
            .ListHosted(service)
            .Select(module => module.CreateEraser(services))
            .OfType<ModuleEraser>()
            .Concat(services.GetKeyedServices<ModuleEraser>(service));

    /// <summary>Asks the erasers of a service in turn, and joins the ids that they return.</summary>
    public static async Task<HashSet<string>> AskErasersAsync(
        IServiceProvider services,
        string service,
        Func<ModuleEraser, Task<IEnumerable<string>>> ask
    )
    {
        var ids = new HashSet<string>();
        foreach (var eraser in CreateErasers(services, service))
            ids.UnionWith(await ask(eraser));
        return ids;
    }
}
