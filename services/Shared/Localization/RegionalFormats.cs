using System.Collections.Concurrent;
using System.Text.Json;

namespace Broadsheet.Localization;

/// <summary>The digits, months and date formats of CLDR, by language and region. See update-dates.mjs.</summary>
public static class RegionalFormats
{
    /// <summary>The readers' texts that they replace. A site's own words and uploads come before them.</summary>
    public static readonly IReadOnlyList<string> Keys = ["calendar", "digits", TextRules.Months, "date", "moment"];

    // CLDR gives plain English the dates of the United States, and plain Arabic Western digits.
    private static readonly Dictionary<string, string> UsualRegions = new() { ["en"] = "en-001", ["ar"] = "ar-EG" };

    private static readonly Lazy<Dictionary<string, Dictionary<string, string>>> Locales = new(Read);
    private static readonly ConcurrentDictionary<string, TextLayer> Layers = new();

    /// <summary>The languages and their regions.</summary>
    public static IEnumerable<string> ListLocales() => Locales.Value.Keys;

    /// <summary>The tag in its usual spelling if it is a language with a known region; otherwise null.</summary>
    public static string? FindRegion(string? tag)
    {
        if (tag?.Split('-') is not [var language, var region])
            return null;
        var usual = $"{language.ToLowerInvariant()}-{region.ToUpperInvariant()}";
        return Locales.Value.ContainsKey(usual) ? usual : null;
    }

    /// <summary>The formats as texts, with the time of day under <c>clock</c>; null for an unknown language.</summary>
    public static TextLayer? Find(string tag)
    {
        var language = tag.Split('-')[0].ToLowerInvariant();
        var locale = FindRegion(tag) ?? FindScript(tag) ?? language;
        return Locales.Value.ContainsKey(language) ? Layers.GetOrAdd(locale, Create) : null;
    }

    /// <summary>Whether a known region differs from its language in more than the order of a date.</summary>
    public static bool HasOwnDigitsOrMonths(string region)
    {
        var own = Find(region)!.Texts;
        var usual = Find(region.Split('-')[0])!.Texts;
        return own["digits"] != usual["digits"] || own[TextRules.Months] != usual[TextRules.Months];
    }

    // A script decides the months and digits, whichever region follows it.
    private static string? FindScript(string tag)
    {
        if (tag.ToLowerInvariant().Split('-') is not [var language, { Length: 4 } script, ..])
            return null;
        var usual = $"{language}-{char.ToUpperInvariant(script[0])}{script[1..]}";
        return Locales.Value.ContainsKey(usual) ? usual : null;
    }

    private static TextLayer Create(string locale)
    {
        var values = new Dictionary<string, string>(Locales.Value[locale.Split('-')[0]]);
        foreach (var (key, value) in Locales.Value[UsualRegions.GetValueOrDefault(locale, locale)])
            values[key] = value;
        var texts = Keys.SkipLast(1).ToDictionary(key => key, key => values[key]);
        texts["moment"] = values["join"].Replace("{date}", values["date"], StringComparison.Ordinal) + " {zone}";
        texts["clock"] = values["time"];
        return new(locale, texts);
    }

    private static Dictionary<string, Dictionary<string, string>> Read()
    {
        using var file = typeof(RegionalFormats).Assembly.GetManifestResourceStream("dates.json")!;
        return JsonSerializer.Deserialize<Dictionary<string, Dictionary<string, string>>>(file)!;
    }
}
