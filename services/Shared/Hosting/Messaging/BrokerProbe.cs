using Broadsheet.Hosting.Jobs;
using RabbitMQ.Client;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Passes a message through RabbitMQ every two seconds. A broker that is short of memory or disk keeps its connections
/// open but takes no messages (https://www.rabbitmq.com/docs/alarms). So does one that hangs, or has lost its quorum.
/// </summary>
internal sealed class BrokerProbe(Uri broker, BusConnectionMonitor monitor)
    : Job(new("broker-probes", 2 * Tick) { FirstPause = Tick, IsMonitor = true })
{
    // All processes share it. It is a quorum queue, because the events depend on those.
    private const string Queue = "broker-probes";

    // Ticks are counted instead of the time, because a process that was paused must not blame the broker.
    private const int MaxTicks = 5;

    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(10);

    private static readonly Dictionary<string, object?> QueueArguments = new()
    {
        ["x-queue-type"] = "quorum",
        ["x-max-length"] = 100,
        ["x-expires"] = (int)TimeSpan.FromHours(1).TotalMilliseconds,
    };

    private IConnection? connection;
    private IChannel? channel;

    // A probe that hangs is awaited again and not replaced: a blocked broker would keep each abandoned connection.
    private Task? probe;

    public override async Task RunAsync(CancellationToken stopping)
    {
        if (probe is not { IsCompleted: false })
            probe = SendAsync(await OpenAsync(stopping), stopping);
        // Uses the system clock even in tests, because another process is waited for.
        for (var ticks = 0; ticks < MaxTicks && !probe.IsCompleted; ticks++)
            await probe.WaitAsync(Tick, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stopping.ThrowIfCancellationRequested();
        // A failed probe decides nothing, because the queues report a lost connection themselves.
        if (probe.IsCompleted)
            await probe;
        monitor.SetStalled(!probe.IsCompleted);
    }

    public override Task ReleaseAsync(CancellationToken cancellation) => CloseAsync(cancellation);

    private static async Task SendAsync(IChannel open, CancellationToken stopping)
    {
        await open.BasicPublishAsync(exchange: "", Queue, ReadOnlyMemory<byte>.Empty, stopping);
        await open.BasicGetAsync(Queue, autoAck: true, stopping);
    }

    private async Task<IChannel> OpenAsync(CancellationToken stopping)
    {
        if (channel is { IsOpen: true })
            return channel;
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        timeout.CancelAfter(ConnectTimeout);
        await CloseAsync(timeout.Token);
        var factory = new ConnectionFactory
        {
            Uri = broker,
            ClientProvidedName = "broadsheet-probe",
            AutomaticRecoveryEnabled = false,
            RequestedHeartbeat = BusRegistration.Heartbeat,
        };
        connection = await factory.CreateConnectionAsync(timeout.Token);
        var confirming = new CreateChannelOptions(
            publisherConfirmationsEnabled: true,
            publisherConfirmationTrackingEnabled: true
        );
        var opened = await connection.CreateChannelAsync(confirming, timeout.Token);
        await opened.QueueDeclareAsync(
            Queue,
            durable: true,
            exclusive: false,
            autoDelete: false,
            QueueArguments,
            cancellationToken: timeout.Token
        );
        channel = opened;
        return opened;
    }

    // A blocked broker does not answer a goodbye.
    private async Task CloseAsync(CancellationToken cancellation)
    {
        var closing = connection?.AbortAsync(Tick) ?? Task.CompletedTask;
        connection = null;
        channel = null;
        await closing.WaitAsync(Tick, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
