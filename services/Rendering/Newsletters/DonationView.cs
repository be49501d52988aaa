using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Rendering.Newsletters;

/// <summary>The form for a donation, with the question about an amount that can be read in two ways.</summary>
internal sealed class DonationView(PageContext context, AccountView view)
{
    private UiStrings Strings => context.Strings;

    private AccountVisit Visit => view.Visit ?? new(view.Language);

    public SafeHtml Render()
    {
        var signIn = (Visit with { Next = "donate" }).GetUrl(AccountPaths.SignIn);
        var link = SafeHtml.If(view.Member is null && context.Site.HasAccounts(), () =>
            SafeHtml.Format($"<p><a href=\"{signIn}\">{Strings.MonthlyDonation}</a></p>")
        );
        var monthly = SafeHtml.If(view.Member is not null, () =>
            SignUpView.RenderChoice("interval", "month", SafeHtml.Format($"{Strings.MonthlyDonation}"), view.IsMonthly)
        );
        var question = SafeHtml.If(view.Notice == AccountNotice.AmountUnclear, RenderReadings);
        // A field of the type number silently drops the separator that the browser's language does not use.
        return SafeHtml.Format(
            $"""
            {question}<form method="post" action="{Visit.GetUrl(AccountPaths.Donate)}">
            <div class="address"><label>{Strings.Amount} ({context.Site.DonationCurrency})
            <input name="amount" value="{view.Amount}" inputmode="decimal" autocomplete="off" dir="ltr" required>
            </label></div>{monthly}<button>{Strings.Donate}</button></form>{link}
            """
        );
    }

    private SafeHtml RenderReadings()
    {
        var prices = new PriceText(Strings, view.Language);
        var interval = view.IsMonthly ? "month" : "";
        var buttons = TypedAmount.Read(view.Amount, context.Site.DonationCurrency!).Readings.Select(RenderButton);
        return SafeHtml.Format(
            $"""
            <form method="post" action="{Visit.GetUrl(AccountPaths.Donate)}">
            <input type="hidden" name="interval" value="{interval}"><div class="address">{buttons}</div></form>
            """
        );

        SafeHtml RenderButton(Money amount)
        {
            var label = view.IsMonthly ? prices.RenderPrice(amount, 12) : prices.RenderAmount(amount);
            return SafeHtml.Format($"<button name=\"amount\" value=\"{amount.FormatNumber()}\">{label}</button>");
        }
    }
}
