using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Rendering.Reads;

/// <summary>Takes the counts of the gateways. Every process gets its own copy of the event.</summary>
[CatchUp(NotNeeded = "The next counts renew the list.")]
internal sealed class RankReads(ReadRanking ranking) : IConsumer<ArticlesRead>
{
    /// <inheritdoc />
    public Task Consume(ConsumeContext<ArticlesRead> context)
    {
        ranking.Apply(context.Message);
        return Task.CompletedTask;
    }
}
