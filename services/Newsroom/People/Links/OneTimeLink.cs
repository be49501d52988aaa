using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.People.Links;

/// <summary>A link that creates a person or lets one back in.</summary>
/// <param name="Id">The id of the person, so that a newer link replaces an older one.</param>
/// <param name="TokenHash">Hash of the secret in the URL.</param>
/// <param name="Purpose">The act that it allows.</param>
/// <param name="Email">The person's address; null for the first administrator, who types it.</param>
/// <param name="Grant">The rights of the new person.</param>
/// <param name="Expires">End of its validity.</param>
public sealed record OneTimeLink(
    string Id,
    string TokenHash,
    LinkPurpose Purpose,
    string? Email,
    Grant Grant,
    DateTimeOffset Expires
) : ExtensibleRecord, IDocument
{
    internal static readonly DocumentField<OneTimeLink, DateTimeOffset> ByExpires = new(link => link.Expires);
    internal static readonly DocumentField<OneTimeLink, string?> ByIssuerId = new(link => link.IssuerId);
    internal static readonly DocumentField<OneTimeLink, string> ByTokenHash = new(link => link.TokenHash);

    internal static readonly DocumentSchema<OneTimeLink> Schema = new("links", [ByTokenHash], [ByExpires])
    {
        Holds = HeldData.Person,
        People =
        [
            new(
                PersonKind.Staff,
                person => new(OneTimeLink.ById.Is(person.Id)),
                link => link.Issued ?? default,
                link => new { link.Email, link.Expires }
            ),
        ],
        IsBackedUp = false,
    };

    /// <summary>Id of the actor that issued it. It ends when a person is no administrator any more.</summary>
    public string? IssuerId { get; init; }

    public DateTimeOffset? Issued { get; init; }

    /// <summary>Hash of the person's security stamp, for a recovery link. It ends when the password changes.</summary>
    public string? StampHash { get; init; }

    internal Person CreatePerson(string email, string name) =>
        new()
        {
            Id = Person.DeriveId(email),
            Email = email,
            Name = name,
            Role = Grant.Role,
            Sections = Grant.Sections,
            SectionsSince = Issued,
            Invited = Issued,
        };
}
