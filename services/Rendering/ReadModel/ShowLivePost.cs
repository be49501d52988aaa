using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>Shows, changes or removes a post of a live blog when Storage announces it.</summary>
[CatchUp(By = nameof(ReadModelSync))]
internal sealed class ShowLivePost(LivePostUpdater updater) : IConsumer<LivePostChanged>
{
    /// <inheritdoc />
    public Task Consume(ConsumeContext<LivePostChanged> context) =>
        updater.UpdateAsync([context.Message.Post], isNews: true, context.CancellationToken);
}
