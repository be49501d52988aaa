using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Api;

/// <summary>An entry that may not have reached the audit log yet.</summary>
/// <param name="Id">Id of the act.</param>
/// <param name="Sender">Its actor.</param>
/// <param name="Action">The kind of act.</param>
/// <param name="Subject">Its object.</param>
/// <param name="Time">Time of the act.</param>
/// <param name="Due">Time from which any process of the service publishes it.</param>
public sealed record OpenAct(
    string Id,
    ActSender Sender,
    string Action,
    string? Subject,
    DateTimeOffset Time,
    DateTimeOffset Due
) : ExtensibleRecord, IDocument
{
    internal static readonly DocumentField<OpenAct, DateTimeOffset> ByDue = new(act => act.Due);

    internal static readonly DocumentSchema<OpenAct> Schema = new("openActs", [ByDue])
    {
        Holds = HeldData.Person,
        RetentionReason = "An actor's name waits here for about a minute, on its way to the audit log.",
        IsBackedUp = false,
    };

    internal ActPerformed ToEvent() =>
        new()
        {
            Id = Guid.Parse(Id),
            Action = Action,
            SubjectId = Subject,
            KeyId = Sender.KeyId,
            ActorId = Sender.ActorId,
            By = Sender.Name,
            PerformedAt = Time,
        };
}
