using System.Text;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Localization;

/// <summary>
/// Reads and writes the file that translators work on, which Weblate knows as "i18next JSON file v4".
/// </summary>
public static class LanguageFile
{
    public const int MaxBytes = 4_000_000;

    private static readonly JsonSerializerOptions Indented = new(JsonDefaults.Options) { WriteIndented = true };
    private static readonly JsonDocumentOptions Lenient = new()
    {
        AllowTrailingCommas = true,
        CommentHandling = JsonCommentHandling.Skip,
    };

    /// <summary>
    /// Every text, in English where the language lacks it, with each plural form that the language needs.
    /// </summary>
    public static byte[] Write(TextLibrary library, string language)
    {
        var sets = Enum.GetValues<TextSet>()
            .ToDictionary(LanguagePack.GetName, set => ListTexts(library, set, language));
        return [.. JsonSerializer.SerializeToUtf8Bytes(sets, Indented), (byte)'\n'];
    }

    /// <summary>The texts of a file, unchecked. Its keys may be nested or joined with dots.</summary>
    public static Result<LanguagePack> Read(byte[] file)
    {
        if (file.Length > MaxBytes)
            return new Problem($"The file is larger than {MaxBytes / 1_000_000} MB.", 413).WithCode(
                "tooLarge",
                ("megabytes", MaxBytes / 1_000_000)
            );
        try
        {
            using var reader = new StreamReader(new MemoryStream(file), Encoding.UTF8);
            var content = reader.ReadToEnd();
            if (content.AsSpan().ContainsAny('\uFFFD', '\0'))
                return new Problem("The file is not text in UTF-8. Save it as JSON in that encoding.").WithCode(
                    "translation.format"
                );
            if (string.IsNullOrWhiteSpace(content))
                return new Problem("The file is empty.").WithCode("emptyFile");
            var root = JsonElement.Parse(content, Lenient);
            if (root.ValueKind != JsonValueKind.Object)
                return new Problem(
                    "The file must be one JSON object, like the one that you got to translate."
                ).WithCode("translation.format");
            var pack = new LanguagePack([]);
            return Collect(root, "", pack.Texts) is { } problem ? problem : pack;
        }
        catch (JsonException exception)
        {
            return new Problem(
                $"The file is not valid JSON in line {exception.LineNumber + 1}. Check its quotes and commas."
            ).WithCode("badLine", ("line", exception.LineNumber + 1));
        }
        catch (InvalidOperationException)
        {
            return new Problem("A text has a \\u escape that is only half of a character.").WithCode("damagedFile");
        }
    }

    private static Dictionary<string, string> ListTexts(TextLibrary library, TextSet set, string language)
    {
        var catalog = library.Open(set, language);
        var texts = new Dictionary<string, string>();
        foreach (var key in TextRules.ListTranslatable(set))
        {
            if (!catalog.HasForms(key))
                texts[key] = catalog[key];
            else
                foreach (var category in PluralRules.ListCategories(language))
                    texts[$"{key}_{category}"] = catalog.FindForm(key, category)!;
        }
        return texts;
    }

    private static Problem? Collect(JsonElement group, string prefix, Dictionary<string, string> texts)
    {
        foreach (var field in group.EnumerateObject())
        {
            var key = prefix + field.Name;
            var problem = field.Value.ValueKind switch
            {
                JsonValueKind.Object => Collect(field.Value, key + ".", texts),
                JsonValueKind.Null => null,
                not JsonValueKind.String => new Problem($"{key}: give a text in quotes.").WithCode(
                    "translation.notText",
                    ("key", key)
                ),
                _ => texts.TryAdd(key, field.Value.GetString()!)
                    ? null
                    : new Problem($"{key}: the file has this key twice.").WithCode("translation.twice", ("key", key)),
            };
            if (problem is not null)
                return problem;
        }
        return null;
    }
}
