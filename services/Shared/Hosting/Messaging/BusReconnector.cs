using System.Net.Sockets;
using Broadsheet.Hosting.Jobs;
using MassTransit;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Restarts queues that stay disconnected although the broker answers. MassTransit reconnects by itself, but it waits
/// up to a minute between attempts. It also never tries again after an attempt that was cancelled, which can happen
/// while a broker dies.
/// </summary>
/// <param name="watch">Knows which queues are disconnected.</param>
/// <param name="broker">Host and port of the broker.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">Logs each restart.</param>
internal sealed partial class BusReconnector(
    BusConnectionMonitor monitor,
    Uri broker,
    TimeProvider time,
    ILogger<BusReconnector> logger
) : Job(new("bus-reconnection", Interval) { FirstPause = Interval, IsMonitor = true })
{
    private const int AmqpPort = 5672;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    // Time that MassTransit gets to reconnect by itself. It doubles after each restart without success, since a
    // connection may be slow rather than stuck.
    private static readonly TimeSpan InitialPatience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LongestPatience = TimeSpan.FromSeconds(160);
    private static readonly TimeSpan RestartTimeout = TimeSpan.FromSeconds(30);

    private readonly Dictionary<Uri, Outage> outages = [];

    public override Task RunAsync(CancellationToken stopping) => CheckQueuesAsync(stopping);

    /// <summary>Restarts the queues that have been disconnected for too long.</summary>
    public async Task CheckQueuesAsync(CancellationToken stopping)
    {
        var disconnected = monitor.DisconnectedQueues;
        foreach (var queue in outages.Keys.Except(disconnected.Select(queue => queue.InputAddress)).ToList())
            outages.Remove(queue);
        if (disconnected.Count == 0)
            return;
        if (!await IsBrokerReachableAsync(stopping))
        {
            outages.Clear();
            return;
        }
        foreach (var queue in disconnected)
        {
            if (!outages.TryGetValue(queue.InputAddress, out var outage))
                outage = outages[queue.InputAddress] = new(time.GetTimestamp(), 0);
            if (
                time.GetElapsedTime(outage.Since)
                < Backoff.GetPause(outage.Restarts + 1, InitialPatience, LongestPatience)
            )
                continue;
            await RestartQueueAsync(queue, stopping);
            outages[queue.InputAddress] = new(time.GetTimestamp(), outage.Restarts + 1);
        }
    }

    private async Task<bool> IsBrokerReachableAsync(CancellationToken stopping)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        timeout.CancelAfter(Interval);
        try
        {
            using var connection = new TcpClient();
            await connection.ConnectAsync(broker.Host, broker.Port > 0 ? broker.Port : AmqpPort, timeout.Token);
            return true;
        }
        catch (Exception exception)
            when (exception is SocketException or OperationCanceledException && !stopping.IsCancellationRequested)
        {
            return false;
        }
    }

    private async Task RestartQueueAsync(IReceiveEndpoint queue, CancellationToken stopping)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        timeout.CancelAfter(RestartTimeout);
        var name = queue.InputAddress.AbsolutePath.Trim('/');
        Log.Restarting(logger, name);
        try
        {
            monitor.ExpectRestart(queue.InputAddress);
            await queue.Stop(timeout.Token).WaitAsync(timeout.Token);
            queue.Start(stopping);
        }
        catch (Exception exception) when (!stopping.IsCancellationRequested)
        {
            Log.Failed(logger, name, exception);
        }
    }

    /// <summary>
    /// Start of the time in which the broker answered but the queue was disconnected (or of its last restart), and the
    /// number of restarts since.
    /// </summary>
    private readonly record struct Outage(long Since, int Restarts);

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Restarting the queue {Queue}: the broker answers, but the queue did not reconnect"
        )]
        public static partial void Restarting(ILogger logger, string queue);

        [LoggerMessage(
            Level = LogLevel.Error,
            Message = "Could not restart the queue {Queue}. It is tried again; "
                + "if this message repeats, restart this process"
        )]
        public static partial void Failed(ILogger logger, string queue, Exception exception);
    }
}
