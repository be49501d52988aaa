using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Legal;
using Broadsheet.Rendering.Templates;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Rendering.Newsletters;

/// <summary>The plans that a reader can buy or change to. For an article, only those that open it.</summary>
internal sealed class OfferView(PageContext context, AccountView view, Article? article)
{
    private readonly PriceText prices = new(context.Strings, view.Language);
    private readonly AccountVisit visit = (view.Visit ?? new(view.Language)) with { Plan = null, Next = null };

    public string Title => view.Membership is null ? Strings.BecomeMember : Strings.ChangePlan;

    /// <summary>The plan that the reader has chosen; null if there is none, or it does not open the article.</summary>
    public MemberPlan? Chosen => MemberPlan.Find(ListOpening(), view.Visit?.Plan);

    private UiStrings Strings => context.Strings;

    public SafeHtml Render()
    {
        // Tiers that are not for sale are listed if there are no others, since their descriptions may say how to join.
        var sold = ListOpening().FindAll(tier => tier.IsSold());
        var cards = (sold is [] ? ListOpening() : sold).Select(RenderTier);
        var held = (view.Member?.Grants ?? []).Select(grant => context.Site.FindTier(grant.Tier)?.Name ?? grant.Tier);
        return Component.Render(
            "offer",
            Strings,
            new
            {
                view,
                article,
                Headline = article is null ? null : new Presentation(article, Strings).LabelledHeadline,
                Chosen,
                Held = held.Distinct().ToList(),
                Choice = RenderChoice(),
                Tiers = SafeHtml.Join(cards),
                NewslettersUrl = context.Site.ListNewsletters(context.Edition.Language) is []
                    ? null
                    : SignUpView.GetUrl(context),
                Consent = LegalView.RenderConsent(context),
                LegalLinks = LegalView.RenderTerms(context),
                IsQuestion = view.Notice is AccountNotice.TierHeld or AccountNotice.EndsEarlier,
                IsForSale = sold.Count > 0 && view.TakesPayments,
                Action = visit.GetUrl(AccountPaths.Join),
                SignInUrl = visit.GetUrl(AccountPaths.SignIn),
            }
        );
    }

    /// <summary>The chosen plan, as each page on the way to the payment repeats it.</summary>
    public SafeHtml RenderChoice()
    {
        if (Chosen is not { } plan)
            return SafeHtml.None;
        return Component.Render(
            "offer-choice",
            Strings,
            new
            {
                plan.Tier.Name,
                Price = prices.RenderPrice(plan.Price, plan.PeriodsPerYear),
                Url = visit.GetUrl(AccountPaths.Join),
                Terms = RenderTerms(plan.Tier),
            }
        );
    }

    private List<TierOptions> ListOpening() => context.Site.Tiers.FindAll(tier => tier.Opens(article?.RestrictedTo));

    private SafeHtml RenderTerms(TierOptions tier) =>
        prices.RenderTerms(
            tier,
            view.Membership?.IsTaxAdded ?? (context.Site.Tax == TaxMode.Exclusive),
            hasTrial: !view.HasSubscribed && view.Membership is null
        );

    private SafeHtml RenderTier(TierOptions tier)
    {
        var plans = tier.ListPlans()
            .Select(plan => new
            {
                plan.Interval,
                Label = prices.RenderPlan(plan, view.Membership),
                CurrentPrice = view.Membership is { } current && plan.Matches(current)
                    ? prices.RenderPrice(current.Price, current.PeriodsPerYear)
                    : SafeHtml.None,
            });
        return Component.Render(
            "offer-tier",
            Strings,
            new
            {
                tier,
                plans,
                view.TakesPayments,
                Terms = RenderTerms(tier),
                Action = visit.GetUrl(AccountPaths.Join),
            }
        );
    }
}
