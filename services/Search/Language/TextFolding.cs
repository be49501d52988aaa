using System.Globalization;

namespace Broadsheet.Search.Language;

/// <summary>Replaces characters that readers type differently, before any other analysis.</summary>
internal static class TextFolding
{
    /// <summary>Stands for the Persian half-space between two letters. It splits words as a hyphen does.</summary>
    public const char HalfSpace = '\u2010';

    private const char FirstIdeograph = '\u3400',
        LastIdeograph = '\u9fff';

    private static readonly Lazy<char[]> SimplifiedCharacters = new(LoadSimplifiedCharacters);

    /// <summary>
    /// Normalises a text without changing the positions of characters. Digits of all scripts become ASCII digits,
    /// traditional Chinese characters their simplified forms. Apostrophes, hyphens, Hebrew abbreviation signs and the
    /// Russian ё become the characters that readers type. Marks for text direction become spaces. A sign between two
    /// words without a space becomes one (<c>Elm:Skarn</c>), or a hyphen if they may be one name (<c>elm.example</c>).
    /// </summary>
    public static string Fold(string text) => string.Create(text.Length, text, (to, from) =>
        {
            for (var i = 0; i < to.Length; i++)
                to[i] = from[i] < '\u0080' && from[i] is not ('.' or ':' or '_' or '`') ? from[i] : Fold(from, i);
        });

    private static char Fold(string text, int at) =>
        text[at] switch
        {
            '\u2018' or '\u2019' or '\u02bc' or '\uff07' or '\u05f3' => '\'',
            '\u05f4' => '"',
            // Some keyboards have an accent or a prime where others have the apostrophe.
            '`' or '\u00b4' or '\u2032' when IsBetweenLetters(text, at) => '\'',
            ':' when IsBetweenLetters(text, at) => IsColonOfEnding(text, at) ? '\'' : ' ',
            '.' when IsBetweenLetters(text, at) && !IsAbbreviation(text, at) => '-',
            '_' => IsBetweenLetters(text, at) ? '-' : ' ',
            var sign and < '\u0080' => sign,
            '\u2010' or '\u2011' or '\u05be' => '-',
            'ё' => 'е',
            'Ё' => 'Е',
            '\u066b' or '\u066c' => ',',
            '\u200c' when IsBetweenArabicLetters(text, at) => HalfSpace,
            '\u200b'
            or '\u200e'
            or '\u200f'
            or '\u061c'
            or (>= '\u202a' and <= '\u202e')
            or (>= '\u2066' and <= '\u2069') => ' ',
            >= FirstIdeograph and <= LastIdeograph => SimplifiedCharacters.Value[text[at] - FirstIdeograph],
            var other when char.IsDigit(other) => (char)('0' + CharUnicodeInfo.GetDecimalDigitValue(other)),
            var other => other,
        };

    private static bool IsBetweenLetters(string text, int at) => IsLetter(text, at - 1) && IsLetter(text, at + 1);

    private static bool IsLetter(string text, int at) => at >= 0 && at < text.Length && char.IsLetterOrDigit(text[at]);

    // Swedish and Finnish write "EU:s" where English has "EU's".
    private static bool IsColonOfEnding(string text, int at) => text[at + 1] is 's' && !IsLetter(text, at + 2);

    // "U.S." is one word, and so is a number.
    private static bool IsAbbreviation(string text, int at) =>
        char.IsDigit(text[at - 1]) || (!IsLetter(text, at - 2) && !IsLetter(text, at + 2));

    // Elsewhere the character only chooses the shape of letters, as in Hindi.
    private static bool IsBetweenArabicLetters(string text, int at) =>
        at > 0 && at + 1 < text.Length && IsArabic(text[at - 1]) && IsArabic(text[at + 1]);

    private static bool IsArabic(char character) =>
        character is (>= '\u0600' and <= '\u08ff') or (>= '\ufb50' and <= '\ufdff') or (>= '\ufe70' and <= '\ufefc');

    private static char[] LoadSimplifiedCharacters()
    {
        var simplified = new char[LastIdeograph - FirstIdeograph + 1];
        for (var i = 0; i < simplified.Length; i++)
            simplified[i] = (char)(FirstIdeograph + i);
        using var stream = typeof(TextFolding).Assembly.GetManifestResourceStream("SimplifiedCharacters.txt")!;
        using var reader = new StreamReader(stream);
        while (reader.ReadLine() is { } line)
            for (var i = 0; i + 1 < line.Length && line[0] != '#'; i += 2)
                simplified[line[i] - FirstIdeograph] = line[i + 1];
        return simplified;
    }
}
