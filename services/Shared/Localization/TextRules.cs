using Broadsheet.Contracts;

namespace Broadsheet.Localization;

/// <summary>The conditions that a translated text must meet.</summary>
public static class TextRules
{
    /// <summary>The readers' key of the names of the months, which have commas between them.</summary>
    public const string Months = "months";

    private const int MaxLength = 2_000;

    public static IEnumerable<string> ListTranslatable(TextSet set) =>
        BuiltInTexts.ListKeys(set).Except(set == TextSet.Readers ? ["language", "languageName", "calendar"] : []);

    /// <summary>The fault of the translation for a known key; null if it has none.</summary>
    public static Problem? Check(TextSet set, string key, string text)
    {
        var stem = PluralRules.GetStem(key);
        var english = TextLibrary.BuiltIn.Open(set)[stem];
        if (text.Length > MaxLength)
            return new Problem($"it has more than {MaxLength} characters.");
        if (text.Any(sign => char.IsControl(sign) && !english.Contains(sign)))
            return new Problem("it has a line break or another control character.").WithCode("control");
        var expected = Placeholders.List(english).ToHashSet();
        var used = Placeholders.List(text).ToList();
        if (text.Count(sign => sign is '{' or '}') != 2 * used.Count)
            return new Problem($"its braces do not form placeholders. The English text is “{english}”.").WithCode(
                "text.placeholders",
                ("english", english)
            );
        if (used.Find(name => !expected.Contains(name)) is { } unknown)
            return new Problem($"nothing replaces {{{unknown}}}. The English text is “{english}”.").WithCode(
                "text.placeholders",
                ("english", english)
            );
        // A plural form may spell out its number.
        if (stem != key && !expected.Remove(Placeholders.Count))
            return new Problem("this text has no {count}, and so no plural forms.");
        if (expected.Except(used).FirstOrDefault() is { } lost)
            return new Problem($"it lacks {{{lost}}}. The English text is “{english}”.").WithCode(
                "text.placeholders",
                ("english", english)
            );
        return set == TextSet.Readers ? CheckFormat(key, text) : null;
    }

    /// <summary>The fault of a readers' text from which numbers or dates are built.</summary>
    public static Problem? CheckFormat(string key, string text)
    {
        if (key == "digits" && text.Length != 10)
            return new Problem("give the ten digits, from zero.").WithCode("text.digits");
        var names = text.Split(',', StringSplitOptions.TrimEntries);
        return key == Months && (names.Length != 12 || names.Contains(""))
            ? new Problem("give twelve names with commas between them.").WithCode("text.months")
            : null;
    }
}
