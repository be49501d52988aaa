using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Metrics;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Asks RabbitMQ every fifteen seconds how many messages wait in the durable queues of this process, and warns if a
/// queue stays long. Any broker answers that over AMQP, also one whose management interface is closed.
/// </summary>
internal sealed class QueueLengthMonitor(Uri broker, BusConnectionMonitor monitor)
    : Job(
        new("queue-lengths", Interval)
        {
            FirstPause = Interval,
            Timeout = Timeout,
            IsMonitor = true,
        }
    )
{
    // A burst of this size is handled before the next reading.
    private const uint LongQueue = 1_000;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private IReadOnlyDictionary<string, uint> lengths = new Dictionary<string, uint>();
    private IConnection? connection;

    /// <summary>A sentence about the longest queue that was long twice in a row, or null.</summary>
    public string? Warning { get; private set; }

    public override async Task RunAsync(CancellationToken stopping)
    {
        IReadOnlyDictionary<string, uint> current = new Dictionary<string, uint>();
        try
        {
            current = await ReadLengthsAsync(stopping).WaitAsync(stopping);
        }
        finally
        {
            Update(current);
        }
    }

    public override Task ReleaseAsync(CancellationToken cancellation) => CloseAsync();

    /// <summary>Compares a reading with the one before.</summary>
    internal void Update(IReadOnlyDictionary<string, uint> current)
    {
        var longest = current
            .Where(queue => queue.Value >= LongQueue && lengths.GetValueOrDefault(queue.Key) >= LongQueue)
            .OrderByDescending(queue => queue.Value)
            .Select(queue => $"{queue.Value} messages wait in the queue {queue.Key}.")
            .FirstOrDefault();
        (Warning, lengths) = (longest, current);
    }

    private async Task<IReadOnlyDictionary<string, uint>> ReadLengthsAsync(CancellationToken cancellation)
    {
        var found = new Dictionary<string, uint>();
        if (monitor.DurableQueueNames.Count == 0)
            return found;
        if (connection is not { IsOpen: true })
        {
            await CloseAsync();
            connection = await new ConnectionFactory
            {
                Uri = broker,
                ClientProvidedName = "broadsheet-queue-lengths",
                AutomaticRecoveryEnabled = false,
            }.CreateConnectionAsync(cancellation);
        }
        foreach (var queue in monitor.DurableQueueNames)
        {
            // A queue that does not exist closes the channel, so each has its own.
            await using var channel = await connection.CreateChannelAsync(cancellationToken: cancellation);
            try
            {
                found[queue] = await channel.MessageCountAsync(queue, cancellation);
                SiteMetrics.QueueMessages.Record(
                    found[queue],
                    new KeyValuePair<string, object?>("messaging.destination.name", queue)
                );
            }
            catch (OperationInterruptedException)
            {
                // It is being made.
            }
        }
        return found;
    }

    private async Task CloseAsync()
    {
        if (connection is not null)
            await connection.DisposeAsync();
        connection = null;
    }
}
