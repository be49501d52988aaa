using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Hosting.Jobs;

/// <summary>Registration of measurements.</summary>
public static class MeasurementRegistration
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(15);

    /// <summary>
    /// Adds a state that is measured at intervals, if the process records metrics. <paramref name="record"/> measures
    /// it and records it in <see cref="SiteMetrics"/>.
    /// </summary>
    public static void AddMeasurement(
        this IHostApplicationBuilder builder,
        string name,
        Func<IServiceProvider, CancellationToken, Task> record
    ) =>
        builder.Services.AddJob(services =>
            (
                new("measure-" + name.Replace(' ', '-'), Interval)
                {
                    // The first comes soon, so that a process is seen at once.
                    FirstPause = TimeSpan.FromSeconds(2),
                    Timeout = TimeSpan.FromSeconds(10),
                    IsMonitor = true,
                    IsEnabled = builder.Properties.ContainsKey(typeof(MeasurementRegistration)),
                },
                stopping => record(services, stopping)
            )
        );

    /// <summary>Switches the measurements of the process on.</summary>
    internal static void EnableMeasurements(this IHostApplicationBuilder builder) =>
        builder.Properties[typeof(MeasurementRegistration)] = true;
}
