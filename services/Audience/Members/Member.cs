using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Site.Members;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Members;

/// <summary>
/// A reader's account. Its id is random, so it outlasts a change of address and tells the audit log nothing. An erased
/// one stays as an empty record, so that no restore brings it back.
/// </summary>
internal sealed record Member : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<Member, string?> ByReaderId = new(member => member.ReaderId);
    public static readonly DocumentField<Member, string?> ByCustomerId = new(member => member.CustomerId);
    public static readonly DocumentField<Member, DateTimeOffset?> ByGiftsExpire = new(member => member.GiftsExpire);

    public static readonly DocumentSchema<Member> Schema = new("members", [ByCustomerId], [ByGiftsExpire])
    {
        AddedIndexes =
        [
            [ByReaderId],
        ],
        Holds = HeldData.Person,
        People =
        [
            new(
                PersonKind.Reader,
                person => new(Member.ById.Is(person.AccountId)),
                // No later account has the same id.
                _ => DateTimeOffset.MinValue,
                member => new
                {
                    member.Id,
                    member.Joined,
                    member.CustomerId,
                }
            )
            {
                Matches = (member, _) => member.ReaderId is not null,
                Anonymise = (member, time) => new() { Id = member.Id, Changed = time },
            },
        ],
        IsPermanent = true,
        Merge = (known, restored) =>
            known.ReaderId is not null && (restored.ReaderId is null || restored.Changed > known.Changed)
                ? restored
                : known,
    };

    public required string Id { get; init; }

    /// <summary>Id of the reader with its address; null once it is erased.</summary>
    public string? ReaderId { get; init; }

    /// <summary>Id of the account that has replaced it after a restore; null if none has.</summary>
    public string? MergedInto { get; init; }

    /// <summary>The grants that do not follow from <see cref="Subscriptions"/>.</summary>
    public IReadOnlyList<TierGrant> Grants { get; init; } = [];

    /// <summary>Id of its customer at Stripe.</summary>
    public string? CustomerId { get; init; }

    public IReadOnlyList<PaidSubscription> Subscriptions { get; init; } = [];

    /// <summary>Whether Stripe still has an earlier address.</summary>
    public bool HasNewAddress { get; init; }

    /// <summary>Whether Stripe did not know the customer, as with the key of another account or mode.</summary>
    public bool IsUnknownAtStripe { get; init; }

    public bool IsImported { get; init; }

    /// <summary>
    /// The recent gift links, ended ones included. In this record, one atomic write keeps their limit.
    /// </summary>
    public IReadOnlyList<GiftLink> Gifts { get; init; } = [];

    /// <summary>Time from which the oldest gift link is not needed any more.</summary>
    public DateTimeOffset? GiftsExpire { get; init; }

    public DateTimeOffset Joined { get; init; } = DateTimeOffset.UnixEpoch;

    public required DateTimeOffset Changed { get; init; }

    /// <summary>The holder of the right to ask Stripe about this member.</summary>
    public string? LeaseHolder { get; init; }

    public DateTimeOffset LeaseEnd { get; init; } = DateTimeOffset.UnixEpoch;

    /// <summary>Whether it has or had more than a free account.</summary>
    public bool IsSupporter() => CustomerId is not null || Grants.Count > 0;

    public List<TierGrant> ListGrants(DateTimeOffset now) =>
        [
            .. Subscriptions
                .Where(paid => paid.Tier is not null && paid.GivesAccess())
                .Select(paid => new TierGrant(paid.Tier!, paid.GetEnd(), GrantOrigin.Stripe))
                .Concat(Grants)
                .Where(grant => grant.End is null || grant.End > now),
        ];

    public Member Revoke(string tier, GrantOrigin origin) =>
        this with
        {
            Grants = [.. Grants.Where(grant => grant.Tier != tier || grant.Origin != origin)],
        };

    public Member Grant(TierGrant grant) => this with { Grants = [.. Revoke(grant.Tier, grant.Origin).Grants, grant] };
}
