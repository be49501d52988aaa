using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Rendering.Newsletters;

/// <summary>The pages for signing in, the account, tiers, gifts and donations. None needs a script.</summary>
internal sealed class MemberPageView(PageContext context, AccountView view, IReadOnlyList<Article> stories)
{
    private readonly OfferView offer = new(
        context,
        view,
        stories.FirstOrDefault(story => story.Id == view.Visit?.Article)
    );

    private UiStrings Strings => context.Strings;

    private AccountVisit Visit => view.Visit ?? new(view.Language);

    /// <summary>The page. <paramref name="renderChoices"/> makes the form for newsletters from its URL.</summary>
    public (string Title, SafeHtml Content) Render(Func<string, SafeHtml> renderChoices) =>
        view.Step switch
        {
            AccountStep.SignIn when offer.Chosen is not null => (offer.Title, RenderSignIn(Strings.SendCode)),
            AccountStep.SignIn => (Strings.SignIn, RenderSignIn(Strings.SignIn)),
            AccountStep.Code when view.Member is not null => (
                Strings.ChangeAddress,
                RenderCode(Strings.ChangeAddress, AccountPaths.OwnAddress)
            ),
            AccountStep.Code when offer.Chosen is not null => (offer.Title, RenderCode(Strings.ContinueToPayment)),
            AccountStep.Code => (Strings.SignIn, RenderCode(Strings.SignIn)),
            AccountStep.Me => (Strings.Account, RenderAccount(view.Member!, renderChoices)),
            AccountStep.Join => (offer.Title, offer.Render()),
            AccountStep.Gift => (Strings.GiveArticle, RenderGiftOffer()),
            AccountStep.Donate => (
                Strings.Donate,
                view.Notice == AccountNotice.PaymentThanks ? RenderWayHome() : new DonationView(context, view).Render()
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

    private SafeHtml RenderSignIn(string button) =>
        SafeHtml.Format(
            $"{offer.RenderChoice()}<p>{Strings.SignInText}</p>{RenderAddressForm(AccountPaths.SignIn, button)}"
        );

    private SafeHtml RenderCode(string button, string resendPath = AccountPaths.SignIn)
    {
        var proof = view.Token is { } token
            ? SafeHtml.Format($"<input type=\"hidden\" name=\"token\" value=\"{token}\">")
            : SafeHtml.Format(
                $"""
                <label>{Strings.EnterCode}<input name="code" inputmode="numeric" autocomplete="one-time-code"
                maxlength="12" dir="ltr" required></label>
                """
            );
        return SafeHtml.Format(
            $"""
            {offer.RenderChoice()}<p><bdi>{view.Email}</bdi></p>
            <form method="post" action="{Visit.GetUrl(AccountPaths.Code)}&amp;id={view.RequestId}">
            <div class="address">{proof}<button>{button}</button></div></form>
            <details><summary>{Strings.ResendCode}</summary>{RenderAddressForm(resendPath, Strings.SendCode)}</details>
            """
        );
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
        foreach (
            var grant in member.Grants.Where(grant =>
                grant.Origin != GrantOrigin.Stripe || member.Subscriptions.Any(paid => paid.LastPaid == grant)
            )
        )
        {
            var term = grant.End is { } end ? FillDate(Strings.EndsOn, end) : "";
            yield return RenderTier(grant.Tier, SafeHtml.Format($"{term}"));
        }
        var prices = new PriceText(Strings, view.Language);
        var byCustomer = member.Subscriptions.ToLookup(paid => paid.Customer ?? member.StripeCustomer);
        // A customer without a subscription still has invoices, or a product that the site does not know.
        foreach (
            var customer in member
                .StripeCustomers.Union([member.StripeCustomer])
                .OfType<string>()
                .OrderByDescending(byCustomer.Contains)
        )
        {
            foreach (var paid in byCustomer[customer])
                yield return RenderTier(
                    paid.Tier,
                    SafeHtml.Format($"{prices.RenderPrice(paid.Price, paid.PeriodsPerYear)} · {DescribeTerm(paid)}")
                );
            if (view.TakesPayments)
                yield return RenderPortalButton(customer);
        }
        if (context.Site.Tiers.Exists(tier => tier.IsSold() || member.Grants.Count == 0))
        {
            var label = view.Membership is null && member.Grants.Count > 0 ? Strings.ComparePlans : offer.Title;
            yield return RenderLink(Visit.GetUrl(AccountPaths.Join), label);
        }
    }

    private SafeHtml RenderPortalButton(string customer) =>
        SafeHtml.Format(
            $"""
            <form method="post" action="{Visit.GetUrl(AccountPaths.Portal)}&amp;customer={customer}">
            <button>{Strings.ManagePayments}</button></form>
            """
        );

    private string DescribeTerm(PaidSubscription paid) =>
        paid switch
        {
            { HasFailedPayment: true, IsCollectionPaused: false } => Strings.PaymentFailed,
            { Status: not ("active" or "trialing") } => Strings.PaymentDue,
            { CancelAt: { } end } => FillDate(Strings.EndsOn, end),
            { PayBy: not null } => Strings.PaymentDue,
            _ => FillDate(Strings.RenewsOn, paid.PeriodEnd),
        };

    private SafeHtml RenderTier(string? id, SafeHtml terms)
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

    private string FillDate(string text, DateTimeOffset time) =>
        text.Replace("{date}", Strings.FormatDay(time), StringComparison.Ordinal);
}
