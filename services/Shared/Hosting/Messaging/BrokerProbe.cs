using Broadsheet.Hosting.Jobs;
using RabbitMQ.Client;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Sends this process a message through RabbitMQ every second. A broker that is short of memory or disk keeps its
/// connections open but takes no messages (https://www.rabbitmq.com/docs/alarms), and so does one that hangs.
/// </summary>
internal sealed class BrokerProbe(Uri broker, BusConnectionMonitor monitor)
    : Job(new("broker-probes", Tick) { FirstPause = Tick, IsMonitor = true })
{
    // Ticks are counted instead of the time, because a process that was paused must not blame the broker.
    private const int MaxTicks = 5;

    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(10);

    private IConnection? connection;
    private IChannel? channel;
    private string queue = "";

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

    private async Task SendAsync(IChannel open, CancellationToken stopping)
    {
        await open.BasicPublishAsync(exchange: "", queue, ReadOnlyMemory<byte>.Empty, stopping);
        if (await open.BasicGetAsync(queue, autoAck: true, stopping) is null)
            throw new IOException("The broker confirmed a message that its queue does not have.");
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
        queue = (await opened.QueueDeclareAsync(cancellationToken: timeout.Token)).QueueName;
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
