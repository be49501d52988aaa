using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Site.Terms;

namespace Broadsheet.Site.Urls;

/// <summary>Turns names into parts of addresses.</summary>
public static partial class Slug
{
    /// <summary>Maximum length of the slug of a section, topic or author, in characters.</summary>
    public const int MaxNameLength = 60;

    /// <summary>
    /// The slug of a name; empty if it has no letter or digit. Different names may have one slug, so topics and authors
    /// are identified by their <see cref="NameKey"/>.
    /// </summary>
    public static string Create(string name) => Create(name, MaxNameLength);

    /// <summary>
    /// Joins the words with hyphens, in lower case. Letters, marks and digits of every script are kept. Latin letters
    /// lose their accents, because percent-encoded ones are hard to read. Apostrophes are dropped; any other character
    /// ends a word. The signs of <c>C#</c> and <c>C++</c> are spelt out, so that these differ from <c>C</c>.
    /// </summary>
    public static string Create(string text, int maxLength)
    {
        var slug = new StringBuilder(Math.Min(text.Length, maxLength + 8));
        var afterLatin = false;
        var lastWordEnd = 0;
        foreach (
            var rune in StreamSafeText
                .Normalise(SpellOutSigns(text), NormalizationForm.FormD)
                .ToLowerInvariant()
                .EnumerateRunes()
        )
        {
            if (slug.Length > maxLength)
                break;
            if (Rune.IsLetterOrDigit(rune))
            {
                afterLatin = rune.Value < 0x250;
                slug.Append(ToPlainLatin(rune) ?? rune.ToString());
            }
            else if (IsMark(rune))
            {
                if (!afterLatin && slug.Length > 0 && slug[^1] != '-')
                    slug.Append(rune);
            }
            else if (rune.Value is not ('\'' or '\u2019') && slug.Length > 0 && slug[^1] != '-')
            {
                lastWordEnd = slug.Length;
                slug.Append('-');
            }
        }
        if (slug.Length > maxLength)
            slug.Length = lastWordEnd > maxLength / 2 ? lastWordEnd : TrimToWholeRune(slug, maxLength);
        return StreamSafeText.Normalise(slug.ToString().Trim('-'), NormalizationForm.FormC);
    }

    /// <summary>The slug of a headline in a language.</summary>
    public static string Create(string text, int maxLength, string language) =>
        Create(Respell(text, language), maxLength);

    /// <summary>
    /// Applies a language's rules to the text of a new slug. German spells out its umlauts, because Schwüle and Schwule
    /// are different words. See also <see cref="SeparateElisions"/>.
    /// </summary>
    public static string Respell(string text, string language)
    {
        text = string.Concat(text.Select(ToTypedLetters));
        if (GetPrimary(language) != "de")
            return SeparateElisions(text, language);
        var letters = new StringBuilder(StreamSafeText.Normalise(text, NormalizationForm.FormC).ToLowerInvariant());
        return letters.Replace("ä", "ae").Replace("ö", "oe").Replace("ü", "ue").ToString();
    }

    /// <summary>In French, Italian and Catalan, an apostrophe stands between two words.</summary>
    public static string SeparateElisions(string text, string language) =>
        GetPrimary(language) is "fr" or "it" or "ca"
            ? text.Replace('\'', '-').Replace('\u2019', '-').Replace('\u02BC', '-')
            : text;

    // Pasted text brings ligatures and ordinals, such as ﬂ and º.
    private static string ToTypedLetters(char sign)
    {
        var letters = char.IsLetter(sign) ? StreamSafeText.Normalise(sign.ToString(), NormalizationForm.FormKC) : "";
        return letters != "" && Ascii.IsValid(letters) ? letters : sign.ToString();
    }

    private static string GetPrimary(string language) => language.Split('-')[0].ToLowerInvariant();

    private static string SpellOutSigns(string text) =>
        text.AsSpan().IndexOfAny('#', '+') < 0
            ? text
            : SharpSign().Replace(text.Replace("++", " plus plus ", StringComparison.Ordinal), " sharp");

    // After a letter. Before one it marks a topic, and before a number it means number.
    [GeneratedRegex(@"(?<=\p{L})#(?![\p{L}\p{N}])", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex SharpSign();

    // Letters that Unicode does not decompose into a base letter and an accent.
    private static string? ToPlainLatin(Rune rune) =>
        rune.Value switch
        {
            'ß' => "ss",
            'æ' => "ae",
            'œ' => "oe",
            'ø' => "o",
            'đ' or 'ð' => "d",
            'ł' => "l",
            'þ' => "th",
            'ı' => "i",
            _ => null,
        };

    private static bool IsMark(Rune rune) =>
        Rune.GetUnicodeCategory(rune)
            is UnicodeCategory.NonSpacingMark
                or UnicodeCategory.SpacingCombiningMark
                or UnicodeCategory.EnclosingMark;

    private static int TrimToWholeRune(StringBuilder text, int length) =>
        char.IsHighSurrogate(text[length - 1]) ? length - 1 : length;
}
