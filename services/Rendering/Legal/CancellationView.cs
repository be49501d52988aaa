using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Templates;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Legal;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Broadsheet.Site.Terms;

namespace Broadsheet.Rendering.Legal;

/// <summary>The page on which a member cancels, and the receipt that both the page and the mail show.</summary>
internal sealed class CancellationView(SiteOptions site, UiStrings strings)
{
    /// <summary>The text that replaces the day of renewal while a cancellation waits; otherwise null.</summary>
    public static string? DescribePending(MemberReport member, PaidSubscription paid, UiStrings strings)
    {
        var pending = member.Cancellations.FirstOrDefault(known => known.IsPending && known.SubscriptionId == paid.Id);
        if (pending is null)
            return null;
        var received = (strings with { NamesZone = false }).FormatDayAndTime(pending.Time);
        return strings.Texts["cancelReceived"].Replace("{date}", received, StringComparison.Ordinal);
    }

    public SafeHtml Render(AccountView view, SafeHtml otherWay)
    {
        var visit = new AccountVisit(view.Language);
        var prices = new PriceText(strings, view.Language);
        var others = view.Member!.Subscriptions.Where(paid => paid.Id != view.Cancellation?.SubscriptionId);
        var subscriptions = others.Select(paid => new
        {
            paid.Id,
            Name = GetName(paid.Tier),
            Price = prices.RenderPrice(paid.Price, paid.PeriodsPerYear),
            Term = DescribePending(view.Member, paid, strings) ?? DescribeTerm(paid),
            HasButton = !view.LacksMail || !paid.IsInLastPeriod(),
            Button = strings.Texts[paid.IsInLastPeriod() ? "cancelResend" : "cancelNow"],
        });
        return Component.Render(
            "cancel",
            strings,
            new
            {
                view.Member.Email,
                Subscriptions = subscriptions.ToList(),
                Receipt = SafeHtml.If(view.Cancellation is not null, () => RenderReceipt(view.Cancellation!)),
                otherWay,
                UnsentId = view is { Notice: AccountNotice.CancelledUnsent, LacksMail: false }
                    ? view.Cancellation?.SubscriptionId
                    : null,
                Action = visit.GetUrl(AccountPaths.Cancel),
                SignOutUrl = (visit with { Next = AccountPaths.CancelErrand }).GetUrl(AccountPaths.SignOut),
            }
        );
    }

    public SafeHtml RenderReceipt(Cancellation cancellation) =>
        Component.Render(
            "cancel-receipt",
            strings,
            new
            {
                Name = GetName(cancellation.Tier),
                Received = (strings with { NamesZone = false }).FormatDayAndTime(cancellation.Time),
                cancellation.IsPending,
                LastDay = strings.FormatDay(cancellation.End),
            }
        );

    private string GetName(string? tier) => site.FindTier(tier)?.Name ?? tier ?? strings.MonthlyDonation;

    private string DescribeTerm(PaidSubscription paid)
    {
        var text = paid.CancelAt is null ? strings.RenewsOn : strings.EndsOn;
        return text.Replace("{date}", strings.FormatDay(paid.CancelAt ?? paid.PeriodEnd), StringComparison.Ordinal);
    }
}
