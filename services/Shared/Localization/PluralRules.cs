using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;

namespace Broadsheet.Localization;

/// <summary>The plural categories of whole numbers, from CLDR's rules (UTS 35, part 3, section 5).</summary>
public static class PluralRules
{
    public const string Other = "other";

    private static readonly ConcurrentDictionary<string, Rule[]> Known = new();

    public static IReadOnlyList<string> Categories { get; } = ["zero", "one", "two", "few", "many", Other];

    public static string Select(string language, long count) =>
        Array.Find(Known.GetOrAdd(language, Read), rule => Matches(rule.Condition, Math.Abs(count)))?.Category ?? Other;

    public static IEnumerable<string> ListCategories(string language) =>
        Known.GetOrAdd(language, Read).Select(rule => rule.Category).Append(Other);

    /// <summary>A key without the suffix of a plural form: <c>found</c> for <c>found_few</c>.</summary>
    public static string GetStem(string key)
    {
        var end = key.LastIndexOf('_');
        return end > 0 && Categories.Contains(key[(end + 1)..]) ? key[..end] : key;
    }

    private static Rule[] Read(string language)
    {
        using var file = typeof(PluralRules).Assembly.GetManifestResourceStream("plurals.json")!;
        using var json = JsonDocument.Parse(file);
        var all = json.RootElement.GetProperty("supplemental").GetProperty("plurals-type-cardinal");
        if (!all.TryGetProperty(language, out var rules) && !all.TryGetProperty(language.Split('-')[0], out rules))
            return [];
        // Samples follow the @.
        return
        [
            .. rules
                .EnumerateObject()
                .Select(rule => new Rule(rule.Name.Split('-')[^1], rule.Value.GetString()!.Split('@')[0].Trim()))
                .Where(rule => rule.Category != Other),
        ];
    }

    private static bool Matches(string condition, long count) =>
        condition.Split(" or ").Any(alternative => alternative.Split(" and ").All(relation => Holds(relation, count)));

    // A relation looks like "n % 100 != 3..10,12". All operands but n and i describe a fraction or an exponent.
    private static bool Holds(string relation, long count)
    {
        var words = relation.Split(' ');
        var value = words[0] is "n" or "i" ? count : 0;
        if (words[1] == "%")
            value %= Parse(words[2]);
        var isListed = words[^1]
            .Split(',')
            .Select(range => range.Split(".."))
            .Any(ends => value >= Parse(ends[0]) && value <= Parse(ends[^1]));
        return isListed == (words[^2] == "=");

        static long Parse(string number) => long.Parse(number, CultureInfo.InvariantCulture);
    }

    private sealed record Rule(string Category, string Condition);
}
