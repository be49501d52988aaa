namespace Broadsheet.Site.Languages;

/// <summary>Writing direction of a language, by its script.</summary>
public static class TextDirection
{
    // ISO 15924 codes of the scripts that are written from right to left.
    private static readonly HashSet<string> RightToLeft = new(StringComparer.OrdinalIgnoreCase)
    {
        "Adlm",
        "Arab",
        "Aran",
        "Hebr",
        "Mand",
        "Mend",
        "Nkoo",
        "Rohg",
        "Samr",
        "Syrc",
        "Thaa",
        "Yezi",
    };

    // Languages whose usual script (CLDR likely subtags) is one of these.
    private static readonly HashSet<string> Languages = new(StringComparer.OrdinalIgnoreCase)
    {
        "ar",
        "arc",
        "arq",
        "ary",
        "arz",
        "azb",
        "bal",
        "bgn",
        "bqi",
        "ckb",
        "dv",
        "fa",
        "glk",
        "haz",
        "he",
        "iw",
        "ji",
        "khw",
        "ks",
        "lrc",
        "luz",
        "mzn",
        "nqo",
        "pnb",
        "prs",
        "ps",
        "rhg",
        "sd",
        "sdh",
        "skr",
        "syr",
        "ug",
        "ur",
        "yi",
    };

    /// <summary>Whether a letter is Hebrew, Arabic, Syriac, Thaana or N'Ko, or a presentation form.</summary>
    public static bool IsRightToLeft(char letter) =>
        letter is (>= '\u0590' and <= '\u08ff') or (>= '\ufb1d' and <= '\ufefc');

    /// <summary>Whether a text has a letter that is written in the direction of a language.</summary>
    public static bool MayBeIn(string text, string language) =>
        text.Any(letter => char.IsLetter(letter) && IsRightToLeft(letter) == (Direction(language) == "rtl"));

    /// <summary>
    /// <c>rtl</c> or <c>ltr</c> for a BCP 47 tag. A script subtag takes precedence over the language.
    /// </summary>
    public static string Direction(string language)
    {
        var subtags = language.Split('-', '_');
        // RFC 5646, section 2.2.3: the script is the first subtag of four letters, before any region.
        var script = subtags
            .Skip(1)
            .TakeWhile(subtag => subtag.Length > 1)
            .FirstOrDefault(subtag => subtag.Length == 4 && subtag.All(char.IsAsciiLetter));
        return (script is null ? Languages.Contains(subtags[0]) : RightToLeft.Contains(script)) ? "rtl" : "ltr";
    }
}
