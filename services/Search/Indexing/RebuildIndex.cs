using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Search.Indexing;

/// <summary>Reads all articles into the index again when an operator asks for it.</summary>
[CatchUp(NotNeeded = "The command shows a process that has not begun.")]
internal sealed class RebuildIndex(IndexExportSync sync) : IConsumer<RebuildRequested>
{
    /// <inheritdoc />
    public Task Consume(ConsumeContext<RebuildRequested> context)
    {
        if (context.Message.Service == "search")
            sync.BeginRebuild(context.Message);
        return Task.CompletedTask;
    }
}
