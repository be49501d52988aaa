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
    CheckoutTerms terms,
    SubscriptionSeller seller,
    StripeApi stripe,
    StripePages stripePages,
    StripeSync sync,
    SignUpLimits limits,
    AccountPages pages,
    IOptions<SiteOptions> site
)
{
    private AccountVisit Visit => visitor.Visit;

    public string PaidPath => (Visit with { Plan = null }).GetUrl(AccountPaths.Return) + "&paid";

    public async Task<IResult> DonateAsync(IFormCollection form)
    {
        var text = form["amount"].FirstOrDefault();
        var isMonthly = form["interval"] == "month";
        var typed = TypedAmount.Read(text, site.Value.DonationCurrency!);
        if (typed.Value is not { } amount)
            return await RejectAsync(typed.Readings is [] ? AccountNotice.BadAmount : AccountNotice.AmountUnclear);
        if (amount.Amount < Money.GetScale(amount.Currency) || Currencies.FindProblem(amount) is not null)
            return await RejectAsync(AccountNotice.BadAmount);
        var page = Visit.GetUrl(AccountPaths.Donate);
        if (!isMonthly)
            return await CheckOutAsync(
                new(site.Value.Name, null, amount, null, page + "&thanks", page),
                form["terms"],
                RejectAsync
            );
        // A recurring donation needs an account, where it can be cancelled.
        if (visitor.Member is null)
            return visitor.AskToSignIn("donate");
        var name = pages.GetText(Visit.Language, "monthlyDonation");
        return await CheckOutAsync(new(name, null, amount, "month", PaidPath, page), form["terms"], RejectAsync);

        Task<IResult> RejectAsync(AccountNotice notice) =>
            visitor.ShowAsync(
                visitor.CreateView(AccountStep.Donate, notice) with
                {
                    Amount = text,
                    IsMonthly = isMonthly,
                }
            );
    }

    /// <summary>Opens the portal of one of the member's customers, by default of one that is billed.</summary>
    public async Task<IResult> OpenPortalAsync(string? chosen)
    {
        var member = visitor.Member!;
        var customer = chosen ?? member.ListCustomers().MaxBy(id => member.ListSubscriptions(id).Any());
        if (customer is null || !member.ListCustomers().Contains(customer))
            return await visitor.ShowMissingAsync();
        if (!await limits.AllowsStripeVisitAsync(member.Id))
            return await account.ShowAsync(AccountNotice.TooMany);
        var outcome = await stripe.TryAsync<SaleOutcome>(
            async limit =>
                await stripe.FindCustomerAsync(customer, limit) is null
                    ? new SaleOutcome(null, AccountNotice.NoPayments)
                    : new SaleOutcome(
                        await stripePages.CreatePortalAsync(
                            customer,
                            Visit.GetUrl(AccountPaths.Return),
                            Visit.Language,
                            limit
                        )
                    ),
            default
        );
        if (outcome.Value?.Url is { } url)
            return Results.Redirect(url);
        if (outcome.Ok)
            await RefreshAsync();
        return await account.ShowAsync(outcome.Value?.Refusal ?? AccountNotice.TryLater);
    }

    /// <summary>
    /// Asks Stripe at once, because the reader is often back before the event. The URL proves nothing.
    /// </summary>
    public async Task<IResult> ReturnAsync(bool isFromCheckout)
    {
        await RefreshAsync();
        if (!isFromCheckout)
            return visitor.Redirect(AccountPaths.Me);
        var story = (await visitor.FindStoryAsync()).Value;
        return story is not null && visitor.MayRead(story)
            ? Results.Redirect($"{Visit.GetDestination()}#{AccountVisit.WelcomeId}")
            : visitor.Redirect(AccountPaths.Me, "&done=paid");
    }

    /// <summary>Sends the reader to Stripe, or back to the form with <paramref name="reject"/>.</summary>
    public async Task<IResult> CheckOutAsync(
        CheckoutOrder order,
        string? accepted,
        Func<AccountNotice, Task<IResult>> reject
    )
    {
        if (terms.FindRefusal(accepted) is { } notice)
            return await reject(notice);
        if (!await limits.AllowsCheckoutAsync(visitor.Context.Connection.RemoteIpAddress))
            return await reject(AccountNotice.TooMany);
        order = await terms.RecordAsync(order with { Language = Visit.Language }, accepted);
        var outcome = order.Interval is null
            ? await stripe.TryAsync<SaleOutcome>(
                async limit => new SaleOutcome(
                    await stripePages.CreateCheckoutAsync(order, null, hasTrial: false, limit)
                ),
                default
            )
            : await seller.SellAsync(visitor.Member!.Id, visitor.Reader!.Email!, order);
        if (!outcome.Ok)
        {
            var isBadAmount = order.Plan is null && outcome.Problem.Status == StatusCodes.Status400BadRequest;
            return await reject(isBadAmount ? AccountNotice.BadAmount : AccountNotice.TryLater);
        }
        if (outcome.Value.Refusal is not { } refusal)
            return Results.Redirect(outcome.Value.Url!);
        // The subscription may have become known only now.
        await visitor.ReloadAsync();
        return refusal is AccountNotice.TierHeld or AccountNotice.EndsEarlier
            ? await reject(refusal)
            : await account.ShowAsync(refusal);
    }

    private async Task RefreshAsync()
    {
        var member = visitor.Member!;
        if (member.CustomerId is not { } customer || !await limits.AllowsStripeVisitAsync(member.Id))
            return;
        if (!(await billing.SyncAsync(member.Id, default)).Ok)
            await sync.QueueAsync(customer);
        await visitor.ReloadAsync();
    }
}
