using System.Globalization;

namespace Broadsheet.Text.Html;

/// <summary>The bullet or number before an item of a list.</summary>
/// <param name="Type">The <c>type</c> of an ordered list: 1, a, A, i or I. Null for bullets.</param>
/// <param name="Number">The item's number; null if it is not given.</param>
internal sealed record ListMarker(string? Type, int? Number)
{
    private static readonly string[] RomanUnits = ["", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix"];

    /// <summary>Reads a marker that is written out. Null if no HTML list can show it, as for "Article 5".</summary>
    /// <param name="text">The marker, such as "·", "2." or "(b)".</param>
    /// <param name="before">The marker of the item before it, which tells the letter i from the numeral.</param>
    /// <param name="isNested">Whether the item is in another one, which then shows the first number of "2.1".</param>
    public static ListMarker? Parse(string text, ListMarker? before, bool isNested)
    {
        // In symbol fonts, letters are bullets too.
        if (text.Length <= 1 && !text.Any(char.IsDigit))
            return new(null, null);
        var name = text.Trim('(', ')', '.');
        if (isNested)
            name = name[(name.LastIndexOf('.') + 1)..];
        if (int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
            return new("1", number);
        if (name.Length == 0 || !name.All(char.IsAsciiLetter))
            return null;
        var (isUpper, letters) = (char.IsUpper(name[0]), name.ToLowerInvariant());
        var letter = letters.Length == 1 ? new ListMarker(isUpper ? "A" : "a", letters[0] - 'a' + 1) : null;
        var units = letters.TrimStart('x');
        var numeral = Array.IndexOf(RomanUnits, units) is var value and >= 0
            ? new ListMarker(isUpper ? "I" : "i", 10 * (letters.Length - units.Length) + value)
            : null;
        return letter?.Follows(before) == true ? letter : numeral ?? letter;
    }

    /// <summary>Whether this marker continues the list of another.</summary>
    public bool Follows(ListMarker? before) =>
        before is not null && Type == before.Type && (Number is null || Number == before.Number + 1);
}
