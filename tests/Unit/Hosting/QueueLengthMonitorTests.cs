using Broadsheet.Hosting.Messaging;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting;

/// <summary>A queue that stays long is reported, and a burst is not.</summary>
public sealed class QueueLengthMonitorTests
{
    private readonly QueueLengthMonitor monitor = new(
        new Uri("amqp://127.0.0.1:1"),
        new BusConnectionMonitor(NullLogger<BusConnectionMonitor>.Instance)
    );

    [Fact]
    public void The_longest_queue_is_reported_once_it_was_long_twice()
    {
        Update(("store-article", 4_000), ("record-receipts", 10));
        Assert.Null(monitor.Warning);
        Update(("store-article", 5_400), ("record-receipts", 2_000));
        Assert.Equal("5400 messages wait in the queue store-article.", monitor.Warning);
        Update(("store-article", 0), ("record-receipts", 3_000));
        Assert.Equal("3000 messages wait in the queue record-receipts.", monitor.Warning);
        Update(("store-article", 0), ("record-receipts", 20));
        Assert.Null(monitor.Warning);
    }

    private void Update(params (string Queue, uint Length)[] queues) =>
        monitor.Update(queues.ToDictionary(queue => queue.Queue, queue => queue.Length));

    /// <inheritdoc />
}
