using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.Sessions;

namespace Broadsheet.Newsroom.People.Links;

/// <summary>
/// A mailed link that sets a new password. It is no <see cref="OneTimeLink"/>, because anybody can cause one: it must
/// neither replace an administrator's recovery link nor have its power.
/// </summary>
/// <param name="Id">The id of the person, so that a newer link replaces an older one.</param>
/// <param name="TokenHash">Hash of the secret in the URL.</param>
/// <param name="StampHash">Hash of the person's security stamp, so that a new password ends the link.</param>
/// <param name="Issued">Time at which it was mailed.</param>
public sealed record PasswordResetLink(string Id, string TokenHash, string StampHash, DateTimeOffset Issued)
    : ExtensibleRecord,
        IDocument
{
    internal static readonly DocumentField<PasswordResetLink, string> ByTokenHash = new(link => link.TokenHash);

    internal static readonly DocumentSchema<PasswordResetLink> Schema = new("passwordResets", [ByTokenHash])
    {
        Holds = HeldData.Person,
        People =
        [
            new(
                PersonKind.Staff,
                person => new(PasswordResetLink.ById.Is(person.Id)),
                link => link.Issued,
                link => new { link.Issued }
            ),
        ],
        IsBackedUp = false,
    };

    internal DateTimeOffset Expires => Issued.AddHours(1);

    internal bool IsValidFor(Person person, DateTimeOffset now) =>
        now < Expires
        && StampHash == Tokens.Hash(person.SecurityStamp ?? "")
        && !person.IsDisabled
        && !(person.DisabledAt >= Issued);
}
