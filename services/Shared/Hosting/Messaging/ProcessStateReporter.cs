using Broadsheet.Contracts;
using MassTransit;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Publishes <see cref="ProcessStateReported"/> every ten seconds, and every second while the process is not ready or
/// rebuilds. It is not <see cref="ProcessReported"/>, because kill reports wait for every process that sends that.
/// </summary>
internal sealed class ProcessStateReporter(
    IBus bus,
    ProcessStateReader reader,
    BusConnectionMonitor connection,
    TimeProvider time
) : BackgroundService
{
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PublishTimeout = TimeSpan.FromSeconds(2);

    private ProcessStateReported? last;

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        using var untraced = Telemetry.SuppressTraces();
        using var timer = new PeriodicTimer(Tick, time);
        while (await timer.WaitForNextTickAsync(stopping))
            if (!connection.IsConnected)
                last = null;
            else if (
                last is null or { Missing.Count: > 0 }
                || time.GetUtcNow() - last.ReportedAt >= ProcessReporter.Interval
                || !last.Rebuilds.SequenceEqual(reader.ListRebuilds())
            )
                await PublishAsync(await reader.ReadAsync().WaitAsync(stopping));
    }

    /// <inheritdoc />
    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        if (last is not null)
            await PublishAsync(last with { IsStopping = true, ReportedAt = time.GetUtcNow() });
    }

    private async Task PublishAsync(ProcessStateReported state)
    {
        using var timeout = new CancellationTokenSource(PublishTimeout);
        try
        {
            await bus.PublishCancellableAsync(state, timeout.Token);
            last = state;
        }
        catch (Exception)
        {
            // The broker is down. The bus logs that itself, and the next tick tries again.
        }
    }
}
