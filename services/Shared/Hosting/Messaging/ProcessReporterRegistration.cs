using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Hosting.Messaging;

/// <summary>Registration of <see cref="ProcessReporter"/>.</summary>
public static class ProcessReporterRegistration
{
    /// <summary>Reports that this process runs a service.</summary>
    public static void AddProcessReport(
        this IHostApplicationBuilder builder,
        string service,
        Func<IServiceProvider, TimeSpan> getMaxLag
    ) => builder.Services.AddSingleton(services => new ReportedService(service, getMaxLag(services)));
}
