using Broadsheet.Contracts;
using MassTransit;

namespace Broadsheet.Hosting.Messaging;

/// <summary>Applies the changed site records that Ingestion announces. Every process gets the event.</summary>
[CatchUp(By = nameof(SiteRecordReplica))]
internal sealed class ApplySiteRecords(SiteRecordUpdater updater)
    : IConsumer<SiteRecordsChanged>,
        IConsumer<MirrorsChanged>
{
    public Task Consume(ConsumeContext<SiteRecordsChanged> context) =>
        updater.ApplyAsync(context.Message.Records, isAnnounced: true, context.CancellationToken);

    public Task Consume(ConsumeContext<MirrorsChanged> context) => updater.ShowMirrorsAsync(context.Message);
}
