using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Rendering.Pages;

/// <summary>Evicts the pages that link this build's stylesheet when another build appears.</summary>
[CatchUp(By = "ProcessStateReporter")]
internal sealed class CompareBuilds(OtherBuilds builds, PageEvictor evictor) : IConsumer<ProcessStateReported>
{
    /// <inheritdoc />
    public async Task Consume(ConsumeContext<ProcessStateReported> context)
    {
        if (builds.Record(context.Message))
            await evictor.EvictAsync([PageTags.Site], context.CancellationToken);
    }
}
