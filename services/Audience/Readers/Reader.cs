using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.People;

namespace Broadsheet.Audience.Readers;

/// <summary>
/// An e-mail address and its choices. The record of an erased or opted-out address stays without the address, so that
/// neither an import nor a restore brings it back.
/// </summary>
internal sealed record Reader : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<Reader, string?> ByEmail = new(reader => reader.Email);
    public static readonly DocumentField<Reader, DateTimeOffset> ByJoined = new(reader => reader.Joined);
    public static readonly DocumentField<Reader, string?> ByMemberId = new(reader => reader.MemberId);
    public static readonly DocumentField<Reader, string> ByNewsletters = new(reader => reader.Newsletters);
    public static readonly DocumentField<Reader, string> ByToken = new(reader => reader.Token);

    public static readonly DocumentField<Reader, string?> BySuppressedIn = new(reader => reader.SuppressedIn);
    public static readonly DocumentField<Reader, string?> BySuppressedFor = new(reader => reader.SuppressedFor);
    public static readonly DocumentField<Reader, DateTimeOffset?> ByLeft = new(reader => reader.Left);
    public static readonly DocumentField<Reader, DateTimeOffset?> BySubscribed = new(reader => reader.Subscribed);
    public static readonly DocumentField<Reader, DateTimeOffset?> ByMoved = new(reader => reader.Moved);
    public static readonly ListIndex<Reader> ByFormer = new("former", reader =>
        reader.Former.SelectMany(address => new[] { address.Token, address.Id })
    );
    public static readonly ListIndex<Reader> ByNewsletter = new("newsletter", reader => reader.ListNewsletters());

    /// <summary>Only members' addresses are indexed, which keeps the import of a large list fast.</summary>
    public static readonly SubstringIndex<Reader> ByMemberAddress = new("member_address", reader =>
        reader.MemberId is null ? null : reader.Email
    );

    public static readonly DocumentSchema<Reader> Schema = new("readers", [ByToken], [ByJoined, Reader.ById])
    {
        AddedIndexes =
        [
            [ByMemberId],
            [BySuppressedIn],
            [ByLeft],
            [ByMoved],
            [BySubscribed],
        ],
        Lists = [ByNewsletter, ByMemberAddress, ByFormer],
        Holds = HeldData.Person,
        // An older backup may have the account at an earlier address.
        People =
        [
            CreateRule(person => Reader.ById.Is(person.Id)),
            CreateRule(person => ByMemberId.Is(person.AccountId)),
        ],
        RetentionReason = "The hash of an address and its suppression stay, so that no import brings it back.",
        IsPermanent = true,
        Merge = ReaderMerge.Merge,
    };

    /// <summary>See <see cref="DeriveId"/>.</summary>
    public required string Id { get; init; }

    /// <summary>The address in lower case; null if only its hash is kept.</summary>
    public string? Email { get; init; }

    /// <summary>The secret in the links of the reader's mails.</summary>
    public string Token { get; init; } = Secrets.CreateToken();

    /// <summary>Language of the edition in which the reader has signed up.</summary>
    public string Language { get; init; } = "";

    /// <summary>Ids of the newsletters that are sent, each between spaces, as release 0.4 searches them.</summary>
    public string Newsletters { get; init; } = "";

    /// <summary>Paths of the sections to which digests are limited; empty for all.</summary>
    public IReadOnlyList<string> Sections { get; init; } = [];

    /// <summary>Null if release 0.4 wrote the record last. Read <see cref="ListChoices"/>.</summary>
    public IReadOnlyList<Choice>? Choices { get; init; }

    public Suppression? Suppression { get; init; }

    /// <summary>Id of the sending whose bounce has suppressed the address.</summary>
    public string? SuppressedIn { get; init; }

    /// <summary>The reply for which it is suppressed; empty if a provider gave none, null before 0.6.</summary>
    public string? SuppressedFor { get; init; }

    /// <summary>Whether the address was not to blame for its last bounce.</summary>
    public bool IsExcused { get; init; }

    /// <summary>Time at which the address was last confirmed or allowed again. Older bounces do not count.</summary>
    public DateTimeOffset? Allowed { get; init; }

    /// <summary>Ids of the recent sendings whose bounces suggest that the address is dead.</summary>
    public IReadOnlyList<string> Failures { get; init; } = [];

    public int MailsSinceFailure { get; init; }

    /// <summary>Time at which the reader last went from no newsletter to some.</summary>
    public DateTimeOffset? Subscribed { get; init; }

    /// <summary>Time at which the reader last ended a newsletter.</summary>
    public DateTimeOffset? Left { get; init; }

    public IReadOnlyList<FormerAddress> Former { get; init; } = [];

    /// <summary>Time at which the reader moved to this address.</summary>
    public DateTimeOffset? Moved { get; init; }

    /// <summary>Id of its account; null if it has none.</summary>
    public string? MemberId { get; init; }

    /// <summary>Whether the address was erased on request. One that has only opted out may still be a member.</summary>
    public bool IsErased { get; init; }

    /// <summary>Time at which an earlier record of this address was erased; null if none was.</summary>
    public DateTimeOffset? LastErased { get; init; }

    public IReadOnlyList<Consent> Consents { get; init; } = [];

    public DateTimeOffset Joined { get; init; } = DateTimeOffset.UnixEpoch;

    public required DateTimeOffset Changed { get; init; }

    /// <summary>The id of an address. Both stores keep ids unique, also when a backup is restored.</summary>
    public static string DeriveId(string email) => DataSubject.DeriveId(PersonKind.Reader, email);

    /// <summary>Selects the subscribers of a newsletter, or of any for null.</summary>
    public static DocumentQuery<Reader> SelectSubscribers(string? newsletter) =>
        newsletter is null ? new(ByNewsletters.IsNot("")) { IsScan = true } : new(ByNewsletter.Has(newsletter));

    /// <summary>The same as a filter, for reading them page by page in the order of their ids.</summary>
    public static DocumentCondition<Reader> IsSubscriberOf(string? newsletter) =>
        newsletter is null ? ByNewsletters.IsNot("") : ByNewsletters.Contains($" {newsletter} ");

    public static Reader Create(string email, string language, DateTimeOffset now) =>
        new()
        {
            Id = DeriveId(email),
            Email = email.ToLowerInvariant(),
            Language = language,
            Choices = [],
            Joined = now,
            Changed = now,
        };

    /// <summary>The known reader, or a new one that keeps the suppression or opt-out of the address.</summary>
    public static Reader Revive(Reader? known, string email, string language, DateTimeOffset now) =>
        known?.Email is not null
            ? known
            : Create(email, language, now) with
            {
                Suppression = known?.Suppression,
                LastErased = known is { IsErased: true } ? known.Changed : null,
                Choices = known?.ListChoices() ?? [],
                Consents = known is { IsErased: false } ? [new(known.Changed, ConsentOrigin.Import, [], null)] : [],
            };

    public string[] ListNewsletters() => Newsletters.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Whether the reader gets a newsletter, or any for null.</summary>
    public bool Gets(string? newsletter) =>
        Newsletters.Contains(newsletter is null ? " " : $" {newsletter} ", StringComparison.Ordinal);

    public IReadOnlyList<Choice> ListChoices() => Choices ?? LegacyChoices.Derive(this);

    /// <summary>The newsletters that the reader wants, also while the address is suppressed.</summary>
    public string[] ListWanted() =>
        [.. ListChoices().Where(choice => choice.IsSubscribed).Select(choice => choice.Newsletter).Order()];

    /// <summary>The ids under which a sending that began at a time may have mailed this reader.</summary>
    public string[] ListIds(DateTimeOffset since) =>
        [.. Former.Where(address => address.Until >= since).Select(address => address.Id).Append(Id).Distinct()];

    /// <summary>The record without the address and all that was known of it, but for a suppression.</summary>
    public Reader Erase(DateTimeOffset now) =>
        new()
        {
            Id = Id,
            Suppression = Suppression,
            Changed = now,
        };

    private static PersonRule<Reader> CreateRule(Func<DataSubject, DocumentCondition<Reader>> find) =>
        new(
            PersonKind.Reader,
            person => new(find(person)),
            reader => reader.Changed,
            reader => new
            {
                reader.Email,
                reader.Joined,
                reader.Consents,
                Choices = reader.ListChoices(),
            }
        )
        {
            Matches = (reader, _) => !reader.IsErased,
            Anonymise = (reader, time) => reader.Erase(time) with { IsErased = true },
        };
}
