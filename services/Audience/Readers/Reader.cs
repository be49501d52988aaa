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
        ],
        Lists = [ByNewsletter, ByMemberAddress],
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

    private const int MaxConsents = 200;

    /// <summary>See <see cref="DeriveId"/>.</summary>
    public required string Id { get; init; }

    /// <summary>The address in lower case; null if only its hash is kept.</summary>
    public string? Email { get; init; }

    /// <summary>The secret in the links of the reader's mails.</summary>
    public string Token { get; init; } = Secrets.CreateToken();

    /// <summary>Language of the edition in which the reader has signed up.</summary>
    public string Language { get; init; } = "";

    /// <summary>Ids of the newsletters, each between spaces, as release 0.4 stores and searches them.</summary>
    public string Newsletters { get; init; } = "";

    /// <summary>Paths of the sections to which digests are limited; empty for all.</summary>
    public IReadOnlyList<string> Sections { get; init; } = [];

    public Suppression? Suppression { get; init; }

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

    public static Reader Create(string email, string language, DateTimeOffset now) =>
        new()
        {
            Id = DeriveId(email),
            Email = email.ToLowerInvariant(),
            Language = language,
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
                Consents = known is { IsErased: false } ? [new(known.Changed, ConsentOrigin.Import, [], null)] : [],
            };

    public string[] ListNewsletters() => Newsletters.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Whether the reader gets a newsletter, or any for null.</summary>
    public bool Gets(string? newsletter) =>
        Newsletters.Contains(newsletter is null ? " " : $" {newsletter} ", StringComparison.Ordinal);

    /// <summary>The reader with exactly these newsletters. A suppressed address has none.</summary>
    public Reader Choose(IEnumerable<string> ids, ConsentOrigin origin, DateTimeOffset now, string? wording = null)
    {
        List<string> chosen = Suppression is null && Email is not null ? [.. ids.Distinct().Order()] : [];
        var joined = string.Concat(chosen.Select(id => $" {id} "));
        return joined == Newsletters && wording is null
            ? this
            : this with
            {
                Newsletters = joined,
                Consents = [.. Consents.TakeLast(MaxConsents - 1), new(now, origin, chosen, wording)],
                Changed = now,
            };
    }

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
            }
        )
        {
            Matches = (reader, _) => !reader.IsErased,
            Anonymise = (reader, time) => reader.Erase(time) with { IsErased = true },
        };
}
