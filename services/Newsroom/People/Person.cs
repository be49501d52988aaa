using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.People.Passkeys;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.People;

/// <summary>Somebody who may sign in. Its properties have setters because Identity changes a user in place.</summary>
public sealed record Person : ExtensibleRecord, IDocument
{
    internal static readonly DocumentField<Person, string?> ByOidcSubject = new(person => person.OidcSubject);

    internal static readonly DocumentSchema<Person> Schema = new("people")
    {
        Holds = HeldData.Person,
        People =
        [
            new(
                PersonKind.Staff,
                subject => new(Person.ById.Is(subject.Id)),
                person => person.Invited ?? default,
                person => new
                {
                    person.Email,
                    person.Name,
                    Role = $"{person.Role}",
                    person.Sections,
                    person.Language,
                    person.DisabledAt,
                    person.OidcSubject,
                    Passkeys = person.Passkeys.Select(passkey => passkey.Name),
                }
            ),
        ],
    };

    /// <summary>See <see cref="DeriveId"/>.</summary>
    public required string Id { get; init; }

    public required string Email { get; init; }

    public required string Name { get; set; }

    [JsonConverter(typeof(JsonStringEnumConverter<Role>))]
    public Role Role { get; set; }

    /// <summary>The sections that the person reaches, see <see cref="Site.SectionLimit"/>; null for all.</summary>
    public string? Sections { get; set; }

    /// <summary>Time at which <see cref="Sections"/> was set; null if an earlier release set it.</summary>
    public DateTimeOffset? SectionsSince { get; set; }

    /// <summary>The language of the UI; null for that of the browser.</summary>
    public string? Language { get; set; }

    /// <summary>
    /// Tells the account from an erased one with the same address; null if an earlier release made it.
    /// </summary>
    public DateTimeOffset? Invited { get; init; }

    public bool IsDisabled { get; set; }

    /// <summary>Time at which the person was last disabled. Their earlier share links stay closed.</summary>
    public DateTimeOffset? DisabledAt { get; set; }

    /// <summary>Counts the changes, so that a concurrent one is not overwritten.</summary>
    public int Edits { get; set; }

    public string? PasswordHash { get; set; }

    /// <summary>Only the sessions that have this value are valid.</summary>
    public string? SecurityStamp { get; set; }

    /// <summary>The secret of the authenticator app; null while two-step verification is off.</summary>
    public string? AuthenticatorKey { get; set; }

    public IReadOnlyList<string> RecoveryCodeHashes { get; set; } = [];

    public IReadOnlyList<StoredPasskey> Passkeys { get; set; } = [];

    /// <summary>The OpenID Connect issuer and its subject, with a space between them.</summary>
    public string? OidcSubject { get; set; }

    /// <summary>Hashes of the device cookies of the last browsers in which the person has signed in.</summary>
    public IReadOnlyList<string> DeviceHashes { get; set; } = [];

    /// <inheritdoc cref="Actor.LiveBlogs"/>
    public IReadOnlyList<string> LiveBlogs { get; set; } = [];

    public bool IsChecklistHidden { get; set; }

    /// <summary>Whether the person has switched off the mail about review requests.</summary>
    public bool IsReviewMailOff { get; set; }

    /// <summary>Whether the person has switched off the mail about their returned drafts.</summary>
    public bool IsReturnMailOff { get; set; }

    /// <summary>Whether the person has switched off the mail about assignments, deadlines and mentions.</summary>
    public bool IsPlanningMailOff { get; set; }

    internal string PageUrl => GetPageUrl(Id);

    internal bool IsAdministrator => Role == Role.Administrator && !IsDisabled;

    /// <summary>The id of an e-mail address. Both stores keep ids unique, also when a backup is restored.</summary>
    internal static string DeriveId(string email) => DataSubject.DeriveId(PersonKind.Staff, email);

    internal static string GetPageUrl(string id) => "/newsroom/people/" + id;

    internal DataSubject ToSubject() => new(PersonKind.Staff, Id, Id);

    internal Actor ToActor() =>
        new(Id, Name, (Permissions)Role, Sections) { Language = Language, LiveBlogs = LiveBlogs };
}
