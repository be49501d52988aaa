using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Newsroom.Access;
using Broadsheet.Stores.Documents;
using MassTransit;

namespace Broadsheet.Newsroom.Audit;

/// <summary>Writes the acts of API keys into the audit log.</summary>
[CatchUp(NotNeeded = "The act is done, and versions of articles and settings name their author too.")]
internal sealed class RecordAct(DocumentCollection<AuditEntry> entries) : IConsumer<ActPerformed>
{
    public Task Consume(ConsumeContext<ActPerformed> context)
    {
        var act = context.Message;
        var url = act.Action.Split('.') switch
        {
            ["article", not "erased"] => $"/newsroom/articles/{act.SubjectId}",
            ["theme", _] => "/newsroom/settings/design",
            ["settings", _] => "/newsroom/settings/history",
            ["members", not "erased"] => $"/newsroom/members/{act.SubjectId}",
            _ => null,
        };
        var entry = new AuditEntry(
            act.Id.ToString("N"),
            act.PerformedAt,
            Actor.KeyPrefix + act.KeyId,
            act.By,
            act.Action,
            act.SubjectId,
            url
        );
        return entries.UpsertAsync(entry.Id, known => known ?? entry, context.CancellationToken);
    }
}
