using System.Globalization;
using System.Text;

namespace Broadsheet.Site.Members;

/// <summary>An amount as a person has typed it, with either separator and the digits of any script.</summary>
/// <param name="Readings">The positive amounts of the currency that it may mean, the smallest first.</param>
/// <param name="IsAmbiguous">Whether its one separator may stand before thousands or before a fraction.</param>
public sealed record TypedAmount(IReadOnlyList<Money> Readings, bool IsAmbiguous)
{
    private const int MaxLength = 24;
    private const char ArabicDecimalSign = '\u066B';

    /// <summary>The amount; null if there is none, or the person must choose among the readings.</summary>
    public Money? Value => !IsAmbiguous && Readings is [var only] ? only : null;

    public static TypedAmount Read(string? text, string currency)
    {
        var number = Normalise(text ?? "", currency);
        if (number.Length > MaxLength)
            return new([], IsAmbiguous: false);
        var values = new[] { '.', ',', ArabicDecimalSign }
            .Select(sign => ReadNumber(number, sign))
            .OfType<decimal>()
            .Distinct()
            .Order()
            .ToList();
        var scale = Money.GetScale(currency);
        // Nobody writes a fraction of a yen.
        if (scale == 1 && values.Count > 1)
            values.RemoveAt(0);
        var readings = values
            .Select(value => value * scale)
            .Where(units => decimal.IsInteger(units) && units > 0 && units <= Currencies.GetMaximum(currency))
            .Select(units => new Money((long)units, currency));
        return new([.. readings], values.Count > 1);
    }

    private static string Normalise(string text, string currency)
    {
        var signs = text.EnumerateRunes().Where(sign => Rune.GetUnicodeCategory(sign) != UnicodeCategory.Format);
        var plain = string.Concat(signs.Select(ToAscii)).Trim();
        // Persian also writes a slash before the fraction.
        if (text.AsSpan().ContainsAnyInRange('۰', '۹'))
            plain = plain.Replace('/', ArabicDecimalSign);
        foreach (var name in new[] { currency, Currencies.GetSymbol(currency, CultureInfo.GetCultureInfo("en-US")) })
        {
            if (plain.StartsWith(name, StringComparison.OrdinalIgnoreCase))
                return plain[name.Length..].Trim();
            if (plain.EndsWith(name, StringComparison.OrdinalIgnoreCase))
                return plain[..^name.Length].Trim();
        }
        return plain;
    }

    // A space stands for every sign that only groups digits.
    private static string ToAscii(Rune sign) =>
        sign.Value switch
        {
            '，' or '\u060C' => ",",
            '．' => ".",
            '\'' or '’' or '\u066C' => " ",
            _ when Rune.IsWhiteSpace(sign) => " ",
            _ when Rune.IsDigit(sign) => Rune.GetNumericValue(sign).ToString(CultureInfo.InvariantCulture),
            _ => sign.ToString(),
        };

    private static decimal? ReadNumber(string number, char decimalSign)
    {
        var parts = number.Split(decimalSign, 2);
        var groups = parts[0].Split(' ', '.', ',');
        var groupSigns = parts[0].Where(sign => !char.IsAsciiDigit(sign)).Distinct().Count();
        if (groupSigns > 1 || !IsGrouped(groups))
            return null;
        // German writes 10,- for a whole amount.
        var fraction = parts is [_, not ("-" or "–") and var digits] ? digits : "";
        var plain = $"{string.Concat(groups)}.{fraction}";
        return decimal.TryParse(plain, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value)
            ? value
            : null;
    }

    // India writes 1,00,000.
    private static bool IsGrouped(string[] groups) =>
        groups is [_]
        || (
            groups is [[not '0', ..] and { Length: <= 3 }, .. var middle, { Length: 3 }]
            && middle.All(group => group.Length is 2 or 3)
        );
}
