using Broadsheet.Contracts;

namespace Broadsheet.Site.Members;

/// <summary>A subscription as Stripe last reported it.</summary>
/// <param name="Id">Its id at Stripe.</param>
/// <param name="Tier">Id of its tier; null for a recurring donation.</param>
/// <param name="Status">Stripe's word, such as <c>active</c> or <c>unpaid</c>. Stripe may add others.</param>
/// <param name="Price">The price of one period, before discounts.</param>
/// <param name="PeriodsPerYear">12 for a monthly price, 1 for a yearly one.</param>
/// <param name="PeriodEnd">The end of the current period.</param>
/// <param name="CancelAt">Time at which a cancellation takes effect; null if it renews.</param>
public sealed record PaidSubscription(
    string Id,
    string? Tier,
    string Status,
    Money Price,
    double PeriodsPerYear,
    DateTimeOffset PeriodEnd,
    DateTimeOffset? CancelAt
) : ExtensibleRecord
{
    // News of a renewal may be late, and nobody who has paid should be locked out meanwhile.
    private static readonly TimeSpan Grace = TimeSpan.FromDays(7);

    public bool GivesAccess() => Status is "active" or "trialing" or "past_due";

    /// <summary>The time at which it ends unless Stripe reports a renewal.</summary>
    public DateTimeOffset GetEnd() => CancelAt < PeriodEnd + Grace ? CancelAt.Value : PeriodEnd + Grace;
}
