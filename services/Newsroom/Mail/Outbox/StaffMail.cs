using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Mail.Outbox;

/// <summary>A mail that waits to be sent. Its address, words and secret link are added only at that moment.</summary>
/// <param name="Id">The same for a repeated occasion, so that it replaces the mail that still waits.</param>
/// <param name="Kind">Its occasion.</param>
/// <param name="PersonId">Id of the recipient. For a password reset, there may be no such person.</param>
/// <param name="DraftPath">Path of the draft's page; null for a password reset.</param>
public sealed record StaffMail(string Id, StaffMailKind Kind, string PersonId, string? DraftPath)
    : ExtensibleRecord,
        IDocument
{
    internal static readonly DocumentField<StaffMail, string> ByPersonId = new(mail => mail.PersonId);
    internal static readonly DocumentField<StaffMail, string?> ByClaim = new(mail => mail.Claim);
    internal static readonly DocumentField<StaffMail, DateTimeOffset> ByDue = new(mail => mail.Due);

    // A restored backup must not send mail again.
    internal static readonly DocumentSchema<StaffMail> Schema = new("staffMail", [ByDue])
    {
        Retry = new(time => new(ByDue.GreaterThan(time)), (mail, now) => mail with { Due = now }),
        Holds = HeldData.Person,
        People =
        [
            new(
                PersonKind.Staff,
                person => new(ByPersonId.Is(person.Id)) { IsScan = true },
                mail => mail.Queued,
                mail => new { Kind = $"{mail.Kind}", mail.Queued }
            ),
        ],
        IsBackedUp = false,
    };

    /// <summary>Name of the person or key that asked for the review or returned the draft.</summary>
    public string? ActorName { get; init; }

    /// <summary>Name of the draft's section, if the site lists it.</summary>
    public string? Section { get; init; }

    /// <summary>The UI text after <c>staffMail.</c>, for a feature's own request; null for that of its kind.</summary>
    public string? Topic { get; init; }

    /// <summary>The facts that the text of its topic lists, in place of an actor.</summary>
    public string? Details { get; init; }

    /// <summary>The deadline of the draft, if the mail names it.</summary>
    public DateTimeOffset? Deadline { get; init; }

    /// <summary>True if it also goes to people who have switched notices off.</summary>
    public bool? IsMandatory { get; init; }

    public DateTimeOffset Queued { get; init; }

    /// <summary>Time of the next attempt. While it is claimed, the time at which its process counts as dead.</summary>
    public DateTimeOffset Due { get; init; }

    /// <summary>Number of failed attempts.</summary>
    public int Failures { get; init; }

    /// <summary>Identifies the attempt that is under way; null while it waits.</summary>
    public string? Claim { get; init; }

    internal static StaffMail Create(StaffMailKind kind, string personId, string? draftPath = null) =>
        new($"{kind}:{personId}:{draftPath}", kind, personId, draftPath);
}
