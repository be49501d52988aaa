using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Mail.Outbox;

/// <summary>The last failed attempt of the outbox. It names no recipient.</summary>
/// <param name="Time">Time of the attempt.</param>
/// <param name="Kind">The occasion of the mail.</param>
/// <param name="Result">The outcome, and the relay's reason.</param>
/// <param name="IsFinal">Whether the mail was given up.</param>
public sealed record StaffMailFailure(DateTimeOffset Time, StaffMailKind Kind, MailResult Result, bool IsFinal)
    : ExtensibleRecord,
        IDocument
{
    internal const string OnlyId = "last";

    internal static readonly DocumentSchema<StaffMailFailure> Schema = new("staffMailFailures")
    {
        Holds = HeldData.None,
        IsBackedUp = false,
    };

    public string Id { get; init; } = OnlyId;
}
