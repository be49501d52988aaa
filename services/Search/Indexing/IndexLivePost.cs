using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Search.Indexing;

/// <summary>Makes the words of a post of a live blog searchable, or removes them, when Storage announces it.</summary>
[CatchUp(By = nameof(IndexExportSync))]
internal sealed class IndexLivePost(LivePostIndexer indexer) : IConsumer<LivePostChanged>
{
    /// <inheritdoc />
    public Task Consume(ConsumeContext<LivePostChanged> context) =>
        indexer.IndexAsync(context.Message.Post, context.CancellationToken);
}
