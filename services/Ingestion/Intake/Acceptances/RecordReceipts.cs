using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>Records the progress of articles, and deletes acceptances that Storage has confirmed.</summary>
[CatchUp(By = nameof(Outbox))]
internal sealed class RecordReceipts(IAcceptanceStore store, ReceiptRecorder recorder)
    : IConsumer<ArticleStored>,
        IConsumer<ArticleIndexed>,
        IConsumer<ArticleVisible>,
        IConsumer<EventBatch<ArticleStored>>,
        IConsumer<EventBatch<ArticleIndexed>>,
        IConsumer<EventBatch<ArticleVisible>>
{
    public Task Consume(ConsumeContext<ArticleStored> context) =>
        recorder.RecordAsync([context.Message], context.CancellationToken);

    public Task Consume(ConsumeContext<ArticleIndexed> context) =>
        store.RecordAsync(context.Message, context.CancellationToken);

    public Task Consume(ConsumeContext<ArticleVisible> context) =>
        store.RecordAsync(context.Message, context.CancellationToken);

    public Task Consume(ConsumeContext<EventBatch<ArticleStored>> context) =>
        recorder.RecordAsync(context.Message.Events, context.CancellationToken);

    public Task Consume(ConsumeContext<EventBatch<ArticleIndexed>> context) =>
        Task.WhenAll(context.Message.Events.Select(receipt => store.RecordAsync(receipt, context.CancellationToken)));

    public Task Consume(ConsumeContext<EventBatch<ArticleVisible>> context) =>
        Task.WhenAll(context.Message.Events.Select(receipt => store.RecordAsync(receipt, context.CancellationToken)));
}
