using System.Collections.Concurrent;

namespace Broadsheet.Localization;

/// <summary>
/// The languages of a site: the built-in ones, its uploaded translations, and its own words for readers.
/// </summary>
public sealed class TextLibrary(IReadOnlyDictionary<string, LanguagePack> uploads, IReadOnlyList<TextLayer> ownWords)
{
    private readonly ConcurrentDictionary<TextSet, HashSet<string>> languages = new();
    private readonly ConcurrentDictionary<string, TextCatalog> catalogs = new();

    public static TextLibrary BuiltIn { get; } = new(new Dictionary<string, LanguagePack>(), []);

    /// <summary>The languages that have at least one text.</summary>
    public IEnumerable<string> ListLanguages(TextSet set) => languages.GetOrAdd(set, CollectLanguages);

    /// <summary>The closest of those to a BCP 47 tag (RFC 4647, section 3.4); null if none fits.</summary>
    public string? FindLanguage(TextSet set, string? tag) => ListFallbacks(set, tag ?? "").FirstOrDefault();

    /// <summary>
    /// The texts in the first of some languages that has any, or else in English. Readers' texts keep its region, which
    /// decides their dates and digits. So do the newsroom's, where the region has its own digits or months.
    /// </summary>
    public TextCatalog Open(TextSet set, params IEnumerable<string?> wanted)
    {
        var tag = wanted.FirstOrDefault(one => FindLanguage(set, one) is not null);
        var region = RegionalFormats.FindRegion(tag);
        if (set != TextSet.Readers && region is not null && !RegionalFormats.HasOwnDigitsOrMonths(region))
            region = null;
        var language = region ?? FindLanguage(set, tag) ?? BuiltInTexts.English;
        return catalogs.GetOrAdd($"{set}/{language}", _ => new(set, language, [.. ListLayers(set, language)]));
    }

    private HashSet<string> CollectLanguages(TextSet set) =>
        BuiltInTexts
            .ListLanguages(set)
            .Concat(uploads.Where(upload => upload.Value.Select(set).Count > 0).Select(upload => upload.Key))
            .Concat(ListOwnWords(set).Select(layer => layer.Language))
            .ToHashSet(StringComparer.OrdinalIgnoreCase);

    private IEnumerable<string> ListFallbacks(TextSet set, string tag)
    {
        var known = languages.GetOrAdd(set, CollectLanguages);
        for (var end = tag.Length; end > 0; end = tag.LastIndexOf('-', end - 1))
            if (known.TryGetValue(tag[..end], out var language))
                yield return language;
    }

    private IEnumerable<TextLayer> ListLayers(TextSet set, string language)
    {
        foreach (var tag in ListFallbacks(set, language))
        foreach (
            var own in ListOwnWords(set).Where(layer => layer.Language.Equals(tag, StringComparison.OrdinalIgnoreCase))
        )
            yield return own;
        if (set == TextSet.Readers && RegionalFormats.Find(language) is { } formats)
        {
            foreach (var tag in ListFallbacks(set, language).Where(uploads.ContainsKey))
                yield return new(tag, SelectOwnFormats(tag));
            yield return formats;
        }
        foreach (var tag in ListFallbacks(set, language))
        {
            if (uploads.TryGetValue(tag, out var upload))
                yield return new(tag, upload.Select(set));
            if (BuiltInTexts.Find(set, tag) is { } builtIn)
                yield return builtIn;
        }
        yield return BuiltInTexts.Find(set, BuiltInTexts.English)!;
    }

    // A translator's file has every text. A format that is still the language's own must not replace the region's.
    private Dictionary<string, string> SelectOwnFormats(string tag)
    {
        var usual = RegionalFormats.Find(tag)!.Texts;
        return uploads[tag]
            .Select(TextSet.Readers)
            .Where(text => RegionalFormats.Keys.Contains(text.Key) && text.Value != usual[text.Key])
            .ToDictionary();
    }

    private IReadOnlyList<TextLayer> ListOwnWords(TextSet set) => set == TextSet.Readers ? ownWords : [];
}
