using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Site.Urls;

namespace Broadsheet.Site.Terms;

/// <summary>
/// The identity of a topic or an author, which is also the last segment of its URL. A <see cref="Slug"/> only has to be
/// readable. A key keeps all that tells two names apart, and drops all that varies between spellings of one name.
/// </summary>
public static class NameKey
{
    private const int HashLength = 8;

    /// <summary>
    /// The name's words in lower case, joined with hyphens; empty if it has no letter, digit or symbol. Accents and
    /// symbols count. Case, Unicode forms (UAX #15, NFKC), punctuation, invisible characters and optional marks do not.
    /// A key has at most <see cref="Slug.MaxNameLength"/> characters, and is its own key.
    /// </summary>
    public static string Create(string name)
    {
        var key = JoinWords(FoldCharacters(name));
        if (key.Length <= Slug.MaxNameLength)
            return key;
        var length = Slug.MaxNameLength - HashLength - 1;
        var start = JoinWords(key[..(char.IsHighSurrogate(key[length - 1]) ? length - 1 : length)].TrimEnd('-'));
        return $"{start}-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(key)))[..HashLength]}";
    }

    private static string FoldCharacters(string name)
    {
        if (Ascii.IsValid(name))
            return name.ToLowerInvariant();
        // Normalising would turn the first two into other characters, and rejects the others.
        name = string.Concat(name.Where(letter => letter is not ('™' or '´' or '\uFFFE' or '\uFFFF')));
        name = StreamSafeText.Normalise(name, NormalizationForm.FormKC);
        // Turkish writes I for the capital of ı, and İ for that of i.
        if (name.AsSpan().ContainsAny("ıİşŞğĞ"))
            name = name.Replace('I', 'ı');
        var folded = new StringBuilder(name.Length);
        foreach (var rune in name.Replace('İ', 'i').ToLowerInvariant().Replace("i\u0307", "i").EnumerateRunes())
            folded.Append(Fold(rune));
        return StreamSafeText.Normalise(folded.ToString(), NormalizationForm.FormC);
    }

    private static string Fold(Rune rune) =>
        rune.Value switch
        {
            // Ligatures, and the two forms of Romanian letters.
            'ß' => "ss",
            'æ' => "ae",
            'œ' => "oe",
            'ș' => "ş",
            'ț' => "ţ",
            // Russian mostly writes ё without its dots, and Greek writes capitals without accents.
            'ё' => "е",
            'ς' => "σ",
            >= 'ά' and <= 'ώ' or 'ΐ' => StreamSafeText.Normalise(rune.ToString(), NormalizationForm.FormD)[..1],
            // Arabic and Persian keyboards have their own yeh and kaf. A hamza on alef or heh is often left out.
            '\u064A' or '\u0649' => "\u06CC",
            '\u0643' => "\u06A9",
            '\u0623' or '\u0625' or '\u0671' => "\u0627",
            '\u06C0' => "\u0647",
            // Arabic vowel signs and tatweel, Hebrew points, and variation selectors.
            >= 0x064B and <= 0x065F or 0x0670 or 0x0640 => "",
            >= 0x0591 and <= 0x05C7 and not 0x05BE => "",
            >= 0xFE00 and <= 0xFE0F or >= 0xE0100 and <= 0xE01EF => "",
            '’' or '‘' or 'ʼ' or 'ʻ' or 'ʹ' or '′' or '\u05F3' or '®' or '©' => "",
            '−' or '–' or '‐' => "-",
            '♯' => "#",
            // Persian writes a non-joiner or a space between the parts of a word.
            '\u200C' => " ",
            // Tags are invisible too, but tell the flag of Wales from that of Scotland.
            < 0xE0000 when Rune.GetUnicodeCategory(rune) == UnicodeCategory.Format => "",
            _ when Rune.IsDigit(rune) => Rune.GetNumericValue(rune).ToString(CultureInfo.InvariantCulture),
            _ => rune.ToString(),
        };

    private static string JoinWords(string text)
    {
        text = text.Trim();
        var key = new StringBuilder(text.Length);
        var (at, previous) = (0, new Rune(' '));
        foreach (var rune in text.EnumerateRunes())
        {
            at += rune.Utf16SequenceLength;
            if (rune.Value is '\'' or '`')
                continue;
            Rune? next = at < text.Length && Rune.TryGetRuneAt(text, at, out var following) ? following : null;
            if (IsInWord(rune) || IsSymbol(rune))
            {
                if (key.Length > 0 && !(IsSymbol(rune) ? IsSymbol(previous) : IsInWord(previous)))
                    key.Append('-');
                key.Append(rune.Value is 'σ' or 'ς' ? (IsInWord(next) ? "σ" : "ς") : rune.ToString());
            }
            else if (SpellOut(rune, previous, next) is { } word)
                key.Append(key.Length > 0 ? "-" : "").Append(word);
            previous = rune;
        }
        return key.ToString();
    }

    // Punctuation that is part of a name: C++, C#, A*, 5%, O-, .NET. Elsewhere it only separates words, as in #MeToo.
    private static string? SpellOut(Rune sign, Rune previous, Rune? next) =>
        sign.Value switch
        {
            '+' => "plus",
            '%' => "percent",
            '#' when Rune.IsLetter(previous) && !IsInWord(next) => "sharp",
            '*' when IsInWord(previous) && !IsInWord(next) => "star",
            '-' when IsInWord(previous) && next is null => "minus",
            '-' when previous.Value == ' ' && next is { } digit && Rune.IsDigit(digit) => "minus",
            '.' when previous.Value == ' ' && IsInWord(next) => "dot",
            _ => null,
        };

    private static bool IsInWord(Rune? rune) =>
        rune is { } known
        && (
            Rune.IsLetter(known)
            || Rune.IsNumber(known)
            || Rune.GetUnicodeCategory(known) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark
        );

    // ASCII's other symbols, such as | and >, separate words.
    private static bool IsSymbol(Rune rune) =>
        rune.Value is '$' or >= 0xE0020 and <= 0xE007F
        || (!rune.IsAscii && Rune.IsSymbol(rune) && Rune.GetUnicodeCategory(rune) != UnicodeCategory.ModifierSymbol);
}
