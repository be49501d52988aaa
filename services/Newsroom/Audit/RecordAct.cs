using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Newsroom.Access;
using Broadsheet.Stores.Documents;
using MassTransit;

namespace Broadsheet.Newsroom.Audit;

/// <summary>Writes the acts of API keys and operators, and interrupted requests, into the audit log.</summary>
[CatchUp(By = nameof(ActJournal))]
internal sealed class RecordAct(DocumentCollection<AuditEntry> entries) : IConsumer<ActPerformed>
{
    public Task Consume(ConsumeContext<ActPerformed> context)
    {
        var act = context.Message;
        var url = act.Action.Split('.') switch
        {
            ["article", not "erased"] or ["proposal", _] or ["inbox", not "rejected"] =>
                $"/newsroom/articles/{act.SubjectId}",
            ["media", "uploaded" or "changed" or "reconverted"] => $"/newsroom/media/{act.SubjectId}",
            ["theme", _] => "/newsroom/settings/design",
            ["settings", _] => "/newsroom/settings/history",
            ["members", not "erased"] => $"/newsroom/members/{act.SubjectId}",
            _ => null,
        };
        var entry = new AuditEntry(
            act.Id.ToString("N"),
            act.PerformedAt,
            act.ActorId ?? Actor.KeyPrefix + act.KeyId,
            act.By,
            act.Action,
            act.SubjectId,
            url
        );
        return entries.UpsertAsync(entry.Id, known => known ?? entry, context.CancellationToken);
    }
}
