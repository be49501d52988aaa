using System.Globalization;
using Broadsheet.Contracts;

namespace Broadsheet.Site.Members;

/// <summary>Knows currencies, and the amounts that Stripe charges in them (docs.stripe.com/currencies).</summary>
public static class Currencies
{
    private static readonly Lazy<HashSet<string?>> InUse = new(() =>
        [.. CultureInfo.GetCultures(CultureTypes.SpecificCultures).Select(FindCurrency)]
    );

    public static bool IsInUse(string currency) => InUse.Value.Contains(currency);

    /// <summary>The codes of ISO 4217 that some country uses. A region without a currency has XXX or a sign.</summary>
    public static IEnumerable<string> ListInUse() =>
        InUse.Value.OfType<string>().Where(code => code is { Length: 3 } and not "XXX").Order(StringComparer.Ordinal);

    /// <summary>The largest amount, in the currency's smallest unit.</summary>
    public static long GetMaximum(string? currency) =>
        currency switch
        {
            "IDR" => 999_999_999_999,
            "COP" => 9_999_999_999,
            "INR" => 999_999_999,
            _ => 99_999_999,
        };

    /// <summary>The reason why Stripe would not charge an amount; null if none is known.</summary>
    public static Finding? FindProblem(Money price, Func<Money, string>? format = null)
    {
        format ??= amount => amount.ToString();
        var minimum = price with { Amount = GetMinimum(price.Currency) };
        if (price.Amount < minimum.Amount)
            return new Finding("price.minimum", $"Stripe charges at least {format(minimum)}.");
        var step = price with { Amount = GetStep(price.Currency) };
        return price.Amount % step.Amount == 0
            ? null
            : new Finding("price.step", $"Stripe charges only multiples of {format(step)}.");
    }

    /// <summary>The currency's sign where a reader cannot take it for another, and else its code.</summary>
    internal static string GetSymbol(string currency, CultureInfo culture) =>
        currency switch
        {
            "EUR" => "€",
            "GBP" => "£",
            _ when FindCurrency(culture) == currency => culture.NumberFormat.CurrencySymbol,
            _ => currency,
        };

    private static long GetMinimum(string currency) =>
        currency switch
        {
            "GBP" => 30,
            "AED" or "MYR" or "PLN" or "RON" => 200,
            "DKK" => 250,
            "NOK" or "SEK" => 300,
            "HKD" => 400,
            "MXN" or "THB" => 1000,
            "CZK" => 1500,
            "HUF" => 17_500,
            _ => 50,
        };

    private static long GetStep(string currency) =>
        currency is "ISK" or "UGX" ? 100 : Math.Max(1, Money.GetScale(currency) / 100);

    private static string? FindCurrency(CultureInfo culture)
    {
        try
        {
            return new RegionInfo(culture.Name).ISOCurrencySymbol;
        }
        catch (ArgumentException)
        {
            return null;
        }
    }
}
