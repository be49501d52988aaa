using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using MassTransit;

namespace Broadsheet.Admin.Processes;

/// <summary>Records the state that a process reports.</summary>
[CatchUp(By = "ProcessStateReporter")]
internal sealed class RecordProcessState(ProcessRegistry registry, ModuleCatalog modules)
    : IConsumer<ProcessStateReported>
{
    public Task Consume(ConsumeContext<ProcessStateReported> context)
    {
        // An optional service whose URL is not configured is no part of the site.
        if (
            !ServiceOptions.Names.Contains(context.Message.Service)
            || modules.Modules.Any(module => module.Service == context.Message.Service)
        )
            registry.Record(context.Message);
        return Task.CompletedTask;
    }
}
