using System.Collections.Concurrent;
using Broadsheet.Contracts;
using MassTransit;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>Records the receipts that are published on a bus, alone or in batches.</summary>
internal sealed class ReceiptLog : IPublishObserver
{
    public ConcurrentQueue<ArticleStored> Receipts { get; } = new();

    Task IPublishObserver.PrePublish<T>(PublishContext<T> context) => Task.CompletedTask;

    Task IPublishObserver.PostPublish<T>(PublishContext<T> context)
    {
        if (context.Message is ArticleStored single)
            Receipts.Enqueue(single);
        foreach (var receipt in (context.Message as EventBatch<ArticleStored>)?.Events ?? [])
            Receipts.Enqueue(receipt);
        return Task.CompletedTask;
    }

    Task IPublishObserver.PublishFault<T>(PublishContext<T> context, Exception exception) => Task.CompletedTask;
}
