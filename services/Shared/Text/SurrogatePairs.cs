using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Text;

/// <summary>
/// Decodes emoji that a program wrote as two character references, one for each half of their UTF-16 form:
/// <c>&amp;#55357;&amp;#56842;</c>. Neither XML nor HTML allows that, and readers would see codes or nothing.
/// </summary>
public static partial class SurrogatePairs
{
    /// <summary>The markup with such pairs as characters; all else stays.</summary>
    public static string Decode(string markup) =>
        markup.Contains("&#", StringComparison.Ordinal)
            ? References()
                .Replace(markup, pair =>
                    (ReadUnit(pair.Groups["high"].Value), ReadUnit(pair.Groups["low"].Value)) is var (high, low)
                    && char.IsSurrogatePair(high, low)
                        ? $"{high}{low}"
                        : pair.Value
                )
            : markup;

    private static char ReadUnit(string number) =>
        number[0] is 'x' or 'X'
            ? (char)int.Parse(number.AsSpan(1), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture)
            : (char)int.Parse(number, CultureInfo.InvariantCulture);

    [GeneratedRegex(
        @"&#(?<high>5[56]\d{3}|xd[89ab][0-9a-f]{2});&#(?<low>5[67]\d{3}|xd[c-f][0-9a-f]{2});",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex References();
}
