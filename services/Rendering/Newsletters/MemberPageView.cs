using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Rendering.Newsletters;

/// <summary>The pages for signing in, the account, tiers, gifts and donations. None needs a script.</summary>
internal sealed class MemberPageView(PageContext context, AccountView view, IReadOnlyList<Article> stories)
{
    private UiStrings Strings => context.Strings;

    private AccountVisit Visit => view.Visit ?? new(view.Language);

    /// <summary>The page. <paramref name="renderChoices"/> makes the form for newsletters from its URL.</summary>
    public (string Title, SafeHtml Content) Render(Func<string, SafeHtml> renderChoices) =>
        view.Step switch
        {
            AccountStep.SignIn => (Strings.SignIn, RenderSignIn()),
            AccountStep.Code => RenderCode(view.Member is null ? Strings.SignIn : Strings.ChangeAddress),
            AccountStep.Me => (Strings.Account, RenderAccount(view.Member!, renderChoices)),
            AccountStep.Join => (Strings.BecomeMember, RenderOffers()),
            AccountStep.Gift => (Strings.GiveArticle, RenderGiftOffer()),
            AccountStep.Donate => (
                Strings.Donate,
                view.Notice == AccountNotice.PaymentThanks ? RenderWayHome() : RenderDonation()
            ),
            _ => (Strings.Account, RenderWayHome()),
        };

    private static SafeHtml RenderLink(string url, string label) =>
        SafeHtml.Format($"<p><a href=\"{url}\">{label}</a></p>");

    private static SafeHtml RenderSection(string heading, params IEnumerable<SafeHtml> parts) =>
        SafeHtml.Join(parts) is { IsEmpty: false } content
            ? SafeHtml.Format($"<h2>{heading}</h2>\n{content}\n")
            : SafeHtml.None;

    private SafeHtml RenderWayHome() => RenderLink(context.Edition.Home, Strings.Home);

    private SafeHtml RenderButton(string path, string label, string id = "") =>
        SafeHtml.Format(
            $"""
            <form method="post" action="{Visit.GetUrl(path)}"><button name="id" value="{id}">{label}</button></form>
            """
        );

    private SafeHtml RenderAddressForm(string path, string button) =>
        SafeHtml.Format(
            $"""
            <form method="post" action="{Visit.GetUrl(path)}"><div class="address"><label>{Strings.EmailAddress}
            <input type="email" name="email" value="{view.Email}" autocomplete="email" maxlength="254" dir="ltr"
            required></label><button>{button}</button></div>
            <input name="{AccountPaths.TrapField}" autocomplete="off" hidden></form>
            """
        );

    private SafeHtml RenderSignIn() =>
        SafeHtml.Format($"<p>{Strings.SignInText}</p>{RenderAddressForm(AccountPaths.SignIn, Strings.SignIn)}");

    private (string, SafeHtml) RenderCode(string title)
    {
        var proof = view.Token is { } token
            ? SafeHtml.Format($"<input type=\"hidden\" name=\"token\" value=\"{token}\">")
            : SafeHtml.Format(
                $"""
                <label>{Strings.EnterCode}<input name="code" inputmode="numeric" autocomplete="one-time-code"
                maxlength="12" dir="ltr" required></label>
                """
            );
        var form = SafeHtml.Format(
            $"""
            <p><bdi>{view.Email}</bdi></p>
            <form method="post" action="{Visit.GetUrl(AccountPaths.Code)}&amp;id={view.RequestId}">
            <div class="address">{proof}<button>{title}</button></div></form>
            """
        );
        return (title, form);
    }

    private SafeHtml RenderAccount(MemberReport member, Func<string, SafeHtml> renderChoices)
    {
        var choices = SafeHtml.If(context.Site.Newsletters.Count > 0, () =>
            renderChoices(Visit.GetUrl(AccountPaths.OwnNewsletters))
        );
        var signOut = RenderButton(AccountPaths.SignOut, Strings.SignOut);
        return SafeHtml.Format(
            $"""
            <div class="entry"><p><bdi>{member.Email}</bdi></p>{signOut}</div>
            {RenderSection(Strings.Membership, ListMembership(member))}
            {RenderSection(Strings.Newsletters, choices)}
            {RenderSection(Strings.GiftLinks, view.Gifts.Select(RenderGift))}
            {RenderSection(Strings.SignIns, view.Sessions.Select(RenderSession))}
            {RenderSection(Strings.ChangeAddress, RenderAddressForm(AccountPaths.OwnAddress, Strings.Save))}
            <p><a href="{AccountPaths.OwnExport}" download>{Strings.ExportData}</a></p>
            <details><summary>{Strings.EraseData}</summary>
            <form method="post" action="{Visit.GetUrl(AccountPaths.OwnErasure)}">
            <p>{Strings.EraseWarning}</p><button>{Strings.EraseData}</button></form></details>
            """
        );
    }

    private IEnumerable<SafeHtml> ListMembership(MemberReport member)
    {
        foreach (var grant in member.Grants.Where(grant => grant.Origin != GrantOrigin.Stripe))
            yield return RenderTier(grant.Tier, grant.End is { } end ? FillDate(Strings.EndsOn, end) : "");
        foreach (var paid in member.Subscriptions)
            yield return RenderTier(
                paid.Tier,
                $"{FormatPrice(paid.Price, paid.PeriodsPerYear)} · {DescribeTerm(paid)}"
            );
        if (member.StripeCustomer is not null && view.TakesPayments)
            yield return RenderButton(AccountPaths.Portal, Strings.ManagePayments);
        if (member.Grants.Count == 0 && context.Site.Tiers.Count > 0)
            yield return RenderLink(Visit.GetUrl(AccountPaths.Join), Strings.BecomeMember);
    }

    private string DescribeTerm(PaidSubscription paid) =>
        paid switch
        {
            { Status: not ("active" or "trialing") } => Strings.PaymentDue,
            { CancelAt: { } end } => FillDate(Strings.EndsOn, end),
            _ => FillDate(Strings.RenewsOn, paid.PeriodEnd),
        };

    private SafeHtml RenderTier(string? id, string terms)
    {
        var name = context.Site.FindTier(id)?.Name ?? id ?? Strings.MonthlyDonation;
        return SafeHtml.Format($"<p><b><bdi>{name}</bdi></b><br><span class=\"small\">{terms}</span></p>");
    }

    private SafeHtml RenderSession(ListedSession session)
    {
        var end = session.IsCurrent ? SafeHtml.None : RenderButton(AccountPaths.SignOut, Strings.SignOut, session.Id);
        return SafeHtml.Format(
            $"""
            <div class="entry"><p><bdi>{session.Device}</bdi>
            <bdi class="small">{Strings.FormatDayAndTime(session.LastSeen)}</bdi></p>{end}</div>
            """
        );
    }

    private SafeHtml RenderHeadline(string? id) =>
        stories.FirstOrDefault(story => story.Id == id) is { } article
            ? RenderLink(article.Path!, article.Headline)
            : SafeHtml.None;

    private SafeHtml RenderGift(GiftLink gift) =>
        SafeHtml.Format(
            $"""
            <div>{RenderHeadline(gift.ArticleId)}<p class="small">{FillDate(Strings.EndsOn, gift.End)}</p>
            <div class="entry"><input value="{context.Site.AddressOf(gift.GetPath())}"
            aria-label="{Strings.CopyLink}" dir="ltr" readonly>
            {RenderButton(AccountPaths.RevokeGift, Strings.Revoke, gift.ArticleId)}</div></div>
            """
        );

    private SafeHtml RenderGiftOffer()
    {
        var content = view.Gifts is [var gift]
            ? RenderGift(gift)
            : SafeHtml.Join([RenderHeadline(Visit.Article), RenderButton(AccountPaths.Gift, Strings.GiveArticle)]);
        return SafeHtml.Format($"<p>{Strings.GiftText}</p>{content}");
    }

    private SafeHtml RenderOffers()
    {
        var signIn = SafeHtml.If(view.Member is null, () =>
            RenderLink(Visit.GetUrl(AccountPaths.SignIn), Strings.SignIn)
        );
        // A site that sells no tier lists them all, since their descriptions may say how to join.
        var sold = context.Site.Tiers.FindAll(tier => (tier.MonthlyPrice ?? tier.YearlyPrice) is not null);
        return SafeHtml.Join([.. (sold is [] ? context.Site.Tiers : sold).Select(RenderOffer), signIn]);
    }

    private SafeHtml RenderOffer(TierOptions tier)
    {
        SafeHtml[] prices = [RenderPrice("month", tier.MonthlyPrice, 12), RenderPrice("year", tier.YearlyPrice, 1)];
        return SafeHtml.Format(
            $"""
            <form class="offer" method="post" action="{Visit.GetUrl(AccountPaths.Join)}">
            <h2><bdi>{tier.Name}</bdi></h2><p><bdi>{tier.Description}</bdi></p>
            <input type="hidden" name="tier" value="{tier.Id}"><div class="address">{prices}</div></form>
            """
        );

        SafeHtml RenderPrice(string interval, long? amount, int periodsPerYear)
        {
            if (amount is null || !view.TakesPayments)
                return SafeHtml.None;
            var label = FormatPrice(new(amount.Value, tier.Currency!), periodsPerYear);
            return SafeHtml.Format($"<button name=\"interval\" value=\"{interval}\">{label}</button>");
        }
    }

    private SafeHtml RenderDonation()
    {
        var signIn = (Visit with { Next = "donate" }).GetUrl(AccountPaths.SignIn);
        var link = SafeHtml.If(view.Member is null && context.Site.HasAccounts(), () =>
            RenderLink(signIn, Strings.MonthlyDonation)
        );
        var monthly = SafeHtml.If(view.Member is not null, () =>
            SignUpView.RenderChoice("interval", "month", SafeHtml.Format($"{Strings.MonthlyDonation}"), false)
        );
        return SafeHtml.Format(
            $"""
            <form method="post" action="{Visit.GetUrl(AccountPaths.Donate)}">
            <div class="address"><label>{Strings.Amount} ({context.Site.DonationCurrency})
            <input type="number" name="amount" min="1" step="any" required></label></div>
            {monthly}<button>{Strings.Donate}</button></form>{link}
            """
        );
    }

    private string FormatPrice(Money price, double periodsPerYear)
    {
        var text = periodsPerYear switch
        {
            12 => Strings.PerMonth,
            1 => Strings.PerYear,
            _ => "{price}",
        };
        return text.Replace("{price}", Strings.FormatNumber(price.ToString()), StringComparison.Ordinal);
    }

    private string FillDate(string text, DateTimeOffset time) =>
        text.Replace("{date}", Strings.FormatDay(time), StringComparison.Ordinal);
}
