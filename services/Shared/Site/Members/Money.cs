using System.Globalization;
using Broadsheet.Contracts;

namespace Broadsheet.Site.Members;

/// <summary>An amount as Stripe counts it.</summary>
/// <param name="Amount">The number of the currency's smallest units, such as cents.</param>
/// <param name="Currency">An ISO 4217 code in capitals.</param>
public sealed record Money(long Amount, string Currency) : ExtensibleRecord
{
    /// <summary>Stripe takes eight digits with most payment methods.</summary>
    public const long MaxAmount = 99_999_999;

    public const string CurrencyAdvice = "give the currency as three capital letters, such as EUR.";

    public static bool IsCurrency(string? code) => code is { Length: 3 } && code.All(char.IsAsciiLetterUpper);

    /// <summary>
    /// Reads a number like <c>5</c> or <c>4.50</c>. Null unless the currency has that positive amount.
    /// </summary>
    public static Money? Parse(string? text, string currency) =>
        decimal.TryParse(text?.Trim(), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
        && number <= MaxAmount
        && number * GetScale(currency) is > 0 and <= MaxAmount and var units
        && decimal.IsInteger(units)
            ? new((long)units, currency)
            : null;

    /// <summary>The number of smallest units in a whole one.</summary>
    public static int GetScale(string currency) =>
        currency switch
        {
            "BIF" or "CLP" or "DJF" or "GNF" or "JPY" or "KMF" or "KRW" or "MGA" => 1,
            "PYG" or "RWF" or "VND" or "VUV" or "XAF" or "XOF" or "XPF" => 1,
            "BHD" or "JOD" or "KWD" or "OMR" or "TND" => 1000,
            _ => 100,
        };

    /// <summary>The number as <see cref="Parse"/> reads it.</summary>
    public string FormatNumber() =>
        ((decimal)Amount / GetScale(Currency)).ToString(
            Amount % GetScale(Currency) == 0 ? "0" : "0.00#",
            CultureInfo.InvariantCulture
        );

    public override string ToString() => $"{FormatNumber()} {Currency}";
}
