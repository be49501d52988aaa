using System.Globalization;
using Broadsheet.Contracts;

namespace Broadsheet.Site.Members;

/// <summary>An amount as Stripe counts it.</summary>
/// <param name="Amount">The number of the currency's smallest units, such as cents.</param>
/// <param name="Currency">An ISO 4217 code in capitals.</param>
public sealed record Money(long Amount, string Currency) : ExtensibleRecord
{
    public static readonly Problem CurrencyAdvice = new Problem(
        "give the currency as three capital letters, such as EUR."
    ).WithCode("currency");

    public static bool IsCurrency(string? code) => code is { Length: 3 } && code.All(char.IsAsciiLetterUpper);

    /// <summary>The number of smallest units in a whole one.</summary>
    public static int GetScale(string currency) =>
        currency switch
        {
            "BIF" or "CLP" or "DJF" or "GNF" or "JPY" or "KMF" or "KRW" or "MGA" => 1,
            "PYG" or "RWF" or "VND" or "VUV" or "XAF" or "XOF" or "XPF" => 1,
            "BHD" or "JOD" or "KWD" or "OMR" or "TND" => 1000,
            _ => 100,
        };

    /// <summary>The number for a form, which <see cref="TypedAmount"/> reads without a question.</summary>
    public string FormatNumber()
    {
        // Three decimals look like thousands.
        var decimals = CountDecimals() == 3 ? 4 : CountDecimals();
        return ToUnits().ToString("F" + decimals, CultureInfo.InvariantCulture);
    }

    /// <summary>The amount as a language writes it, such as <c>1.050,50 €</c>, in ASCII digits.</summary>
    public string Format(string language)
    {
        var culture = FindCulture(language);
        var format = (NumberFormatInfo)culture.NumberFormat.Clone();
        format.CurrencySymbol = Currencies.GetSymbol(Currency, culture);
        // Patterns 2 and 3 are 0 and 1 with a space, which a symbol of letters needs.
        if (format.CurrencyPositivePattern < 2 && format.CurrencySymbol.All(char.IsLetter))
            format.CurrencyPositivePattern += 2;
        return ToUnits().ToString("C" + CountDecimals(), format).Replace(' ', '\u00A0');
    }

    public override string ToString() => $"{FormatNumber()} {Currency}";

    private static CultureInfo FindCulture(string language)
    {
        try
        {
            return CultureInfo.CreateSpecificCulture(language);
        }
        catch (CultureNotFoundException)
        {
            return CultureInfo.InvariantCulture;
        }
    }

    private decimal ToUnits() => (decimal)Amount / GetScale(Currency);

    private int CountDecimals()
    {
        if (decimal.IsInteger(ToUnits()))
            return 0;
        return decimal.IsInteger(ToUnits() * 100) ? 2 : 3;
    }
}
