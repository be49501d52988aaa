using Broadsheet.Rendering.Layout;
using Broadsheet.Site.Members;

namespace Broadsheet.Rendering.Views;

/// <summary>Prices and their terms, in the language of a page.</summary>
/// <param name="strings">The page's texts.</param>
/// <param name="language">Its language with the region, which decides the separators.</param>
internal sealed class PriceText(UiStrings strings, string language)
{
    public SafeHtml RenderAmount(Money amount) =>
        SafeHtml.Format($"<bdi>{strings.FormatNumber(amount.Format(language))}</bdi>");

    public SafeHtml RenderPrice(Money price, double periodsPerYear) =>
        periodsPerYear switch
        {
            12 => Fill(strings.PerMonth, price),
            1 => Fill(strings.PerYear, price),
            _ => RenderAmount(price),
        };

    /// <summary>The label of a plan's button: its price, and what a year saves on the reader's monthly price.</summary>
    public SafeHtml RenderPlan(MemberPlan plan, PaidSubscription? current = null)
    {
        var monthly =
            current is { PeriodsPerYear: 12 } && current.Tier == plan.Tier.Id
                ? current.Price.Amount
                : plan.Tier.MonthlyPrice;
        var saving = plan.PeriodsPerYear == 1 ? 12 * monthly - plan.Price.Amount : null;
        var remark = SafeHtml.If(saving > 0, () =>
            SafeHtml.Format($" <small>{Fill(strings.YearlySaving, plan.Price with { Amount = saving!.Value })}</small>")
        );
        return SafeHtml.Format($"<span>{RenderPrice(plan.Price, plan.PeriodsPerYear)}</span>{remark}");
    }

    public SafeHtml RenderTerms(TierOptions tier, bool isTaxAdded, bool hasTrial)
    {
        var terms = new List<string>();
        if (hasTrial && tier.TrialDays is > 0 and var days)
            terms.Add(strings.FreeTrial.Replace("{days}", strings.FormatNumber(days), StringComparison.Ordinal));
        if (isTaxAdded)
            terms.Add(strings.PlusTax);
        return SafeHtml.If(terms.Count > 0 && tier.IsSold(), () =>
            SafeHtml.Format($"<p class=\"small\">{string.Join($" {strings.Texts["separator"]} ", terms)}</p>")
        );
    }

    private SafeHtml Fill(string text, Money price) =>
        SafeHtml.Join(text.Split("{price}").Select(part => SafeHtml.Format($"{part}")), RenderAmount(price).ToString());
}
