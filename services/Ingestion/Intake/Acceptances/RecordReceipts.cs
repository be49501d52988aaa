using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Metrics;
using MassTransit;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>Records the progress of articles, and deletes acceptances that Storage has confirmed.</summary>
internal sealed class RecordReceipts(IAcceptanceStore store, Outbox outbox, ISourceNotes notes, TimeProvider time)
    : IConsumer<ArticleStored>,
        IConsumer<ArticleIndexed>,
        IConsumer<ArticleVisible>,
        IConsumer<EventBatch<ArticleStored>>,
        IConsumer<EventBatch<ArticleIndexed>>,
        IConsumer<EventBatch<ArticleVisible>>
{
    public Task Consume(ConsumeContext<ArticleStored> context) =>
        RecordAsync([context.Message], context.CancellationToken);

    public Task Consume(ConsumeContext<ArticleIndexed> context) =>
        store.RecordAsync(context.Message, context.CancellationToken);

    public Task Consume(ConsumeContext<ArticleVisible> context) =>
        store.RecordAsync(context.Message, context.CancellationToken);

    public Task Consume(ConsumeContext<EventBatch<ArticleStored>> context) =>
        RecordAsync(context.Message.Events, context.CancellationToken);

    public Task Consume(ConsumeContext<EventBatch<ArticleIndexed>> context) =>
        Task.WhenAll(context.Message.Events.Select(receipt => store.RecordAsync(receipt, context.CancellationToken)));

    public Task Consume(ConsumeContext<EventBatch<ArticleVisible>> context) =>
        Task.WhenAll(context.Message.Events.Select(receipt => store.RecordAsync(receipt, context.CancellationToken)));

    private async Task RecordAsync(IReadOnlyList<ArticleStored> receipts, CancellationToken cancellation)
    {
        // This must come before the acceptance is deleted, because until then the event is repeated after a failure.
        foreach (var conflict in receipts.Select(receipt => receipt.Conflict).OfType<CopyConflict>())
            await notes.AddAsync(conflict, cancellation);
        await Task.WhenAll(receipts.Select(receipt => store.RecordAsync(receipt, cancellation)));
        outbox.MarkAnswered(receipts.Select(receipt => receipt.ReceiptId));
        var now = time.Now();
        foreach (var receipt in receipts.Where(receipt => receipt.ReceiptId != Guid.Empty))
            SiteMetrics.RecordStep("stored", Acceptance.GetTime(receipt.ReceiptId), now);
    }
}
