using Broadsheet.Contracts;

namespace Broadsheet.Site.Members;

/// <summary>Finds currencies and prices that are valid settings, but that readers could not pay.</summary>
public static class PriceWarnings
{
    public static List<string> ListCurrencies(IEnumerable<TierOptions> tiers, string? donationCurrency) =>
        [
            .. tiers
                .Where(tier => tier.IsSold())
                .Select(tier => tier.Currency!)
                .Append(donationCurrency ?? "")
                .Except([""]),
        ];

    /// <summary>One finding for each doubt. Amounts have their currency's code, unless a format is given.</summary>
    public static IEnumerable<Finding> List(
        IReadOnlyList<TierOptions> tiers,
        string? donationCurrency,
        Func<Money, string>? format = null
    )
    {
        foreach (var currency in ListCurrencies(tiers, donationCurrency).Where(code => !Currencies.IsInUse(code)))
            yield return new Finding(
                "price.currency",
                $"No country is known to use the currency {currency}. Check its spelling."
            );
        foreach (var warning in ListUnchargeable(tiers, format))
            yield return warning;
        if (ListCurrencies(tiers, null).Count > 1)
            yield return new Finding(
                "price.mixed",
                "The tiers have different currencies. A member cannot change to a plan in another currency."
            );
    }

    public static IEnumerable<Finding> ListUnchargeable(
        IEnumerable<TierOptions> tiers,
        Func<Money, string>? format = null
    )
    {
        format ??= amount => amount.ToString();
        foreach (var plan in tiers.SelectMany(tier => tier.ListPlans()))
            if (Currencies.FindProblem(plan.Price, format) is { } problem)
                yield return new Finding(
                    "price.unsold",
                    $"{plan.Tier.Name} cannot be sold for {format(plan.Price)}."
                ).Then(problem);
    }
}
