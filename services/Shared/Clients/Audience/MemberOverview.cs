using Broadsheet.Site.Members;

namespace Broadsheet.Clients.Audience;

/// <summary>The figures of a site's members. Each sum has one entry for each currency.</summary>
public sealed record MemberOverview
{
    public int Accounts { get; init; }

    /// <summary>The members of each tier, by its id.</summary>
    public required IReadOnlyDictionary<string, int> Tiers { get; init; }

    /// <summary>The price of a month of all memberships that renew, before discounts, fees and tax.</summary>
    public required IReadOnlyList<Money> MonthlyRevenue { get; init; }

    public required IReadOnlyList<Money> MonthlyDonations { get; init; }

    /// <summary>The one-off donations of the last 30 days, less refunds and disputes.</summary>
    public required IReadOnlyList<Money> RecentDonations { get; init; }

    public required IReadOnlyList<Money> AllDonations { get; init; }

    /// <summary>The members who have a subscription or a recurring donation.</summary>
    public int Billed { get; init; }

    /// <summary>The number of discrepancies.</summary>
    public int Attention { get; init; }

    /// <summary>Always empty. The newsroom of release 0.4 requires it during an upgrade.</summary>
    public IReadOnlyList<MemberReport> Unpaid { get; init; } = [];

    /// <inheritdoc cref="Unpaid"/>
    public IReadOnlyList<MemberReport> Unknown { get; init; } = [];

    /// <summary>The customers and payments that are still to be read from Stripe.</summary>
    public long Pending { get; init; }

    public bool HasStripe { get; init; }

    /// <summary>
    /// Whether new subscribers are turned away, because the site was restored and is not released yet.
    /// </summary>
    public bool IsOnHold { get; init; }
}
