using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Webhooks;

/// <summary>Notes changed lists, whose feeds are then delivered to their subscribers.</summary>
[CatchUp(NotNeeded = "The next change of a list delivers its whole feed.")]
internal sealed class NoteChangedFeeds(DeliveryWorker worker, IBus bus, TimeProvider time) : IConsumer<PagesChanged>
{
    public async Task Consume(ConsumeContext<PagesChanged> context)
    {
        var changed = context.Message;
        worker.MarkChanged(changed);
        if (changed.Withdrawn.Count > 0)
            await worker.ConfirmAfterDeliveryAsync(
                changed.Tags,
                cancellation =>
                    RemovalReceipts.PublishAsync(
                        bus,
                        RemovalReceipts.HubName,
                        changed.Withdrawn,
                        time.Now(),
                        cancellation
                    ),
                context.CancellationToken
            );
    }
}
