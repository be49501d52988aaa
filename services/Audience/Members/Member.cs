using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Site.Legal;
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

    public static readonly DocumentField<Member, DateTimeOffset> ByJoined = new(member => member.Joined);
    public static readonly DocumentField<Member, DateTimeOffset?> ByAnnounceAt = new(member => member.AnnounceAt);
    public static readonly ListIndex<Member> ByLabel = new("label", MemberLabels.List);

    public static readonly DocumentSchema<Member> Schema = new("members", [ByCustomerId], [ByGiftsExpire])
    {
        AddedIndexes =
        [
            [ByReaderId],
            [ByJoined, Member.ById],
            [ByAnnounceAt],
        ],
        Lists = [ByLabel],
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
                    member.OtherCustomerIds,
                    member.Findings,
                    member.Import,
                    member.TermsConsents,
                    member.Cancellations,
                }
            )
            {
                Matches = (member, _) => member.ReaderId is not null,
                Anonymise = (member, time) => member.Erase(time),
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

    /// <summary>Hashes of its earlier addresses, by which an import finds the author of old comments.</summary>
    public IReadOnlyList<string> FormerReaderIds { get; init; } = [];

    /// <summary>Id of the account that has replaced it after a restore; null if none has.</summary>
    public string? MergedInto { get; init; }

    /// <summary>The grants that do not follow from <see cref="Subscriptions"/>.</summary>
    public IReadOnlyList<TierGrant> Grants { get; init; } = [];

    /// <summary>Id of its first customer at Stripe.</summary>
    public string? CustomerId { get; init; }

    /// <summary>Further customers. Ghost makes several for one member, and each currency needs its own.</summary>
    public IReadOnlyList<string> OtherCustomerIds { get; init; } = [];

    public IReadOnlyList<PaidSubscription> Subscriptions { get; init; } = [];

    /// <summary>Whether it has ever had a subscription to a tier; null until Stripe has been asked.</summary>
    public bool? HasSubscribed { get; init; }

    /// <summary>The discrepancies that only Stripe's records show. <see cref="MemberAudit"/> lists all.</summary>
    public IReadOnlyList<Discrepancy> Findings { get; init; } = [];

    /// <summary>Keys of the discrepancies that an administrator has accepted.</summary>
    public IReadOnlyList<string> Dismissed { get; init; } = [];

    /// <summary>The tier for which it pays according to an import, until Stripe has shown a membership.</summary>
    public string? ClaimedTier { get; init; }

    /// <summary>Its row in the last import; null if there was none, or release 0.4 made it.</summary>
    public ImportedRow? Import { get; init; }

    /// <summary>The state that webhooks were told last.</summary>
    public MemberAnnouncement? Announced { get; init; }

    /// <summary>The next end of a grant, which changes the member without a write.</summary>
    public DateTimeOffset? AnnounceAt { get; init; }

    /// <summary>Whether Stripe still has an earlier address.</summary>
    public bool HasNewAddress { get; init; }

    public bool IsImported { get; init; }

    public IReadOnlyList<TermsConsent> TermsConsents { get; init; } = [];

    public IReadOnlyList<Cancellation> Cancellations { get; init; } = [];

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
    public bool IsSupporter() => CustomerId is not null || Grants.Count > 0 || Findings.Count > 0;

    public List<string> ListCustomers() => CustomerId is null ? [] : [CustomerId, .. OtherCustomerIds];

    public IEnumerable<PaidSubscription> ListSubscriptions(string customerId) =>
        Subscriptions.Where(paid => (paid.Customer ?? CustomerId) == customerId);

    /// <summary>The subscription to a tier that a change of plan applies to; null if there is none.</summary>
    public PaidSubscription? FindMembership(DateTimeOffset now) =>
        Subscriptions
            .Where(paid => paid.Tier is not null && !paid.IsLapsed(now))
            .MaxBy(paid => (paid.Price.Amount > 0, paid.CancelAt is null, paid.GetEnd()));

    public List<TierGrant> ListGrants(DateTimeOffset now) =>
        [
            .. Subscriptions
                .SelectMany(paid => paid.ListGrants())
                .Concat(Grants)
                .Where(grant => grant.End is null || grant.End > now),
        ];

    public List<string> ListTiers(DateTimeOffset now) =>
        [.. ListGrants(now).Select(grant => grant.Tier).Distinct().Order(StringComparer.Ordinal)];

    /// <summary>The empty record. It keeps the hashes by which a later import would bring the person back.</summary>
    public Member Erase(DateTimeOffset time) =>
        new()
        {
            Id = Id,
            Changed = time,
            FormerReaderIds = FormerReaderIds,
            Import = Import?.SourceId is { } source ? new(source, "", [], false, null) : null,
        };

    public Member Accept(TermsConsent consent)
    {
        if (TermsConsents.Any(consent.Repeats))
            return this;
        return this with { TermsConsents = [.. TermsConsents, consent] };
    }

    /// <summary>Adds a cancellation, or replaces its earlier state.</summary>
    public Member RecordCancellation(Cancellation cancellation)
    {
        var others = Cancellations.Where(known =>
            known.SubscriptionId != cancellation.SubscriptionId || known.Time != cancellation.Time
        );
        return this with { Cancellations = [.. others, cancellation] };
    }

    public Member Link(string customerId)
    {
        if (ListCustomers().Contains(customerId))
            return this;
        return CustomerId is null
            ? this with
            {
                CustomerId = customerId,
            }
            : this with
            {
                OtherCustomerIds = [.. OtherCustomerIds, customerId],
            };
    }

    public Member Unlink(string customerId)
    {
        var rest = ListCustomers().FindAll(id => id != customerId);
        return this with
        {
            CustomerId = rest.FirstOrDefault(),
            OtherCustomerIds = [.. rest.Skip(1)],
            Subscriptions = [.. Subscriptions.Except(ListSubscriptions(customerId))],
            Findings = [.. Findings.Where(finding => finding.Customer != customerId)],
        };
    }

    public Member Revoke(string tier, GrantOrigin origin) =>
        this with
        {
            Grants = [.. Grants.Where(grant => grant.Tier != tier || grant.Origin != origin)],
        };

    public Member Grant(TierGrant grant)
    {
        var known = Grants.FirstOrDefault(other => other.Tier == grant.Tier && other.Origin == grant.Origin);
        return this with { Grants = [.. Revoke(grant.Tier, grant.Origin).Grants, NewerFields.Keep(known, grant)] };
    }
}
