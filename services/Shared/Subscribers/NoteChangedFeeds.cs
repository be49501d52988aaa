using Broadsheet.Contracts;
using MassTransit;

namespace Broadsheet.Subscribers;

/// <summary>Notes changed lists, whose feeds are then delivered to their subscribers.</summary>
public sealed class NoteChangedFeeds(DeliveryWorker worker) : IConsumer<PagesChanged>
{
    public Task Consume(ConsumeContext<PagesChanged> context)
    {
        worker.MarkChanged(context.Message);
        return Task.CompletedTask;
    }
}
