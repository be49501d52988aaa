using Broadsheet.Contracts;
using MassTransit;

namespace Broadsheet.Hosting.Messaging;

/// <summary>Receipts of this process for withdrawn articles that it no longer shows.</summary>
public static class RemovalReceipts
{
    /// <summary>Name of the WebSub hub in receipts.</summary>
    public const string HubName = "hub";

    /// <summary>Publishes a receipt of a service for each withdrawn version.</summary>
    public static Task PublishAsync(
        IBus bus,
        string service,
        IEnumerable<WithdrawnVersion> withdrawn,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        bus.PublishEventsAsync(
            [
                .. withdrawn.Select(version => new ArticleRemoved
                {
                    ArticleId = version.ArticleId,
                    Version = version.Version,
                    Service = service,
                    Process = ProcessReporter.ProcessName,
                    RemovedAt = now,
                }),
            ],
            null,
            cancellation
        );
}
