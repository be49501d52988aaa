using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Templates;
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
        var site = context.Site;
        var visit = new AccountVisit(context.Edition.Language, article.Id);
        if (variant == PageVariant.Gift)
            return SafeHtml.None;
        if (variant == PageVariant.Whole)
            return Component.Render(
                "paywall-open",
                strings,
                new { GiftUrl = FindUrl(AccountPaths.Gift), AccountVisit.WelcomeId }
            );

        var names = site.Tiers.Where(tier => levels.Contains(tier.Id)).Select(tier => tier.Name).ToList();
        // Nothing is sold for an article that a free account opens.
        var opening = site.Tiers.FindAll(tier => tier.Opens(levels) && !levels.Contains(AccessLevels.Members));
        var isEditionLanguage = strings.Language == context.Strings.Language;
        var prices = new PriceText(strings, isEditionLanguage ? visit.Language : strings.Language);
        var tiers = opening
            .FindAll(tier => tier.IsSold())
            .ConvertAll(tier => new
            {
                tier.Name,
                Plans = tier.ListPlans()
                    .Select(plan => new { Url = FindUrl(AccountPaths.Join, plan.Id), Label = prices.RenderPlan(plan) }),
                Terms = prices.RenderTerms(tier, site.Tax == TaxMode.Exclusive, hasTrial: true),
            });
        return Component.Render(
            "paywall",
            strings,
            new
            {
                variant,
                tiers,
                Names = names.Count == levels.Count ? names : null,
                SignInUrl = FindUrl(AccountPaths.SignIn),
                JoinUrl = opening is [] ? null : FindUrl(AccountPaths.Join),
            }
        );

        // Absolute, because mirrors have no accounts.
        string? FindUrl(string path, string? plan = null) =>
            site.HasAccounts() ? (visit with { Plan = plan }).GetUrl(site.AddressOf(path)) : null;
    }
}
