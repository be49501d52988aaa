using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Publication.Reads;

/// <summary>Stores the gateways' counts by day.</summary>
[CatchUp(NotNeeded = "The counts are estimates.")]
internal sealed class RecordReads(ReadStore reads) : IConsumer<ArticlesRead>
{
    /// <inheritdoc />
    public async Task Consume(ConsumeContext<ArticlesRead> context)
    {
        foreach (var day in context.Message.Days ?? [])
            await reads.RecordAsync(context.Message.Gateway, day, context.CancellationToken, context.Message.CountedAt);
    }
}
