using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Audit;

/// <summary>One action in the audit log.</summary>
/// <param name="Id">Ids sort by time. Send one as <c>before</c> to get the older entries.</param>
/// <param name="Time">Time at which the action was taken.</param>
/// <param name="ActorId">
/// Id of the person, or <c>key:</c> and the id of an API key. The parameter <c>actor</c> filters by it.
/// </param>
/// <param name="ActorName">The name of the person or key at that time; empty once the person is erased.</param>
/// <param name="Action">The kind of action, like <c>draft.published</c> or <c>person.disabled</c>.</param>
/// <param name="Subject">Headline or name of the thing that was acted on.</param>
/// <param name="Url">Path of that thing's page in the newsroom.</param>
public sealed record AuditEntry(
    string Id,
    DateTimeOffset Time,
    string ActorId,
    string ActorName,
    string Action,
    string? Subject,
    string? Url
) : ExtensibleRecord, IDocument
{
    internal static readonly DocumentField<AuditEntry, string> ByAction = new(entry => entry.Action);
    internal static readonly DocumentField<AuditEntry, string> ByActorId = new(entry => entry.ActorId);
    internal static readonly DocumentField<AuditEntry, string?> ByUrl = new(entry => entry.Url);

    internal static readonly DocumentSchema<AuditEntry> Schema = new("audit", [ByActorId, AuditEntry.ById])
    {
        AddedIndexes =
        [
            [ByUrl],
        ],
        Holds = HeldData.Article | HeldData.Person,
        People = AuditPrivacy.CreateRules(),
        RetentionReason = "Acts stay without their actor, so that the log is whole.",
        IsPermanent = true,
        IsJournaled = true,
        // An erasure on either site holds.
        Merge = (known, restored) => restored.Subject is null || known.Subject is not null ? restored : known,
    };
}
