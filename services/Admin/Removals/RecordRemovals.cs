using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Admin.Removals;

/// <summary>Records which processes run, and which of them no longer serve a withdrawn article.</summary>
[CatchUp(By = nameof(KillReportReader))]
internal sealed class RecordRemovals(IRemovalStore store, PurgeQueue purges)
    : IConsumer<ArticleRemoved>,
        IConsumer<EventBatch<ArticleRemoved>>,
        IConsumer<ProcessReported>
{
    public Task Consume(ConsumeContext<ArticleRemoved> context) =>
        RecordAsync([context.Message], context.CancellationToken);

    public Task Consume(ConsumeContext<EventBatch<ArticleRemoved>> context) =>
        RecordAsync(context.Message.Events, context.CancellationToken);

    public Task Consume(ConsumeContext<ProcessReported> context) =>
        store.RecordAsync(context.Message, context.CancellationToken);

    private async Task RecordAsync(IReadOnlyList<ArticleRemoved> receipts, CancellationToken cancellation)
    {
        await purges.AddAsync(receipts, cancellation);
        await Task.WhenAll(receipts.Select(removed => store.RecordAsync(removed, cancellation)));
    }
}
