using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Audit;

/// <summary>One act in the audit log.</summary>
/// <param name="Id">Sorts by time.</param>
/// <param name="Time">Time of the act.</param>
/// <param name="ActorId">Id of the person or key.</param>
/// <param name="ActorName">Its name at that time; empty once the person is erased.</param>
/// <param name="Action">The kind of act, like <c>draft.published</c>. Its UI text has the prefix <c>audit.</c>.</param>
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
