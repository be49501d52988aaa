using Broadsheet.Contracts;
using Broadsheet.Site.Members;

namespace Broadsheet.Audience.Members;

/// <summary>
/// A member's row in the last import. The next one applies only what differs from it, so changes made here stay.
/// </summary>
/// <param name="SourceId">The hash of its id and sign-up time in the other system; null if it lacks one.</param>
/// <param name="ReaderId">The hash of its address.</param>
/// <param name="Grants">The tiers for which it does not pay at Stripe.</param>
/// <param name="IsGift">Whether somebody else has paid for those, so that they end.</param>
/// <param name="PaidTier">The tier for which it pays at Stripe.</param>
internal sealed record ImportedRow(
    string? SourceId,
    string ReaderId,
    IReadOnlyList<TierGrant> Grants,
    bool IsGift,
    string? PaidTier
) : ExtensibleRecord
{
    /// <summary>Whether the other system has deleted the member since.</summary>
    public bool IsRemoved { get; init; }

    /// <summary>The last row of an imported member. Release 0.4 kept only its grants.</summary>
    public static ImportedRow Find(Member member)
    {
        var grants = member.Grants.Where(grant => grant.Origin == GrantOrigin.Import).ToList();
        return member.Import
            ?? new(
                null,
                member.ReaderId!,
                grants.ConvertAll(grant => grant with { End = null }),
                grants.Exists(grant => grant.End is not null),
                null
            );
    }

    public bool IsSameAs(ImportedRow? other) =>
        other is not null && Grants.SequenceEqual(other.Grants) && this == other with { Grants = Grants };

    public Member ApplyTo(Member member, DateTimeOffset now)
    {
        var before = Find(member);
        var unchanged = before.IsGift == IsGift ? before.Grants.Intersect(Grants).ToList() : [];
        foreach (var grant in before.Grants.Except(unchanged))
            member = member.Revoke(grant.Tier, grant.Origin);
        // The file lacks the end of a gift, so it gets the longest period that a tier is sold for.
        foreach (var grant in Grants.Except(unchanged))
            member = member.Grant(IsGift ? grant with { End = now.AddYears(1) } : grant);
        return member with
        {
            IsImported = true,
            Import = this,
            ClaimedTier = before.PaidTier == PaidTier ? member.ClaimedTier : PaidTier,
        };
    }
}
