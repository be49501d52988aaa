using System.Globalization;
using System.Text;

namespace Broadsheet.Text.Charts;

/// <summary>The number in a table's cell.</summary>
/// <param name="Value">Its value.</param>
/// <param name="Sign">Its percent or currency sign; empty if it has none.</param>
/// <param name="Form">The way in which it is written.</param>
internal readonly record struct ChartNumber(double Value, string Sign, NumberForm Form)
{
    private const int MaxLength = 30;

    // Arabic's own separators mean the same everywhere, and so do spaces and apostrophes between digits.
    private const char DecimalMark = '\u066B';
    private const char GroupMark = '\u066C';

    /// <summary>Reads a number as a language writes it. Null if the text is none, or not in that language.</summary>
    public static ChartNumber? Parse(string text, NumberFormatInfo language)
    {
        if (text.Length > MaxLength)
            return null;
        var sign = string.Concat(text.Where(IsUnitSign));
        var digits = Normalise(text, language).Trim(GroupMark);
        var isNegative = digits.StartsWith('-');
        if (digits is ['-' or '+', .. var rest])
            digits = rest.Trim(GroupMark);
        var parts = digits.Split(DecimalMark);
        var groups = parts[0].Split(GroupMark);
        var fraction = parts.ElementAtOrDefault(1);
        var isFraction = fraction is null || (fraction != "" && fraction.All(char.IsAsciiDigit));
        var isBare = parts is ["", _];
        if (sign.Length > 1 || parts.Length > 2 || !isFraction || !(isBare || AreGroups(groups, language)))
            return null;
        var value = double.Parse($"0{string.Concat(groups)}.{fraction}0", CultureInfo.InvariantCulture);
        return new(isNegative ? -value : value, sign, FindForm(groups, fraction));
    }

    private static bool IsUnitSign(char sign) =>
        sign is '%' or '‰' or '٪' || char.GetUnicodeCategory(sign) == UnicodeCategory.CurrencySymbol;

    private static string Normalise(string text, NumberFormatInfo language)
    {
        var decimalSign = language.NumberDecimalSeparator == "," ? ',' : '.';
        // French groups with spaces, so its 1.204 has no certain reading.
        var groupsWithSign = language.NumberGroupSeparator is "," or "." or "\u066C";
        var written = new StringBuilder(text.Length);
        foreach (var sign in text.Where(sign => char.GetUnicodeCategory(sign) != UnicodeCategory.Format))
        {
            if (char.IsDigit(sign))
                written.Append((char)('0' + char.GetNumericValue(sign)));
            else if (sign == decimalSign)
                written.Append(DecimalMark);
            else if (sign is '.' or ',')
                written.Append(groupsWithSign ? GroupMark : sign);
            else if (char.IsWhiteSpace(sign) || sign is '\'' or '’' || IsUnitSign(sign))
                written.Append(' ');
            else
                written.Append(sign is '−' or '–' ? '-' : sign);
        }
        // A sign of grouping at either end is no part of a number, but a space is.
        var plain = written.ToString().Trim();
        return plain is [GroupMark, ..] or [.., GroupMark] ? "" : plain.Replace(' ', GroupMark);
    }

    // India writes 1,20,400.
    private static bool AreGroups(string[] groups, NumberFormatInfo language)
    {
        if (groups.Any(group => group == "" || !group.All(char.IsAsciiDigit)))
            return false;
        if (groups is not [var first, .. var middle, var last])
            return true;
        return first is [not '0', ..] and { Length: <= 3 }
            && middle.All(group => group.Length == 3 || group.Length == language.NumberGroupSizes[^1])
            && last.Length == 3;
    }

    private static NumberForm FindForm(string[] groups, string? fraction)
    {
        if (fraction is null)
            return NumberForm.Whole;
        var mayBeGrouped = fraction.Length == 3 && groups is [[not '0', ..] and { Length: <= 3 }];
        return mayBeGrouped ? NumberForm.DecimalOrThousands : NumberForm.Fractional;
    }
}
