using System.Security.Cryptography;
using System.Text;
using Broadsheet.Audience.Readers;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Stripe;

namespace Broadsheet.Audience.Payments;

/// <summary>Tells the site's own objects from others in the Stripe account, and reads them.</summary>
internal static class StripeRecords
{
    private const string SiteKey = "broadsheet_site";
    private const string TierKey = "broadsheet_tier";
    private const string ProductPrefix = "broadsheet";

    // A bank debit can take three weeks, and Stripe retries a card for two.
    private static readonly TimeSpan PaymentTerm = TimeSpan.FromDays(21);

    /// <summary>A value that fits Stripe's metadata. A longer one is cut, and ends in a hash of the whole.</summary>
    public static string Shorten(string value)
    {
        const int MaxLength = 500;
        if (value.Length <= MaxLength)
            return value;
        var end = "… sha256:" + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(value)));
        var kept = MaxLength - end.Length;
        return value[..(char.IsHighSurrogate(value[kept - 1]) ? kept - 1 : kept)] + end;
    }

    public static Dictionary<string, string> CreateMetadata(SiteOptions site, string? tier)
    {
        var metadata = new Dictionary<string, string> { [SiteKey] = new Uri(site.Address).IdnHost };
        if (tier is not null)
            metadata[TierKey] = tier;
        return metadata;
    }

    public static bool IsOwn(IHasMetadata record, SiteOptions site) =>
        ListHosts(site).Contains(record.Metadata?.GetValueOrDefault(SiteKey));

    public static bool IsMembership(IHasMetadata record) => record.Metadata?.ContainsKey(TierKey) == true;

    /// <summary>The id of a tier's product. It names the tier, so no record of it can get lost.</summary>
    public static string GetProductId(SiteOptions site, string tier) =>
        GetProductId(new Uri(site.Address).IdnHost, tier);

    // The host is not compared, so that a member's subscriptions outlast a change of the site's domain.
    public static string? FindTier(string? productId, SiteOptions site)
    {
        if (site.Tiers.Find(tier => tier.StripeProducts.Contains(productId!)) is { } listed)
            return listed.Id;
        return productId?.Split('_') is [ProductPrefix, _, var id] ? id : null;
    }

    /// <summary>Whether a subscription is to this site, and not to another one with the same Stripe account.</summary>
    public static bool IsForSite(Subscription subscription, SiteOptions site)
    {
        var products = site.Tiers.SelectMany(tier =>
            tier.StripeProducts.Concat(ListHosts(site).Select(host => GetProductId(host, tier.Id)))
        );
        return IsOwn(subscription, site)
            || subscription.Items.Data.Exists(item => products.Contains(item.Price.ProductId));
    }

    public static bool HasEnded(Subscription subscription) => subscription.Status is "canceled" or "incomplete_expired";

    public static bool IsPaidUp(Subscription subscription) => subscription.LatestInvoice?.Status is null or "paid";

    public static SubscriptionItem GetItem(Subscription subscription, SiteOptions site) =>
        subscription.Items.Data.Find(item => FindTier(item.Price.ProductId, site) is not null)
        ?? subscription.Items.Data[0];

    /// <summary>Reads a subscription of a member's customer. Null if it is for another product.</summary>
    /// <param name="subscription">The subscription.</param>
    /// <param name="site">The site.</param>
    /// <param name="known">The copy so far, whose tier stays if the site has removed it with its products.</param>
    public static PaidSubscription? Read(Subscription subscription, SiteOptions site, PaidSubscription? known = null)
    {
        var item = GetItem(subscription, site);
        var removedTier = site.FindTier(known?.Tier) is null ? known?.Tier : null;
        var tier = FindTier(item.Price.ProductId, site)
            ?? subscription.Metadata?.GetValueOrDefault(TierKey)
            ?? removedTier;
        return tier is not null || subscription.Metadata?.ContainsKey(SiteKey) == true
            ? Describe(subscription, item, tier)
            : null;
    }

    public static PaidSubscription Describe(Subscription subscription, SubscriptionItem item, string? tier)
    {
        var price = item.Price;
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
            tier,
            subscription.Status,
            new((price.UnitAmount ?? 0) * item.Quantity, price.Currency.ToUpperInvariant()),
            intervals / Math.Max(1, price.Recurring.IntervalCount),
            ToTime(item.CurrentPeriodEnd),
            cancelAt is { } end ? ToTime(end) : null
        )
        {
            Customer = subscription.CustomerId,
            UnknownState = StripeStates.FindUnknown(subscription),
            IsTaxAdded = price.TaxBehavior == "exclusive",
            IsCollectionPaused = subscription.PauseCollection is not null,
        };
    }

    /// <summary>Limits a subscription to what its invoices, the newest first, have paid for.</summary>
    public static PaidSubscription ApplyInvoices(
        PaidSubscription paid,
        Subscription subscription,
        List<Invoice> invoices,
        SiteOptions site
    )
    {
        var priceId = GetItem(subscription, site).Price.Id;
        // A change of plan that waits for its payment has not happened, and leaves an unpaid invoice if it never does.
        var unpaid = invoices
            .TakeWhile(invoice => invoice.Status != "paid")
            .Where(invoice =>
                invoice.BillingReason != "subscription_update"
                || FindCharge(invoice)?.Pricing?.PriceDetails?.PriceId == priceId
            )
            .ToList();
        if (unpaid is [])
            return paid;
        var line = FindCharge(invoices.Find(invoice => invoice.Status == "paid"));
        var tier = FindTier(line?.Pricing?.PriceDetails?.Product, site)
            ?? subscription.Metadata?.GetValueOrDefault(TierKey);
        return paid with
        {
            PayBy = unpaid.Min(GetDeadline),
            HasFailedPayment = HasFailed(unpaid[0]),
            LastPaid = line is null || tier is null ? null : new(tier, ToTime(line.Period.End), GrantOrigin.Stripe),
        };
    }

    /// <summary>Reads a payment with its charge. Null unless it is a donation to this site that has arrived.</summary>
    public static Donation? Read(PaymentIntent payment, SiteOptions site, bool isDisputed)
    {
        if (!IsOwn(payment, site) || payment is not { Status: "succeeded", LatestCharge: { } charge })
            return null;
        var kept = isDisputed ? 0 : payment.AmountReceived - charge.AmountRefunded;
        return new(payment.Id, new(kept, payment.Currency.ToUpperInvariant()), ToTime(payment.Created))
        {
            IsTest = !payment.Livemode,
        };
    }

    private static string GetProductId(string host, string tier) => $"{ProductPrefix}_{Secrets.Hash(host)[..8]}_{tier}";

    // Objects at Stripe name the host that the site had when it made them.
    private static IEnumerable<string> ListHosts(SiteOptions site) =>
        site.GetAddresses()
            .AllFormer.Select(url => new Uri(url))
            .Where(url => !url.IsLoopback)
            .Append(new(site.Address))
            .Select(url => url.IdnHost);

    private static bool HasFailed(Invoice invoice) => invoice.Status is "void" or "uncollectible";

    private static DateTimeOffset GetDeadline(Invoice invoice) =>
        HasFailed(invoice) ? ToTime(invoice.Created) : ToTime(invoice.DueDate ?? invoice.Created) + PaymentTerm;

    // The other lines of a proration are credits.
    private static InvoiceLineItem? FindCharge(Invoice? invoice) =>
        invoice?.Lines?.Data.FindLast(line => line.Amount > 0);

    public static DateTimeOffset ToTime(DateTime utc) => new(utc.Ticks, TimeSpan.Zero);
}
