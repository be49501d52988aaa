using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Admin.Removals;

/// <summary>Queues the tags of changed pages for the CDN.</summary>
[CatchUp(By = "CdnPurger")]
internal sealed class QueuePurges(PurgeQueue queue) : IConsumer<PagesChanged>
{
    public Task Consume(ConsumeContext<PagesChanged> context) =>
        queue.AddAsync(context.Message, context.CancellationToken);
}
