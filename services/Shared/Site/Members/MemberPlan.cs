namespace Broadsheet.Site.Members;

/// <summary>A tier at one of its prices.</summary>
/// <param name="Tier">The tier.</param>
/// <param name="Interval"><c>month</c> or <c>year</c>.</param>
/// <param name="Price">The price of one period.</param>
public sealed record MemberPlan(TierOptions Tier, string Interval, Money Price)
{
    /// <summary>Its name in URLs, such as <c>supporter.year</c>.</summary>
    public string Id => $"{Tier.Id}.{Interval}";

    public int PeriodsPerYear => Interval == "year" ? 1 : 12;

    /// <summary>The plan with an id; null if it is not for sale.</summary>
    public static MemberPlan? Find(IEnumerable<TierOptions> tiers, string? id) =>
        tiers.SelectMany(tier => tier.ListPlans()).FirstOrDefault(plan => plan.Id == id);

    /// <summary>Whether a subscription is to this plan. One that costs nothing, as Ghost gives them, is not.</summary>
    public bool Matches(PaidSubscription paid) =>
        paid.Tier == Tier.Id && paid.PeriodsPerYear == PeriodsPerYear && paid.Price.Amount > 0;
}
