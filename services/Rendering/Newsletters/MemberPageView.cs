using Broadsheet.Contracts;
using Broadsheet.Rendering.Comments;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Legal;
using Broadsheet.Rendering.Templates;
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

    private bool IsCancelling => Visit.Next == AccountPaths.CancelErrand;

    private string CancelTitle => Strings.Texts["cancelTitle"];

    /// <summary>The page. <paramref name="renderChoices"/> makes the form for newsletters from its URL.</summary>
    public (string Title, SafeHtml Content) Render(Func<string, SafeHtml> renderChoices) =>
        view.Step switch
        {
            AccountStep.SignIn when offer.Chosen is not null => (offer.Title, RenderSignIn(Strings.SendCode)),
            AccountStep.SignIn when IsCancelling => (CancelTitle, RenderSignIn(Strings.SendCode)),
            AccountStep.SignIn => (Strings.SignIn, MentionComment(RenderSignIn(Strings.SignIn))),
            AccountStep.Code when view.Member is not null => (
                Strings.ChangeAddress,
                RenderCode(Strings.ChangeAddress, AccountPaths.OwnAddress)
            ),
            AccountStep.Code when offer.Chosen is not null => (
                offer.Title,
                RenderCode(LegalView.RequiresConsent(context) ? Strings.SignIn : Strings.ContinueToPayment)
            ),
            AccountStep.Code when IsCancelling => (CancelTitle, RenderCode(Strings.SignIn)),
            AccountStep.Code => (Strings.SignIn, MentionComment(RenderCode(Strings.SignIn))),
            AccountStep.Me => (Strings.Account, RenderAccount(view.Member!, renderChoices)),
            AccountStep.Join => (offer.Title, offer.Render()),
            AccountStep.Cancel => (CancelTitle, RenderCancellation()),
            AccountStep.Gift => (Strings.GiveArticle, RenderGiftOffer()),
            AccountStep.Donate => (
                Strings.Donate,
                view.Notice == AccountNotice.PaymentThanks ? RenderWayHome() : new DonationView(context, view).Render()
            ),
            _ => (Strings.Account, RenderWayHome()),
        };

    private static SafeHtml RenderLink(string url, string label) =>
        Component.Render("account-link", new { url, label });

    private SafeHtml MentionComment(SafeHtml form) => SafeHtml.Join([CommentLinks.RenderKept(Visit, Strings), form]);

    private SafeHtml RenderCancellation() =>
        new CancellationView(context.Site, Strings).Render(view, LegalView.RenderCancelContact(context));

    private SafeHtml RenderWayHome() => RenderLink(context.Edition.Home, Strings.Home);

    private SafeHtml RenderAddressForm(string path, string button) =>
        Component.Render(
            "member-address",
            Strings,
            new
            {
                Action = Visit.GetUrl(path),
                button,
                view.Email,
                AccountPaths.TrapField,
            }
        );

    private SafeHtml RenderSignIn(string button) =>
        Component.Render(
            "member-sign-in",
            Strings,
            new
            {
                Choice = offer.RenderChoice(),
                IsCancelling,
                view.LacksMail,
                IsExplained = view.Notice == AccountNotice.NoMail,
                OtherWay = SafeHtml.If(IsCancelling, () => LegalView.RenderCancelContact(context)),
                Privacy = LegalView.RenderPrivacy(context, Strings),
                Form = RenderAddressForm(AccountPaths.SignIn, button),
            }
        );

    private SafeHtml RenderCode(string button, string resendPath = AccountPaths.SignIn) =>
        Component.Render(
            "member-code",
            Strings,
            new
            {
                Choice = offer.RenderChoice(),
                Action = Visit.GetUrl(AccountPaths.Code),
                view.Email,
                view.RequestId,
                view.Token,
                button,
                Form = RenderAddressForm(resendPath, Strings.SendCode),
            }
        );

    private SafeHtml RenderAccount(MemberReport member, Func<string, SafeHtml> renderChoices)
    {
        var choices = SafeHtml.If(context.Site.Newsletters.Count > 0, () =>
            renderChoices(Visit.GetUrl(AccountPaths.OwnNewsletters))
        );
        var sessions = view.Sessions.Select(session => new
        {
            session.Id,
            session.Device,
            session.IsCurrent,
            LastSeen = TimeElement.Render(session.LastSeen, Strings, exact: true),
        });
        return Component.Render(
            "member-account",
            Strings,
            new
            {
                member.Email,
                choices,
                Membership = SafeHtml.Join(ListMembership(member)),
                Gifts = SafeHtml.Join(view.Gifts.Select(RenderGift)),
                Comments = CommentLinks.RenderInAccount(context),
                Sessions = sessions.ToList(),
                AddressForm = RenderAddressForm(AccountPaths.OwnAddress, Strings.SaveChanges),
                SignOutUrl = Visit.GetUrl(AccountPaths.SignOut),
                ExportUrl = AccountPaths.OwnExport,
                EraseUrl = Visit.GetUrl(AccountPaths.OwnErasure),
            }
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
            yield return RenderTier(grant.Tier, term);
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
                    CancellationView.DescribePending(member, paid, Strings) ?? DescribeTerm(paid),
                    prices.RenderPrice(paid.Price, paid.PeriodsPerYear)
                );
            if (view.TakesPayments)
                yield return RenderPortalButton(customer);
        }
        if (member.Subscriptions.Any(paid => !paid.IsInLastPeriod()))
            yield return RenderLink(Visit.GetUrl(AccountPaths.Cancel), CancelTitle);
        if (context.Site.Tiers.Exists(tier => tier.IsSold() || member.Grants.Count == 0))
        {
            var label = view.Membership is null && member.Grants.Count > 0 ? Strings.ComparePlans : offer.Title;
            yield return RenderLink(Visit.GetUrl(AccountPaths.Join), label);
        }
    }

    private SafeHtml RenderPortalButton(string customer) =>
        Component.Render("member-portal", Strings, new { Action = Visit.GetUrl(AccountPaths.Portal), customer });

    private string DescribeTerm(PaidSubscription paid) =>
        paid switch
        {
            { HasFailedPayment: true, IsCollectionPaused: false } => Strings.PaymentFailed,
            { Status: not ("active" or "trialing") } => Strings.PaymentDue,
            { CancelAt: { } end } => FillDate(Strings.EndsOn, end),
            { PayBy: not null } => Strings.PaymentDue,
            { Status: "trialing" } => FillDate(Strings.TrialUntil, paid.PeriodEnd),
            _ => FillDate(Strings.RenewsOn, paid.PeriodEnd),
        };

    private SafeHtml RenderTier(string? id, string term, SafeHtml price = default)
    {
        var name = context.Site.FindTier(id)?.Name ?? id ?? Strings.MonthlyDonation;
        return Component.Render(
            "member-tier",
            Strings,
            new
            {
                name,
                price,
                term,
            }
        );
    }

    private SafeHtml RenderHeadline(string? id) =>
        stories.FirstOrDefault(story => story.Id == id) is { } article
            ? RenderLink(article.Path!, new Presentation(article, Strings).Headline)
            : SafeHtml.None;

    private SafeHtml RenderGift(GiftLink gift) =>
        Component.Render(
            "member-gift",
            Strings,
            new
            {
                Headline = RenderHeadline(gift.ArticleId),
                Term = FillDate(Strings.EndsOn, gift.End),
                Url = context.Site.AddressOf(gift.GetPath()),
                Action = Visit.GetUrl(AccountPaths.RevokeGift),
                Id = gift.ArticleId,
            }
        );

    private SafeHtml RenderGiftOffer() =>
        Component.Render(
            "member-gift-offer",
            Strings,
            new
            {
                Gift = view.Gifts is [var gift] ? RenderGift(gift) : SafeHtml.None,
                Headline = RenderHeadline(Visit.Article),
                Action = Visit.GetUrl(AccountPaths.Gift),
            }
        );

    private string FillDate(string text, DateTimeOffset time) =>
        text.Replace("{date}", Strings.FormatDay(time), StringComparison.Ordinal);
}
