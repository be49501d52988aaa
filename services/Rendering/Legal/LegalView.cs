using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Templates;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Legal;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Rendering.Legal;

/// <summary>The links to the legal pages in the footer and in forms.</summary>
internal static class LegalView
{
    public static IEnumerable<LinkModel> ListInFooter(PageContext context, UiStrings strings)
    {
        foreach (var link in context.Legal.ListLinks())
            yield return LinkView.Create(strings.Texts[link.TextKey], link.Url);
        if (SellsSubscriptions(context.Site))
            yield return LinkView.Create(
                strings.Texts["cancelTitle"],
                new AccountVisit(context.Edition.Language).GetUrl(AccountPaths.Cancel),
                SafeHtml.Attribute("rel", "nofollow")
            );
    }

    /// <summary>The link for a form that takes personal data.</summary>
    public static SafeHtml RenderPrivacy(PageContext context, UiStrings strings) =>
        RenderLinks(strings, context.Legal.Privacy);

    /// <summary>The links for a page that offers something for money.</summary>
    public static SafeHtml RenderTerms(PageContext context) =>
        RenderLinks(context.Strings, context.Legal.Terms, context.Legal.Privacy);

    /// <summary>The links for a form that leads to a checkout, with the box if the site requires consent.</summary>
    public static SafeHtml RenderConsent(PageContext context) =>
        Component.Render(
            "legal-consent",
            context.Strings,
            new
            {
                IsRequired = RequiresConsent(context) && context.Legal.HasReadableTerms(context.Records),
                Links = RenderTerms(context),
            }
        );

    /// <summary>The way to cancel that needs no mail. Pages always name it, since a relay may fail unnoticed.</summary>
    public static SafeHtml RenderCancelContact(PageContext context) =>
        Component.Render(
            "cancel-contact",
            context.Strings,
            new
            {
                Address = (context.Legal.PostalAddress ?? "").Split(
                    ['\r', '\n'],
                    StringSplitOptions.RemoveEmptyEntries
                ),
                Imprint = RenderLinks(context.Strings, context.Legal.Imprint),
            }
        );

    public static bool RequiresConsent(PageContext context) =>
        LegalSettings.Record.Read(context.Records).RequiresConsent;

    private static bool SellsSubscriptions(SiteOptions site) =>
        site.Tiers.Exists(tier => tier.IsSold() || tier.StripeProducts.Count > 0)
        || (site.HasDonations() && site.HasAccounts());

    private static SafeHtml RenderLinks(UiStrings strings, params LegalLink?[] pages)
    {
        var links = pages
            .OfType<LegalLink>()
            .Select(link => new { link.Url, Name = strings.Texts[link.TextKey] })
            .ToList();
        return SafeHtml.If(links.Count > 0, () => Component.Render("legal-links", new { links }));
    }
}
