namespace Broadsheet.Localization;

/// <summary>Checks a translation, and reduces it to what it adds to the built-in texts.</summary>
public sealed class LanguageCheck
{
    private readonly List<string> errors = [];
    private readonly HashSet<string> known = [];

    public LanguageCheck(string language, LanguagePack file)
    {
        foreach (var set in Enum.GetValues<TextSet>())
            Take(set, TextLibrary.BuiltIn.Open(set, language), file.Select(set));
        var library = Usable.ToLibrary(language);
        var missing =
            from set in Enum.GetValues<TextSet>()
            let catalog = library.FindLanguage(set, language) is null ? null : library.Open(set, language)
            from key in TextRules.ListTranslatable(set)
            where catalog?.IsTranslated(key) != true
            select $"{LanguagePack.GetName(set)}.{key}";
        var count = Usable.Texts.Keys.Select(PluralRules.GetStem).Distinct().Count();
        Report = new(language, count, [.. missing], [.. file.Texts.Keys.Except(known)], errors);
    }

    public LanguagePack Usable { get; } = new([]);

    public LanguageReport Report { get; }

    private void Take(TextSet set, TextCatalog builtIn, Dictionary<string, string> texts)
    {
        var prefix = LanguagePack.GetName(set) + ".";
        var byStem = texts.ToLookup(text => PluralRules.GetStem(text.Key));
        foreach (var stem in TextRules.ListTranslatable(set))
        {
            known.UnionWith(byStem[stem].Select(form => prefix + form.Key));
            var forms = byStem[stem].Where(form => form.Value != "").ToList();
            // A text that was left as it came would hide the translation of a later release.
            if (forms.TrueForAll(form => form.Value == builtIn.FindForm(stem, form.Key[stem.Length..].TrimStart('_'))))
                continue;
            foreach (var form in forms)
            {
                if (TextRules.Check(set, form.Key, form.Value) is { } fault)
                    errors.Add($"{prefix}{form.Key}: {fault}");
                else
                    Usable.Texts[prefix + form.Key] = form.Value;
            }
        }
    }
}
