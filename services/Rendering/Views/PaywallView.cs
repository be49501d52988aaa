using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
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
        if (variant == PageVariant.Whole)
            return SafeHtml.Format($"<p class=\"small\"{language}>{Link(AccountPaths.Gift, strings.GiveArticle)}</p>");
        var tiers = context.Site.Tiers.Where(tier => levels.Contains(tier.Id)).Select(tier => tier.Name).ToList();
        var names = SafeHtml.If(tiers.Count == levels.Count, () =>
            SafeHtml.Format($": <bdi>{string.Join(", ", tiers)}</bdi>")
        );
        var join = levels.Contains(AccessLevels.Members)
            ? SafeHtml.None
            : Link(AccountPaths.Join, strings.BecomeMember);
        var offer =
            variant == PageVariant.Outage
                ? SafeHtml.Format($"<p>{strings.PaywallOutage}</p>")
                : SafeHtml.Format(
                    $"<p>{strings.PaywallText}</p><p>{join} {Link(AccountPaths.SignIn, strings.SignIn)}</p>"
                );
        return SafeHtml.Format(
            $"<section class=\"{ClassName}\"{language}><h2>{strings.MembersOnly}{names}</h2>{offer}</section>"
        );

        // Absolute, because mirrors have no accounts.
        SafeHtml Link(string path, string label)
        {
            var url = $"{context.Site.AddressOf(path)}?language={context.Edition.Language}&article={article.Id}";
            return SafeHtml.If(context.Site.HasAccounts(), () =>
                SafeHtml.Format($"<a href=\"{url}\" rel=\"nofollow\">{label}</a>")
            );
        }
    }
}
