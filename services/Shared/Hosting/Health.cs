using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Messaging;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Hosting;

/// <summary>
/// Health endpoints, each with a meaning of its own:
/// <list type="bullet">
/// <item><c>/health/startup</c>: the process has started. Until then an orchestrator should not judge it.</item>
/// <item><c>/health/live</c>: the process answers. If not, a restart helps.</item>
/// <item><c>/health/ready</c>: new requests should come here. The broker does not count, because every process serves
/// without it. A process that is stopping is not ready, but serves the requests that still come.</item>
/// </list>
/// A body is <c>{"status":"unhealthy","missing":{"store":"why"},"warnings":{},"bus":"connected","version":"1.0.0"}</c>.
/// Its field <c>backends</c> lets <c>doctor</c> find a process that lacks the setting for the broker or the database.
/// A warning does not take a process out of service: status <c>degraded</c> with 200. Anyone may read these answers, so
/// the errors themselves are only in the log.
/// </summary>
public static partial class Health
{
    internal const string LivePath = "/health/live";
    public const string ReadyPath = "/health/ready";
    internal const string StartupPath = "/health/startup";

    // Name of the check that MassTransit adds.
    internal const string BusCheckName = "bus";

    private const string OwnCheckTag = "ready";
    private const string WarningTag = "warns";

    internal static void AddReadiness(this IHostApplicationBuilder builder)
    {
        builder.Services.AddSingleton<ReadinessCache>();
        builder.AddWarning("disk", services => services.GetRequiredService<DiskSpaceMonitor>().Warning);
    }

    /// <summary>
    /// Adds a condition that will become a problem. <paramref name="getWarning"/> returns a sentence, or null if all is
    /// well.
    /// </summary>
    public static void AddWarning(
        this IHostApplicationBuilder builder,
        string name,
        Func<IServiceProvider, string?> getWarning
    ) =>
        builder
            .Services.AddHealthChecks()
            .Add(
                new HealthCheckRegistration(
                    name,
                    services => new WarningCheck(services, getWarning),
                    HealthStatus.Unhealthy,
                    [WarningTag]
                )
            );

    internal static void MapHealth(this IEndpointRouteBuilder routes)
    {
        var services = routes.ServiceProvider;
        var lifetime = services.GetRequiredService<IHostApplicationLifetime>();
        var readiness = services.GetRequiredService<ReadinessCache>();
        Map(LivePath, () => Task.FromResult(NoFailure));
        Map(StartupPath, () =>
            Task.FromResult(
                lifetime.ApplicationStarted.IsCancellationRequested
                    ? NoFailure
                    : CreateFailure("process", "It is still starting.")
            )
        );
        Map(ReadyPath, async () =>
            lifetime.ApplicationStopping.IsCancellationRequested
                ? CreateFailure("process", "It is stopping.")
                : await readiness.GetReportAsync()
        );

        void Map(string path, Func<Task<HealthReport>> getReport) =>
            routes
                .Map(path, async (HttpContext context) => await WriteReportAsync(context, await getReport()))
                .ExcludeFromDescription();
    }

    /// <summary>
    /// Adds a readiness check. <paramref name="missing"/> returns null if the dependency is there, else the reason why
    /// not.
    /// </summary>
    public static void AddReadiness(
        this IHostApplicationBuilder builder,
        string name,
        Func<IServiceProvider, CancellationToken, Task<string?>> missing
    )
    {
        var failure = new LastFailure();
        builder
            .Services.AddHealthChecks()
            .Add(
                new HealthCheckRegistration(
                    name,
                    services => new Check(services, missing, failure),
                    HealthStatus.Unhealthy,
                    [OwnCheckTag],
                    TimeSpan.FromSeconds(5)
                )
            );
    }

    private static readonly HealthReport NoFailure = new(new Dictionary<string, HealthReportEntry>(), TimeSpan.Zero);

    private static HealthReport CreateFailure(string name, string reason) =>
        new(
            new Dictionary<string, HealthReportEntry>
            {
                [name] = new(HealthStatus.Unhealthy, reason, TimeSpan.Zero, null, null, [OwnCheckTag]),
            },
            TimeSpan.Zero
        );

    /// <summary>The word for a state: <c>healthy</c>, <c>degraded</c> or <c>unhealthy</c>.</summary>
    public static string GetStatus(
        IReadOnlyDictionary<string, string> missing,
        IReadOnlyDictionary<string, string> warnings
    ) =>
        missing.Count > 0 ? "unhealthy"
        : warnings.Count > 0 ? "degraded"
        : "healthy";

    internal static (Dictionary<string, string> Missing, Dictionary<string, string> Warnings) ListProblems(
        HealthReport report,
        IServiceProvider services
    )
    {
        var missing = report
            .Entries.Where(entry => entry.Value.Status != HealthStatus.Healthy)
            .ToDictionary(entry => entry.Key, entry => DescribeFailure(entry.Value));
        var warnings = report
            .Entries.Where(entry => entry.Value.Tags.Contains(WarningTag) && entry.Value.Description is not null)
            .ToDictionary(entry => entry.Key, entry => entry.Value.Description!);
        if (services.GetService<BusConnectionMonitor>() is { IsConnected: false } bus)
            warnings[BusCheckName] = bus.IsStalled
                ? "The broker is connected but delivers nothing: changes come late."
                : "The broker is not connected: changes come late.";
        return (missing, warnings);
    }

    private static Task WriteReportAsync(HttpContext context, HealthReport report)
    {
        context.Response.Headers.CacheControl = "no-store";
        var (missing, warnings) = ListProblems(report, context.RequestServices);
        if (missing.Count > 0)
            context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        // A database outage cancels requests, and this response is to tell of it.
        context.RequestAborted = CancellationToken.None;
        return context.Response.WriteAsJsonAsync(
            new
            {
                status = GetStatus(missing, warnings),
                missing,
                warnings,
                bus = warnings.ContainsKey(BusCheckName) ? "disconnected" : "connected",
                version = ProductVersion.Current,
                backends = ListBackends(context.RequestServices.GetRequiredService<IConfiguration>()),
            }
        );
    }

    private static Dictionary<string, string> ListBackends(IConfiguration configuration) =>
        new()
        {
            ["bus"] = configuration.GetConnectionString("RabbitMQ") is { Length: > 0 } ? "rabbitmq" : "memory",
            ["database"] = configuration.GetConnectionString("MongoDB") is { Length: > 0 } ? "mongodb" : "sqlite",
        };

    // Descriptions of the libraries' own checks contain addresses and errors.
    private static string DescribeFailure(HealthReportEntry entry) =>
        entry.Tags.Contains(OwnCheckTag) && entry.Exception is null && entry.Description is { } reason
            ? reason
            : "It does not answer. The log has the reason.";

    private sealed class Check(
        IServiceProvider services,
        Func<IServiceProvider, CancellationToken, Task<string?>> missing,
        LastFailure last
    ) : IHealthCheck
    {
        public async Task<HealthCheckResult> CheckHealthAsync(
            HealthCheckContext context,
            CancellationToken cancellation
        )
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(
                cancellation,
                services.GetService<OutageSignal>()?.GetToken() ?? CancellationToken.None
            );
            try
            {
                var reason = await missing(services, limit.Token).WaitAsync(limit.Token);
                last.IsFailing = false;
                return reason is null ? HealthCheckResult.Healthy() : HealthCheckResult.Unhealthy(reason);
            }
            catch (Exception exception)
            {
                if (!last.IsFailing)
                    Log.Failed(
                        services.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(Health)),
                        context.Registration.Name,
                        exception
                    );
                last.IsFailing = true;
                return services.GetService<OutageSignal>()?.GetReason() is { } cause
                    ? HealthCheckResult.Unhealthy(cause)
                    : HealthCheckResult.Unhealthy(exception: exception);
            }
        }
    }

    private sealed class WarningCheck(IServiceProvider services, Func<IServiceProvider, string?> getWarning)
        : IHealthCheck
    {
        public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellation) =>
            Task.FromResult(HealthCheckResult.Healthy(getWarning(services)));
    }

    // Remembers the last result, so that a failure is logged once and not at each request.
    private sealed class LastFailure
    {
        public volatile bool IsFailing;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Readiness check {Name} failed")]
        public static partial void Failed(ILogger logger, string name, Exception exception);
    }
}
