using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>Reads all articles into the read model again when an operator asks for it.</summary>
[CatchUp(NotNeeded = "The command shows a process that has not begun.")]
internal sealed class RebuildReadModel(ReadModelSync sync) : IConsumer<RebuildRequested>
{
    /// <inheritdoc />
    public Task Consume(ConsumeContext<RebuildRequested> context)
    {
        if (context.Message.Service == "rendering")
            sync.RequestRebuild(context.Message);
        return Task.CompletedTask;
    }
}
