using Broadsheet.Audience.Payments;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Account;

/// <summary>Sends readers to Stripe's Checkout and customer portal, and receives them back.</summary>
internal sealed class PaymentForms(
    Visitor visitor,
    OwnAccount account,
    Billing billing,
    StripeApi stripe,
    StripeSync sync,
    SignUpLimits limits,
    AccountPages pages,
    IOptions<SiteOptions> site
)
{
    private AccountVisit Visit => visitor.Visit;

    private string PaidPath => Visit.GetUrl(AccountPaths.Return) + "&paid";

    // Without tiers, signing in is all that joining takes.
    public async Task<IResult> OfferAsync() =>
        site.Value.Tiers is [] ? visitor.Redirect(AccountPaths.Me) : await visitor.ShowAsync(AccountStep.Join);

    public async Task<IResult> JoinAsync(IFormCollection form)
    {
        var (tier, interval) = (site.Value.FindTier(form["tier"]), form["interval"].ToString());
        var amount = interval switch
        {
            "month" => tier?.MonthlyPrice,
            "year" => tier?.YearlyPrice,
            _ => null,
        };
        if (tier is null || amount is null)
            return await visitor.ShowMissingAsync();
        if (visitor.Member is null)
            return visitor.AskToSignIn("join");
        return await CheckOutAsync(
            AccountStep.Join,
            new(
                tier.Name,
                tier.Id,
                new(amount.Value, tier.Currency!),
                interval,
                PaidPath,
                Visit.GetUrl(AccountPaths.Join)
            )
        );
    }

    public async Task<IResult> DonateAsync(IFormCollection form)
    {
        if (
            Money.Parse(form["amount"], site.Value.DonationCurrency!) is not { } amount
            || amount.Amount < Money.GetScale(amount.Currency)
        )
            return await visitor.ShowAsync(AccountStep.Donate, AccountNotice.BadAmount);
        var page = Visit.GetUrl(AccountPaths.Donate);
        if (form["interval"] != "month")
            return await CheckOutAsync(
                AccountStep.Donate,
                new(site.Value.Name, null, amount, null, page + "&thanks", page)
            );
        // A recurring donation needs an account, where it can be cancelled.
        if (visitor.Member is null)
            return visitor.AskToSignIn("donate");
        var name = pages.GetText(Visit.Language, "monthlyDonation");
        return await CheckOutAsync(AccountStep.Donate, new(name, null, amount, "month", PaidPath, page));
    }

    public async Task<IResult> OpenPortalAsync()
    {
        if (visitor.Member!.CustomerId is not { } customer)
            return await visitor.ShowMissingAsync();
        if (!await limits.AllowsStripeVisitAsync(visitor.Member.Id))
            return await account.ShowAsync(AccountNotice.TooMany);
        var url = await stripe.TryAsync<string>(
            async limit => await stripe.CreatePortalAsync(customer, Visit.GetUrl(AccountPaths.Return), limit),
            default
        );
        return url.Ok ? Results.Redirect(url.Value) : await account.ShowAsync(AccountNotice.TryLater);
    }

    /// <summary>
    /// Asks Stripe at once, because the reader is often back before the event. The URL proves nothing.
    /// </summary>
    public async Task<IResult> ReturnAsync(bool isFromCheckout)
    {
        var member = visitor.Member!;
        if (member.CustomerId is { } customer && await limits.AllowsStripeVisitAsync(member.Id))
        {
            if ((await billing.SyncAsync(member.Id, default)).Value is { } current)
                member = current;
            else
                await sync.QueueAsync(customer);
        }
        if (
            isFromCheckout
            && Visit.Article is not null
            && member.Subscriptions.Any(paid => paid.Tier is not null && paid.GivesAccess())
        )
            return Results.Redirect(Visit.GetDestination());
        return visitor.Redirect(AccountPaths.Me, isFromCheckout ? "&done=paid" : "");
    }

    private async Task<IResult> CheckOutAsync(AccountStep step, CheckoutOrder order)
    {
        if (!await limits.AllowsCheckoutAsync(visitor.Context.Connection.RemoteIpAddress))
            return await visitor.ShowAsync(step, AccountNotice.TooMany);
        var url = order.Interval is null
            ? await stripe.TryAsync<string>(
                async limit => await stripe.CreateCheckoutAsync(order, null, limit),
                default
            )
            : await billing.SubscribeAsync(visitor.Member!.Id, visitor.Reader!.Email!, order);
        if (url.Ok)
            return Results.Redirect(url.Value);
        if (url.Problem == Billing.Subscribed)
        {
            // The subscription may have become known only now.
            await visitor.IdentifyAsync(visitor.Context);
            return await (
                visitor.Member is null ? visitor.ShowMissingAsync() : account.ShowAsync(AccountNotice.Subscribed)
            );
        }
        var isBadAmount = order.Tier is null && url.Problem.Status == StatusCodes.Status400BadRequest;
        return await visitor.ShowAsync(step, isBadAmount ? AccountNotice.BadAmount : AccountNotice.TryLater);
    }
}
