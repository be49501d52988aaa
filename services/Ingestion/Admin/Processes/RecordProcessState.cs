using Broadsheet.Contracts;
using Broadsheet.Hosting;
using MassTransit;

namespace Broadsheet.Ingestion.Admin.Processes;

/// <summary>Records the state that a process reports.</summary>
internal sealed class RecordProcessState(ProcessRegistry registry, IConfiguration configuration)
    : IConsumer<ProcessStateReported>
{
    public Task Consume(ConsumeContext<ProcessStateReported> context)
    {
        // A newsroom whose URL is not configured is no part of the site.
        if (context.Message.Service != ServiceOptions.NewsroomName || configuration.HasNewsroom())
            registry.Record(context.Message);
        return Task.CompletedTask;
    }
}
