using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Rendering.Views;

/// <summary>The end of a restricted article's text. It is the same for all readers of a variant.</summary>
internal static class PaywallView
{
    /// <summary>The class of the element that stands for the members' text. Structured data names it.</summary>
    public const string ClassName = "paywall";

    public static InlineStyle Style { get; } = InlineStyle.Create(EmbeddedAssets.ReadText("paywall.css"));

    public static SafeHtml Render(PageContext context, Article article, PageVariant variant, UiStrings strings)
    {
        if (article.RestrictedTo is not [_, ..] levels || context.IsPreview)
            return SafeHtml.None;
        var language = PageLayout.LangAttributes(strings.Language);
        var visit = new AccountVisit(context.Edition.Language, article.Id);
        if (variant == PageVariant.Whole)
            return SafeHtml.Format(
                $"""
                <p class="small"{language}>{RenderLink(context, visit, AccountPaths.Gift, strings.GiveArticle)}</p>
                <div id="{AccountVisit.WelcomeId}" role="status" tabindex="-1"{language} hidden>{strings.MemberWelcome}
                <a href="#-">{strings.Close}</a></div>
                """
            );
        var tiers = context.Site.Tiers.Where(tier => levels.Contains(tier.Id)).Select(tier => tier.Name).ToList();
        var names = SafeHtml.If(tiers.Count == levels.Count, () =>
            SafeHtml.Format($": <bdi>{string.Join(", ", tiers)}</bdi>")
        );
        var offer =
            variant == PageVariant.Outage
                ? SafeHtml.Format($"<p>{strings.PaywallOutage}</p>")
                : RenderOffer(context, visit, levels, variant == PageVariant.SignedIn, strings);
        return SafeHtml.Format(
            $"<section class=\"{ClassName}\"{language}><h2>{strings.MembersOnly}{names}</h2>{offer}</section>"
        );
    }

    private static SafeHtml RenderOffer(
        PageContext context,
        AccountVisit visit,
        IReadOnlyList<string> levels,
        bool isSignedIn,
        UiStrings strings
    )
    {
        // Nothing is sold for an article that a free account opens.
        var opening = context.Site.Tiers.FindAll(tier => tier.Opens(levels) && !levels.Contains(AccessLevels.Members));
        var plans = SafeHtml.Join(
            opening.Where(tier => tier.IsSold()).Select(tier => RenderTier(context, visit, tier, strings))
        );
        var more = SafeHtml.If(opening.Count > 0, () =>
            RenderLink(context, visit, AccountPaths.Join, plans.IsEmpty ? strings.Membership : strings.ComparePlans)
        );
        var signIn = SafeHtml.If(!isSignedIn, () => RenderLink(context, visit, AccountPaths.SignIn, strings.SignIn));
        var text = isSignedIn ? strings.NotIncluded : strings.PaywallText;
        return SafeHtml.Format($"<p>{text}</p>{plans}<p class=\"ways\">{signIn} {more}</p>");
    }

    private static SafeHtml RenderTier(PageContext context, AccountVisit visit, TierOptions tier, UiStrings strings)
    {
        var isEditionLanguage = strings.Language == context.Strings.Language;
        var prices = new PriceText(strings, isEditionLanguage ? visit.Language : strings.Language);
        var links = tier.ListPlans()
            .Select(plan =>
                RenderLink(context, visit with { Plan = plan.Id }, AccountPaths.Join, prices.RenderPlan(plan))
            );
        return SafeHtml.Format(
            $"""
            <div><h3><bdi>{tier.Name}</bdi></h3><p class="plans">{links}</p>
            {prices.RenderTerms(tier, context.Site.Tax == TaxMode.Exclusive, hasTrial: true)}</div>
            """
        );
    }

    private static SafeHtml RenderLink(PageContext context, AccountVisit visit, string path, string label) =>
        RenderLink(context, visit, path, SafeHtml.Format($"{label}"));

    // Absolute, because mirrors have no accounts.
    private static SafeHtml RenderLink(PageContext context, AccountVisit visit, string path, SafeHtml label) =>
        SafeHtml.If(context.Site.HasAccounts(), () =>
            SafeHtml.Format($"<a href=\"{visit.GetUrl(context.Site.AddressOf(path))}\" rel=\"nofollow\">{label}</a>")
        );
}
