using Broadsheet.Api.Retries;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Api;

/// <summary>Lets a module outside Ingestion's program map endpoints with <see cref="ApiGroups"/>.</summary>
public static class ApiRegistration
{
    /// <summary>Adds what a service keeps of requests: idempotency keys, open acts and the results of forms.</summary>
    public static void AddRequestRecords(this IServiceCollection services, string service)
    {
        services.AddIdempotency(service);
        ActJournal.Add(services, service);
        FormResultStore.Add(services, service);
    }

    /// <summary>Adds the check of keys, which a process with Admin has already, and the records of requests.</summary>
    public static void AddApi(this IHostApplicationBuilder builder, string service)
    {
        if (service != ServiceOptions.IngestionName)
            builder.Services.AddRequestRecords(service);
        if (!builder.Properties.TryAdd(typeof(ApiRegistration), true))
            return;

        builder.Services.AddSingleton<ModuleSettingsClient>();
        var modules = builder.Services.Select(known => known.ImplementationInstance).OfType<SiteModule>();
        if (!modules.Any(module => module.Manifest.Service == ServiceOptions.IngestionName))
            builder.Services.AddScopePolicy<ForwardedKeyAuthentication>(ApiGroups.KeyPolicy);
    }

    /// <summary>Enables it in a service's own program. Call it after the check of the service token.</summary>
    public static WebApplication UseApi(this WebApplication app)
    {
        app.Use(
            (context, next) =>
            {
                if (context.Request.Headers.ContainsKey(ForwardedCaller.Header))
                    context.Response.Headers[ForwardedCaller.Header] = "known";
                return next(context);
            }
        );
        app.UseAuthorization().SkipDefaultAuthentication();
        return app;
    }
}
