using Broadsheet.Site;
using Broadsheet.Site.Members;
using Stripe;

namespace Broadsheet.Audience.Payments;

/// <summary>Tells the site's own objects from others in the Stripe account, and reads them.</summary>
internal static class StripeRecords
{
    private const string SiteKey = "broadsheet_site";
    private const string TierKey = "broadsheet_tier";

    public static Dictionary<string, string> CreateMetadata(SiteOptions site, string? tier)
    {
        var metadata = new Dictionary<string, string> { [SiteKey] = new Uri(site.Address).IdnHost };
        if (tier is not null)
            metadata[TierKey] = tier;
        return metadata;
    }

    public static bool IsOwn(IHasMetadata record, SiteOptions site) =>
        record.Metadata?.GetValueOrDefault(SiteKey) == new Uri(site.Address).IdnHost;

    /// <summary>Reads a subscription of a member's customer. Null if it has ended, or is for another product.</summary>
    public static PaidSubscription? Read(Subscription subscription, SiteOptions site)
    {
        if (subscription.Status is "canceled" or "incomplete_expired")
            return null;
        var items = subscription.Items.Data;
        // The host is not compared, so that subscriptions outlast a change of the site's domain.
        var item = items.Find(one => FindTier(one) is not null)
            ?? (subscription.Metadata?.ContainsKey(SiteKey) == true ? items.FirstOrDefault() : null);
        if (item is null)
            return null;
        var (price, periodEnd) = (item.Price, ToTime(item.CurrentPeriodEnd));
        var intervals = price.Recurring.Interval switch
        {
            "day" => 365.0,
            "week" => 52,
            "month" => 12,
            _ => 1,
        };
        // Stripe announces a cancellation in either of two fields.
        var cancelAt = subscription.CancelAt ?? (subscription.CancelAtPeriodEnd ? item.CurrentPeriodEnd : null);
        return new(
            subscription.Id,
            FindTier(item) ?? subscription.Metadata?.GetValueOrDefault(TierKey),
            subscription.Status,
            new((price.UnitAmount ?? 0) * item.Quantity, price.Currency.ToUpperInvariant()),
            intervals / Math.Max(1, price.Recurring.IntervalCount),
            periodEnd,
            cancelAt is { } end ? ToTime(end) : null
        );

        string? FindTier(SubscriptionItem one) =>
            site.Tiers.Find(tier => tier.StripeProducts.Contains(one.Price.ProductId))?.Id;
    }

    /// <summary>Reads a payment with its charge. Null unless it is a donation to this site that has arrived.</summary>
    public static Donation? Read(PaymentIntent payment, SiteOptions site) =>
        IsOwn(payment, site) && payment is { Status: "succeeded", LatestCharge: { } charge }
            ? new(
                payment.Id,
                new(
                    charge.Disputed ? 0 : payment.AmountReceived - charge.AmountRefunded,
                    payment.Currency.ToUpperInvariant()
                ),
                ToTime(payment.Created)
            )
            : null;

    private static DateTimeOffset ToTime(DateTime utc) => new(utc.Ticks, TimeSpan.Zero);
}
