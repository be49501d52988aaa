using Broadsheet.Contracts;
using Broadsheet.Localization;

namespace Broadsheet.Site.Languages;

/// <summary>
/// The rules of <see cref="SiteOptions.InterfaceText"/>, which replaces single texts of readers' pages.
/// </summary>
public static class ReaderText
{
    private const int MaxLength = 300;

    /// <summary>The keys of the texts that a site can replace.</summary>
    public static IReadOnlyList<string> Keys => field ??= [.. TextRules.ListTranslatable(TextSet.Readers)];

    /// <summary>A site's own texts in one language.</summary>
    public static TextLayer ToLayer(string language, Dictionary<string, string> own)
    {
        var texts = new Dictionary<string, string>();
        foreach (var text in own)
            texts[FindKey(text.Key) ?? text.Key] = text.Value;
        return new(language, texts);
    }

    /// <summary>The key as <see cref="Keys"/> has it, as environment variables may differ in case; or null.</summary>
    public static string? FindKey(string key) =>
        Keys.FirstOrDefault(known => known.Equals(key, StringComparison.OrdinalIgnoreCase));

    /// <summary>The first fault of a site's own texts, with its language and key; null if there is none.</summary>
    public static Problem? FindProblem(IReadOnlyDictionary<string, Dictionary<string, string>> texts) =>
        texts
            .SelectMany(language =>
                !SiteOptions.IsLanguageTag(language.Key) || language.Value is null
                    ? [new Problem("give texts by key under a BCP 47 tag like es or pt-PT.")]
                    : language.Value.Select(text =>
                        Check(text.Key, text.Value)?.Prefix($"{language.Key}, {text.Key}: ").At(text.Key)
                    )
            )
            .FirstOrDefault(problem => problem is not null);

    private static Problem? Check(string name, string? text)
    {
        if (FindKey(name) is not { } key)
            return new Problem("there is no such text. The page Interface text in the settings lists the keys.");
        if (text is not { Length: > 0 and <= MaxLength } || text.Any(char.IsControl))
            return new Problem($"give one line of 1 to {MaxLength} characters.").WithCode(
                "length",
                ("count", MaxLength)
            );
        var english = TextLibrary.BuiltIn.Open(TextSet.Readers)[key];
        if (Placeholders.List(text).Except(Placeholders.List(english)).FirstOrDefault() is { } unknown)
            return new Problem($"nothing replaces {{{unknown}}}. The English text is “{english}”.").WithCode(
                "text.placeholders",
                ("english", english)
            );
        return TextRules.CheckFormat(key, text);
    }
}
