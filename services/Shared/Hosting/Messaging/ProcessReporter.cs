using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using MassTransit;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Publishes <see cref="ProcessReported"/> for the services of this process that have data of their own, so that a
/// process that is down can be named when an article is killed.
/// </summary>
public sealed class ProcessReporter(
    IBus bus,
    IEnumerable<ReportedService> services,
    TimeProvider time,
    bool isOnlyProcess
) : BackgroundService
{
    /// <summary>Time between two reports.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan PublishTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(500);

    private readonly DateTimeOffset startedAt = time.Now();

    /// <summary>
    /// Name of this process: the machine, and a number that tells its processes apart. It is the same after a restart,
    /// so that a process that crashed and came back is not reported as down.
    /// </summary>
    public static string ProcessName { get; } = $"{Environment.MachineName}/{GetNumber():x8}";

    /// <summary>Whether the site has no broker, and so no other process.</summary>
    public bool IsOnlyProcess => isOnlyProcess;

    /// <summary>The current reports of this process.</summary>
    public IReadOnlyList<ProcessReported> CreateReports() =>
        [
            .. services.Select(service => new ProcessReported
            {
                Service = service.Name,
                Process = ProcessName,
                StartedAt = startedAt,
                ReportedAt = time.Now(),
                MaxLag = service.MaxLag,
            }),
        ];

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        using var untraced = Telemetry.SuppressTraces();
        while (true)
        {
            var isReported = await ReportAsync(isStopping: false);
            // More often at first: a report is lost if Ingestion starts later than this process.
            var uptime = time.Now() - startedAt;
            var pause = isReported && uptime > RetryInterval ? uptime : RetryInterval;
            await Task.Delay(pause < Interval ? pause : Interval, time, stopping);
        }
    }

    /// <inheritdoc />
    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        await ReportAsync(isStopping: true);
    }

    // Processes on one machine differ in their program, folder or port.
    private static uint GetNumber() =>
        BitConverter.ToUInt32(
            SHA256.HashData(
                Encoding.UTF8.GetBytes(
                    string.Join(
                        '\n',
                        [
                            .. Environment.GetCommandLineArgs(),
                            Environment.CurrentDirectory,
                            Environment.GetEnvironmentVariable("ASPNETCORE_URLS"),
                        ]
                    )
                )
            )
        );

    private async Task<bool> ReportAsync(bool isStopping)
    {
        using var timeout = new CancellationTokenSource(PublishTimeout);
        try
        {
            foreach (var report in CreateReports())
                await bus.PublishCancellableAsync(report with { IsStopping = isStopping }, timeout.Token);
            return true;
        }
        catch (Exception exception)
        {
            // The bus is away. It logs that itself, and the next report follows.
            Debug.WriteLine(exception.Message);
            return false;
        }
    }
}
