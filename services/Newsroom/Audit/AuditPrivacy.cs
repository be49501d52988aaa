using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Newsroom.People;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.People;

namespace Broadsheet.Newsroom.Audit;

/// <summary>Takes an erased person's name, e-mail address and IP addresses out of the audit log.</summary>
internal static class AuditPrivacy
{
    public static PersonRule<AuditEntry>[] CreateRules() =>
        [
            CreateRule(person => new(AuditEntry.ByActorId.Is(person.Id)), RemoveActor),
            CreateRule(person => new(AuditEntry.ByUrl.Is(Person.GetPageUrl(person.Id))), RemoveSubject),
            // An invitation has no page yet, and only its address tells whose it is.
            CreateRule(_ => new(AuditEntry.ByUrl.Is(null), AuditEntry.ByAction.Contains("person.")), RemoveSubject) with
            {
                Matches = (entry, person) => Person.DeriveId(entry.Subject ?? "") == person.Id,
            },
            CreateRule(
                _ => new(AuditEntry.ByUrl.Is(null), AuditEntry.ByAction.Is(ActPerformed.Interrupted)),
                RemoveSubject
            ) with
            {
                Matches = (entry, person) => entry.Subject?.Contains(person.Id, StringComparison.Ordinal) == true,
            },
        ];

    private static PersonRule<AuditEntry> CreateRule(
        Func<DataSubject, DocumentQuery<AuditEntry>> find,
        Func<AuditEntry, AuditEntry> anonymise
    ) =>
        new(
            PersonKind.Staff,
            find,
            entry => entry.Time,
            entry => new
            {
                entry.Time,
                entry.ActorName,
                entry.Action,
                entry.Subject,
            }
        )
        {
            Anonymise = (entry, _) => anonymise(entry),
        };

    // These acts have the actor's own IP address or device as their subject.
    private static AuditEntry RemoveActor(AuditEntry entry) =>
        entry with
        {
            // The id is a hash of the address, which anybody could test and a new account would inherit.
            ActorId = "erased",
            ActorName = "",
            Subject = entry.Action.Split('.')[0] is "signIn" or "account" ? null : entry.Subject,
        };

    private static AuditEntry RemoveSubject(AuditEntry entry) => entry with { Subject = null, Url = null };
}
