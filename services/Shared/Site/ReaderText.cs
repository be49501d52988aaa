using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Site;

/// <summary>
/// The interface text of readers' pages, from <c>Words/{language}.json</c> here and in the folders of features. The
/// setting <see cref="SiteOptions.InterfaceText"/> replaces single texts, also in a language that has no file.
/// </summary>
public static partial class ReaderText
{
    /// <summary>The key of the names of the months, which have commas between them.</summary>
    public const string Months = "months";

    private const int MaxLength = 300;

    private static readonly Dictionary<string, Dictionary<string, string>> Files = ReadFiles();

    /// <summary>The languages that have a file.</summary>
    public static IEnumerable<string> Languages => Files.Keys;

    /// <summary>The keys of the texts that a site can replace.</summary>
    public static IReadOnlyList<string> Keys { get; } =
    [.. Files["en"].Keys.Except(["language", "languageName", "calendar"])];

    /// <summary>The texts of a language before the site's changes. Without a file they are English.</summary>
    public static IReadOnlyDictionary<string, string> GetDefaults(string language)
    {
        if (Files.TryGetValue(language.Split('-')[0], out var file))
            return Files["en"].ToDictionary(text => text.Key, text => file.GetValueOrDefault(text.Key, text.Value));
        var texts = new Dictionary<string, string>(Files["en"]) { ["language"] = language };
        // The system knows the months of most languages.
        if (
            Array.Find(CultureInfo.GetCultures(CultureTypes.NeutralCultures), known =>
                known.Name == language.Split('-')[0]
            ) is
            { Calendar: GregorianCalendar } culture
        )
            texts[Months] = string.Join(", ", culture.DateTimeFormat.MonthGenitiveNames.Take(12));
        return texts;
    }

    /// <summary>The key as <see cref="Keys"/> has it, as environment variables may differ in case; or null.</summary>
    public static string? FindKey(string key) =>
        Keys.FirstOrDefault(known => known.Equals(key, StringComparison.OrdinalIgnoreCase));

    /// <summary>The first fault of a site's own texts, with its language and key; null if there is none.</summary>
    public static string? FindProblem(IReadOnlyDictionary<string, Dictionary<string, string>> texts) =>
        texts
            .SelectMany(language =>
                !SiteOptions.IsLanguageTag(language.Key) || language.Value is null
                    ? ["give texts by key under a BCP 47 tag like es or pt-PT."]
                    : language.Value.Select(text =>
                        Check(text.Key, text.Value) is { } problem ? $"{language.Key}, {text.Key}: {problem}" : null
                    )
            )
            .FirstOrDefault(problem => problem is not null);

    private static string? Check(string name, string? text)
    {
        if (FindKey(name) is not { } key)
            return "there is no such text. The page Interface text in the settings lists the keys.";
        if (text is not { Length: > 0 and <= MaxLength } || text.Any(char.IsControl))
            return $"give one line of 1 to {MaxLength} characters.";
        if (key == "digits" && text.Length != 10)
            return "give the ten digits, from zero.";
        if (
            key == Months
            && text.Split(',', StringSplitOptions.TrimEntries) is var names
            && (names.Length != 12 || names.Contains(""))
        )
            return "give twelve names with commas between them.";
        return ListPlaceholders(text).Except(ListPlaceholders(Files["en"][key])).FirstOrDefault() is { } unknown
            ? $"nothing replaces {unknown}. The English text is “{Files["en"][key]}”."
            : null;
    }

    private static IEnumerable<string> ListPlaceholders(string text) =>
        Placeholder().Matches(text).Select(match => match.Value);

    private static Dictionary<string, Dictionary<string, string>> ReadFiles()
    {
        var assembly = typeof(ReaderText).Assembly;
        return assembly
            .GetManifestResourceNames()
            .Where(name => name.StartsWith("Words/", StringComparison.Ordinal))
            .OrderBy(name => name.Length)
            .ThenBy(name => name, StringComparer.Ordinal)
            .GroupBy(name => name.Split('.')[0])
            .Select(files => files.SelectMany(ReadFile).ToDictionary())
            .ToDictionary(file => file["language"], StringComparer.OrdinalIgnoreCase);
    }

    private static Dictionary<string, string> ReadFile(string name)
    {
        using var stream = typeof(ReaderText).Assembly.GetManifestResourceStream(name)!;
        return JsonNode
            .Parse(stream)!
            .AsObject()
            .ToDictionary(
                text => text.Key,
                text => text.Value is JsonArray list ? string.Join(", ", list) : (string)text.Value!
            );
    }

    [GeneratedRegex(@"\{[^{}]*\}", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Placeholder();
}
