using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Metrics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Hosting.Outside;

/// <summary>Registers outside services.</summary>
public static class OutsideServiceRegistration
{
    /// <summary>Adds one that the settings of this process name. Its failure never makes the process unready.</summary>
    public static void AddOutsideService(this IHostApplicationBuilder builder, OutsideService outside)
    {
        builder.Services.AddSingleton(outside);
        builder.AddWarning(outside.Name, outside.GetWarning);
        // A gauge keeps its last value, which would go on alerting about a service that was disconnected.
        var wasUsed = false;
        builder.AddMeasurement(outside.Name, (services, _) =>
        {
            wasUsed |= outside.IsUsed(services);
            var label = new KeyValuePair<string, object?>("name", outside.Name);
            if (wasUsed)
                SiteMetrics.OutsideServiceUp.Record(outside.GetWarning(services) is null ? 1 : 0, label);
            return Task.CompletedTask;
        });
    }

    /// <summary>Adds one with an <see cref="OutsideMonitor"/>, which has its name as the key.</summary>
    /// <param name="builder">The process.</param>
    /// <param name="name">Its name.</param>
    /// <param name="remedy">The steps that an operator takes when it fails.</param>
    /// <param name="interval">Time between two probes while it works.</param>
    /// <param name="probe">Tries it without any effect, and returns the problem or null.</param>
    /// <param name="isUsed">See <see cref="OutsideService.IsUsed"/>.</param>
    public static void AddOutsideService(
        this IHostApplicationBuilder builder,
        string name,
        string remedy,
        TimeSpan interval,
        Func<IServiceProvider, CancellationToken, Task<string?>> probe,
        Func<IServiceProvider, bool>? isUsed = null
    )
    {
        isUsed ??= _ => true;
        builder.Services.AddKeyedSingleton(name, (services, _) =>
        {
            var monitor = new OutsideMonitor(
                name,
                interval,
                async stopping => isUsed(services) ? await probe(services, stopping) : null,
                services.GetRequiredService<TimeProvider>(),
                services.GetRequiredService<ILogger<OutsideMonitor>>()
            );
            if (services.GetService<SavedConnections>() is { } saved)
                saved.Changed += monitor.NoteChange;
            return monitor;
        });
        builder.Services.AddSingleton<Job>(GetMonitor);
        builder.AddOutsideService(new(name, services => GetMonitor(services).Problem, remedy) { IsUsed = isUsed });

        OutsideMonitor GetMonitor(IServiceProvider services) => services.GetRequiredKeyedService<OutsideMonitor>(name);
    }
}
