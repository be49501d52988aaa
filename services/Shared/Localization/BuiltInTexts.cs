using System.Collections.Concurrent;
using System.Text.Json;

namespace Broadsheet.Localization;

/// <summary>The texts that ship with the product. A language is read when it is first used.</summary>
public static class BuiltInTexts
{
    public const string English = "en";

    private static readonly Dictionary<TextSet, Dictionary<string, Lazy<TextLayer>>> Sets = Enum.GetValues<TextSet>()
        .ToDictionary(set => set, ListFiles);
    private static readonly ConcurrentDictionary<TextSet, string[]> Keys = new();

    public static IEnumerable<string> ListLanguages(TextSet set) => Sets[set].Keys;

    public static TextLayer? Find(TextSet set, string language) => Sets[set].GetValueOrDefault(language)?.Value;

    /// <summary>The keys of all texts, without the suffixes of plural forms.</summary>
    public static IReadOnlyList<string> ListKeys(TextSet set) =>
        Keys.GetOrAdd(set, _ => [.. Find(set, English)!.Texts.Keys.Select(PluralRules.GetStem).Distinct()]);

    // Resources are named SET/FEATURE.LANGUAGE.
    private static Dictionary<string, Lazy<TextLayer>> ListFiles(TextSet set) =>
        typeof(BuiltInTexts)
            .Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith($"{set}/", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .GroupBy(name => name.Split('.')[^1])
            .ToDictionary(
                files => files.Key,
                files => new Lazy<TextLayer>(() => new(files.Key, files.SelectMany(Read).ToDictionary())),
                StringComparer.OrdinalIgnoreCase
            );

    private static Dictionary<string, string> Read(string name)
    {
        using var file = typeof(BuiltInTexts).Assembly.GetManifestResourceStream(name)!;
        return JsonSerializer.Deserialize<Dictionary<string, string>>(file)!;
    }
}
