using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Outside;
using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Hosting;

/// <summary>Reads the state of this process.</summary>
/// <param name="program">Name of the program.</param>
/// <param name="services">Services of the process.</param>
public sealed class ProcessStateReader(string program, IServiceProvider services)
{
    /// <summary>The latest rebuild of each service. Asks no dependency.</summary>
    internal IReadOnlyList<RebuildProgress> ListRebuilds() =>
        [.. services.GetServices<RebuildSource>().Select(source => source.GetProgress()).OfType<RebuildProgress>()];

    /// <summary>The state with the results of the readiness checks.</summary>
    public async Task<ProcessStateReported> ReadAsync()
    {
        var report = await services.GetRequiredService<ReadinessCache>().GetReportAsync();
        var (missing, warnings) = Health.ListProblems(report, services);
        var backends = services.GetServices<Backend>().ToDictionary(backend => backend.Part, backend => backend.Name);
        return new ProcessStateReported
        {
            Service = program,
            Process = ProcessReporter.ProcessName,
            Version = ProductVersion.Current,
            Revision = ProductVersion.Revision,
            ReportedAt = services.GetRequiredService<TimeProvider>().GetUtcNow(),
            Missing = missing,
            Warnings = warnings,
            Rebuilds = ListRebuilds(),
            Jobs = services.GetRequiredService<JobRunner>().ListStatuses(),
            OutsideServices =
            [
                .. services
                    .GetServices<OutsideService>()
                    .Where(outside => outside.IsUsed(services))
                    .Select(outside => outside.ReadStatus(services)),
            ],
            Disk = services.GetService<DiskForecast>()?.ReadUsage(),
            ObsoleteData = services.GetService<ObsoleteData>()?.Names is [_, ..] names ? names : null,
            Backends = backends.Count > 0 ? backends : null,
        };
    }
}
