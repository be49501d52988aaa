using System.Diagnostics;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Metrics;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace Broadsheet.Hosting;

/// <summary>
/// OpenTelemetry. Traces, metrics and logs are sent to <c>OTEL_EXPORTER_OTLP_ENDPOINT</c>; Prometheus can read the
/// metrics at <see cref="TelemetryOptions.MetricsAddress"/>. Without these settings nothing is recorded.
/// </summary>
public static class Telemetry
{
    /// <summary>Source of the platform's own spans.</summary>
    public static ActivitySource Source { get; } = new("Broadsheet");

    /// <summary>
    /// Keeps routine work out of traces until the result is disposed. It becomes part of a trace that is not sampled,
    /// and the services that get its requests and events follow that decision.
    /// </summary>
    public static Activity? SuppressTraces() =>
        Source.HasListeners()
            ? new Activity("routine").SetParentId(ActivityTraceId.CreateRandom(), ActivitySpanId.CreateRandom()).Start()
            : null;

    internal static void AddTelemetry(this WebApplicationBuilder builder, string name)
    {
        builder.AddValidatedOptions<TelemetryOptions>("Telemetry");
        var endpoint = builder.Configuration["OTEL_EXPORTER_OTLP_ENDPOINT"];
        var metricsAddress = builder.Configuration["Telemetry:MetricsAddress"];
        if (string.IsNullOrEmpty(endpoint) && string.IsNullOrWhiteSpace(metricsAddress))
            return;
        if (!string.IsNullOrEmpty(endpoint) && !Uri.TryCreate(endpoint, UriKind.Absolute, out _))
            throw new StartException(
                $"OTEL_EXPORTER_OTLP_ENDPOINT is “{endpoint}”: it must be an address like http://collector:4317."
            );
        builder.EnableMeasurements();
        builder.AddMeasurement("build", RecordBuildAsync);
        builder.AddMeasurement("backups", RecordLastBackupAsync);
        var telemetry = builder
            .Services.AddOpenTelemetry()
            .ConfigureResource(resource =>
                resource.AddService("broadsheet-" + name, serviceVersion: ProductVersion.Current)
            )
            .WithMetrics(metrics =>
            {
                metrics
                    .AddMeter(SiteMetrics.MeterName, "MassTransit")
                    .AddAspNetCoreInstrumentation()
                    .AddHttpClientInstrumentation()
                    .AddRuntimeInstrumentation();
                if (!string.IsNullOrWhiteSpace(metricsAddress))
                    metrics.AddPrometheusExporter(exporter => exporter.ScopeInfoEnabled = false);
            });
        if (!string.IsNullOrWhiteSpace(metricsAddress))
            builder.Services.AddHostedService<MetricsServer>();
        if (string.IsNullOrEmpty(endpoint))
            return;
        telemetry
            .WithTracing(traces =>
                traces
                    .AddSource(Source.Name, "MassTransit")
                    .AddAspNetCoreInstrumentation(http =>
                        http.Filter = context => !context.Request.Path.StartsWithSegments("/health")
                    )
                    .AddHttpClientInstrumentation(http =>
                        http.EnrichWithHttpRequestMessage = SpanRedactor.RedactOutsideUrl
                    )
                    .AddProcessor<SpanRedactor>()
            )
            .WithLogging(null, logs => logs.IncludeFormattedMessage = true)
            .UseOtlpExporter();
    }

    private static Task RecordBuildAsync(IServiceProvider services, CancellationToken cancellation)
    {
        SiteMetrics.BuildInfo.Record(
            1,
            new KeyValuePair<string, object?>("version", ProductVersion.Current),
            new KeyValuePair<string, object?>("revision", ProductVersion.Revision)
        );
        return Task.CompletedTask;
    }

    private static Task RecordLastBackupAsync(IServiceProvider services, CancellationToken cancellation)
    {
        if (
            services.GetRequiredService<IOptions<TelemetryOptions>>().Value.BackupFolder is { } folder
            && GetLastWriteTime(folder) is { } last
        )
            SiteMetrics.RecordBackup(last);
        return Task.CompletedTask;
    }

    /// <summary>The time at which the newest file or folder in a folder was written, or null if it is empty.</summary>
    internal static DateTimeOffset? GetLastWriteTime(string folder) =>
        new DirectoryInfo(folder)
            // A backup that fails also writes files, but not its table of contents.
            .EnumerateFileSystemInfos(File.Exists(Path.Combine(folder, "backup.json")) ? "backup.json" : "*")
            .Select(entry => (DateTimeOffset?)new DateTimeOffset(entry.LastWriteTimeUtc))
            .Max();
}
