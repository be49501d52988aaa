using Broadsheet.Site;
using Broadsheet.Site.Members;
using Microsoft.Extensions.Options;
using Stripe;
using Stripe.Checkout;
using Portal = Stripe.BillingPortal;

namespace Broadsheet.Audience.Payments;

/// <summary>Opens Checkout and the customer portal, where Stripe shows each amount before it charges it.</summary>
internal sealed class StripePages(StripeApi stripe, StripeCatalog catalog, IOptions<SiteOptions> site)
{
    /// <summary>Returns the URL of a new checkout.</summary>
    public async Task<string> CreateCheckoutAsync(
        CheckoutOrder order,
        string? customerId,
        bool hasTrial,
        CancellationToken cancellation
    )
    {
        var metadata = StripeRecords.CreateMetadata(site.Value, order.Plan?.Tier.Id);
        // A donor may have no account, so the payment itself keeps the record.
        if (order is { Interval: null, Consent: { } consent })
            metadata["broadsheet_consent"] = StripeRecords.Shorten($"{consent.Time:u} {consent.Wording}");
        var session = new SessionCreateOptions
        {
            Mode = order.Interval is null ? "payment" : "subscription",
            // New accounts have it on, which makes Stripe the seller and rejects a product without a tax code.
            ManagedPayments = new() { Enabled = false },
            Metadata = metadata,
            Locale = StripeLocales.Choose(order.Language),
            SuccessUrl = site.Value.AddressOf(order.SuccessPath),
            CancelUrl = site.Value.AddressOf(order.CancelPath),
        };
        if (order.SmallPrint is not null)
            session.CustomText = new() { Submit = new() { Message = order.SmallPrint } };
        if (order.Interval is null)
            session.PaymentIntentData = new() { Metadata = metadata };
        else
        {
            session.Customer = customerId;
            session.SubscriptionData = new() { Metadata = metadata };
        }
        if (order.Plan is null)
            AddDonation(session, order);
        else
            await AddPlanAsync(session, order.Plan, hasTrial, cancellation);
        return (await stripe.V1.Checkout.Sessions.CreateAsync(session, cancellationToken: cancellation)).Url;
    }

    /// <summary>Closes the checkouts that a customer has open in other tabs.</summary>
    public async Task ExpireCheckoutsAsync(string customerId, bool sparesDonations, CancellationToken cancellation)
    {
        var query = new SessionListOptions
        {
            Customer = customerId,
            Status = "open",
            Limit = StripeApi.PageSize,
        };
        var open = await StripeApi.OrNullAsync(
            stripe.V1.Checkout.Sessions.ListAsync(query, cancellationToken: cancellation)
        );
        foreach (var session in open?.Data ?? [])
            if (StripeRecords.IsOwn(session, site.Value) && (!sparesDonations || StripeRecords.IsMembership(session)))
                await stripe.V1.Checkout.Sessions.ExpireAsync(session.Id, cancellationToken: cancellation);
    }

    /// <summary>Returns the URL of the page on which a customer cancels, or changes the payment method.</summary>
    public async Task<string> CreatePortalAsync(
        string customerId,
        string returnPath,
        string language,
        CancellationToken cancellation
    )
    {
        var options = new Portal.SessionCreateOptions
        {
            Customer = customerId,
            Configuration = await catalog.EnsurePortalAsync(null, cancellation),
            ReturnUrl = site.Value.AddressOf(returnPath),
            Locale = StripeLocales.Choose(language),
        };
        return (await stripe.V1.BillingPortal.Sessions.CreateAsync(options, cancellationToken: cancellation)).Url;
    }

    /// <summary>
    /// Returns the URL of the page that shows the prorated amount of another plan, and changes to it. Null if the
    /// portal cannot change this subscription.
    /// </summary>
    public async Task<string?> CreateChangeAsync(
        Subscription subscription,
        CheckoutOrder order,
        CancellationToken cancellation
    )
    {
        var item = StripeRecords.GetItem(subscription, site.Value);
        if (TaxBehaviors.FindCurrent(subscription) is not { } behavior)
            return null;
        if (item.Price.TaxBehavior != behavior)
            await SpecifyTaxAsync(subscription, item, behavior, cancellation);

        var price = await catalog.EnsurePriceAsync(order.Plan!, behavior, cancellation);
        var options = new Portal.SessionCreateOptions
        {
            Customer = subscription.CustomerId,
            Configuration = await catalog.EnsurePortalAsync(price, cancellation),
            ReturnUrl = site.Value.AddressOf(order.CancelPath),
            Locale = StripeLocales.Choose(order.Language),
            FlowData = new()
            {
                Type = "subscription_update_confirm",
                SubscriptionUpdateConfirm = new()
                {
                    Subscription = subscription.Id,
                    Items =
                    [
                        new()
                        {
                            Id = item.Id,
                            Price = price.Id,
                            Quantity = 1,
                        },
                    ],
                },
                AfterCompletion = new()
                {
                    Type = "redirect",
                    Redirect = new() { ReturnUrl = site.Value.AddressOf(order.SuccessPath) },
                },
            },
        };
        return (await stripe.V1.BillingPortal.Sessions.CreateAsync(options, cancellationToken: cancellation)).Url;
    }

    // The price itself stays, because others may pay tax on top of it. An equal one causes no invoice.
    private async Task SpecifyTaxAsync(
        Subscription subscription,
        SubscriptionItem item,
        string behavior,
        CancellationToken cancellation
    )
    {
        var tier = StripeRecords.Read(subscription, site.Value)?.Tier;
        var copy = await catalog.EnsureCopyAsync(item.Price, tier, behavior, cancellation);
        var change = new SubscriptionUpdateOptions
        {
            Items =
            [
                new()
                {
                    Id = item.Id,
                    Price = copy.Id,
                    Quantity = item.Quantity,
                },
            ],
            ProrationBehavior = "none",
        };
        await stripe.V1.Subscriptions.UpdateAsync(subscription.Id, change, cancellationToken: cancellation);
    }

    private static void AddDonation(SessionCreateOptions session, CheckoutOrder order)
    {
        var price = new SessionLineItemPriceDataOptions
        {
            Currency = order.Price.Currency.ToLowerInvariant(),
            UnitAmount = order.Price.Amount,
            ProductData = new() { Name = order.Name },
        };
        if (order.Interval is not null)
            price.Recurring = new() { Interval = order.Interval };
        session.SubmitType = "donate";
        session.LineItems = [new() { PriceData = price, Quantity = 1 }];
    }

    private async Task AddPlanAsync(
        SessionCreateOptions session,
        MemberPlan plan,
        bool hasTrial,
        CancellationToken cancellation
    )
    {
        var tax = site.Value.Tax;
        var behavior = tax == TaxMode.Exclusive ? TaxBehaviors.Exclusive : TaxBehaviors.Inclusive;
        var price = await catalog.EnsurePriceAsync(plan, behavior, cancellation);
        session.SubmitType = "subscribe";
        session.LineItems = [new() { Price = price.Id, Quantity = 1 }];
        session.AllowPromotionCodes = site.Value.PromotionCodes;
        if (hasTrial && plan.Tier.TrialDays > 0)
            session.SubscriptionData.TrialPeriodDays = plan.Tier.TrialDays;
        if (tax == TaxMode.None)
            return;
        session.AutomaticTax = new() { Enabled = true };
        // The tax of renewals follows from the customer's address.
        session.CustomerUpdate = new() { Address = "auto" };
    }
}
