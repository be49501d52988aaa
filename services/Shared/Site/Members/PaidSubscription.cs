using Broadsheet.Contracts;

namespace Broadsheet.Site.Members;

/// <summary>A subscription as Stripe last reported it.</summary>
/// <param name="Id">Its id at Stripe.</param>
/// <param name="Tier">Id of its tier; absent for a recurring donation.</param>
/// <param name="Status">Stripe's word, such as <c>active</c> or <c>unpaid</c>. Stripe may add others.</param>
/// <param name="Price">The price of one period, before discounts.</param>
/// <param name="PeriodsPerYear">12 for a monthly price, 1 for a yearly one.</param>
/// <param name="PeriodEnd">The end of the current period.</param>
/// <param name="CancelAt">Time at which a cancellation takes effect; absent if it renews.</param>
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

    /// <summary>Id of its customer at Stripe; absent until it is read again after an upgrade.</summary>
    public string? Customer { get; init; }

    /// <summary>Whether tax comes on top of its price, and of any plan that it changes to.</summary>
    public bool IsTaxAdded { get; init; }

    /// <summary>Time at which access ends unless an invoice is paid; absent if all are.</summary>
    public DateTimeOffset? PayBy { get; init; }

    /// <summary>Whether Stripe has given up on its last invoice. The status may still be <c>active</c>.</summary>
    public bool HasFailedPayment { get; init; }

    /// <summary>Whether Stripe was told not to collect its payments.</summary>
    public bool IsCollectionPaused { get; init; }

    /// <summary>The tier and period of the last paid invoice, while a later one is unpaid.</summary>
    public TierGrant? LastPaid { get; init; }

    /// <summary>Its status or that of its last invoice, if this release does not know it.</summary>
    public string? UnknownState { get; init; }

    public bool GivesAccess() => Status is "active" or "trialing" or "past_due";

    /// <summary>Whether it ends without another renewal.</summary>
    public bool IsInLastPeriod() => CancelAt <= PeriodEnd;

    /// <summary>The time at which it ends unless Stripe reports a renewal or a payment.</summary>
    public DateTimeOffset GetEnd() => new[] { PeriodEnd + Grace, CancelAt, PayBy }.Min()!.Value;

    /// <summary>Whether a payment is missing. A bank debit that is on its way is not.</summary>
    public bool IsOverdue(DateTimeOffset now) =>
        Status is not ("active" or "trialing") || HasFailedPayment || PayBy <= now;

    /// <summary>Whether it gives nothing and has nothing left to pay, so that a new one may replace it.</summary>
    public bool IsLapsed(DateTimeOffset now) =>
        HasFailedPayment && PayBy <= now && !IsCollectionPaused && !(LastPaid?.End > now);

    /// <summary>Its grants, ended ones included.</summary>
    public IEnumerable<TierGrant> ListGrants()
    {
        if (Tier is not null && GivesAccess())
            yield return new(Tier, GetEnd(), GrantOrigin.Stripe);
        if (LastPaid is not null)
            yield return LastPaid;
    }
}
