using Broadsheet.Hosting.Jobs;
using Microsoft.Extensions.Logging;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Deletes each <see cref="RetiredQueue"/> when its last consumer is gone, because it would grow for ever. A process of
/// the earlier release that comes back creates the queue again, and reads what it missed from Storage's export.
/// </summary>
internal sealed partial class RetiredQueueCleaner(
    Uri broker,
    IEnumerable<RetiredQueue> queues,
    ILogger<RetiredQueueCleaner> logger
)
    : Job(
        new("retired-queues", Interval)
        {
            FirstPause = Interval,
            Timeout = Timeout,
            IsMonitor = true,
            IsEnabled = queues.Any(),
        }
    )
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private List<string> left = [.. queues.Select(queue => queue.Name)];

    public override async Task RunAsync(CancellationToken stopping)
    {
        // The broker logs each question about a missing queue as an error.
        if (left.Count > 0)
            left = await DeleteUnusedAsync(left, stopping);
    }

    // Returns the queues that are still in use. Quorum queues do not support AMQP's own "if unused".
    private async Task<List<string>> DeleteUnusedAsync(List<string> names, CancellationToken cancellation)
    {
        var used = new List<string>();
        var factory = new ConnectionFactory { Uri = broker, AutomaticRecoveryEnabled = false };
        await using var connection = await factory.CreateConnectionAsync("broadsheet-retired-queues", cancellation);
        foreach (var name in names)
        {
            // A queue that does not exist closes the channel, so each has its own.
            await using var channel = await connection.CreateChannelAsync(cancellationToken: cancellation);
            try
            {
                if (await channel.ConsumerCountAsync(name, cancellation) > 0)
                {
                    used.Add(name);
                    continue;
                }
                await channel.QueueDeleteAsync(name, ifUnused: false, ifEmpty: false, cancellationToken: cancellation);
                Log.Deleted(logger, name);
            }
            catch (OperationInterruptedException exception)
                when (exception.ShutdownReason?.ReplyCode == Constants.NotFound)
            {
                // Another process has deleted it, or the site never ran that release.
            }
        }
        return used;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Deleted the queue {Queue} of an earlier release")]
        public static partial void Deleted(ILogger logger, string queue);
    }
}
