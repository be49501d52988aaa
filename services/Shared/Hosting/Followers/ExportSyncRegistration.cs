using Broadsheet.Hosting.Messaging;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Hosting.Followers;

/// <summary>Registration of a <see cref="ExportSync{T}"/>.</summary>
public static class ExportSyncRegistration
{
    /// <summary>
    /// Adds the synchronisation as a hosted singleton, with the client for Storage and a readiness check named
    /// <paramref name="name"/>.
    /// </summary>
    public static void AddExportSync<TSync, TLine>(this IHostApplicationBuilder builder, string name)
        where TSync : ExportSync<TLine>
    {
        builder.AddServiceClient("storage");
        builder.Services.AddSingleton<TSync>();
        builder.Services.AddHostedService(services => services.GetRequiredService<TSync>());
        builder.Services.AddSingleton(services => new RebuildSource(() =>
            services.GetRequiredService<TSync>().Rebuild
        ));
        builder.AddReadiness(name, (services, _) =>
            Task.FromResult(services.GetRequiredService<TSync>().NotReadyReason)
        );
    }
}
