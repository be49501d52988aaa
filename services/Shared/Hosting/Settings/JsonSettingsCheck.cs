using System.Collections;
using System.Reflection;
using System.Text;
using System.Text.Json;

namespace Broadsheet.Hosting.Settings;

/// <summary>Explains why a JSON file of settings cannot be read, with the file's own field names and lines.</summary>
public sealed class JsonSettingsCheck
{
    private readonly byte[] json;
    private readonly List<string> problems = [];

    private JsonSettingsCheck(string text) => json = Encoding.UTF8.GetBytes(text);

    /// <summary>A sentence for each mistake, which begins with its line, counted from 1.</summary>
    /// <param name="text">Content of the file.</param>
    /// <param name="options">The class of options that the file describes.</param>
    public static IReadOnlyList<string> FindProblems(string text, Type options)
    {
        var check = new JsonSettingsCheck(text);
        var reader = new Utf8JsonReader(
            check.json,
            new JsonReaderOptions { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip }
        );
        try
        {
            while (reader.Read())
                check.CheckValue(ref reader, "the file", options, null);
        }
        catch (JsonException exception)
        {
            check.problems.Add(DescribeSyntax(text, exception));
        }
        return check.problems;
    }

    private static string DescribeSyntax(string text, JsonException exception)
    {
        var number = (int)(exception.LineNumber ?? 0);
        var line = Encoding.UTF8.GetBytes(text.Split('\n').ElementAtOrDefault(number) ?? "");
        var at = Math.Min((int)(exception.BytePositionInLine ?? 0), line.Length);
        var (before, rest) = (Encoding.UTF8.GetString(line[..at]), Encoding.UTF8.GetString(line[at..]));
        var advice = rest switch
        {
            _ when string.IsNullOrWhiteSpace(text) => "the file is empty. Write at least {}.",
            ['“' or '”' or '„' or '‘' or '\'', ..] => "write names and texts in straight double quotes (\").",
            ['`', ..] => "remove the Markdown fence (```) around the JSON.",
            [> '\u007F' and var space, ..] when char.IsWhiteSpace(space) =>
                "replace the no-break or wide space with a plain one.",
            _ when before.EndsWith('\\') => "write a backslash twice (\\\\), or use / in a path.",
            _ => "this is not valid JSON. Look for a missing comma, quote or bracket here or in the line before.",
        };
        return $"line {number + 1}, column {before.Length + 1}: {advice}";
    }

    private void CheckValue(ref Utf8JsonReader reader, string name, Type type, PropertyInfo? property)
    {
        var item = SettingsCheck.GetItemType(type);
        var isList = item is not null && !typeof(IDictionary).IsAssignableFrom(type);
        if (reader.TokenType == JsonTokenType.Null)
            return;
        if (SettingsCheck.IsSimple(type))
        {
            var expected =
                type == typeof(string) ? "it must be a text in quotes." : SettingExpectation.Describe(type, property);
            if (reader.TokenType is JsonTokenType.StartObject or JsonTokenType.StartArray)
                Report(ref reader, $"{name} is a list or an object: {expected}");
            else if (Encoding.UTF8.GetString(reader.ValueSpan) is var value && !SettingsCheck.IsReadable(value, type))
                Report(ref reader, $"{name} is “{value}”: {expected}");
        }
        else if (isList && reader.TokenType == JsonTokenType.StartArray)
            for (var number = 1; reader.Read() && reader.TokenType != JsonTokenType.EndArray; number++)
                CheckValue(ref reader, $"entry {number} of {name}", item!, property);
        else if (isList)
            Report(ref reader, $"{name} must be a list in [ ].");
        else if (reader.TokenType == JsonTokenType.StartObject)
            CheckFields(ref reader, name, type, item);
        else
            Report(ref reader, $"{name} must be an object in {{ }}.{(item is null ? ListFields(type) : "")}");
    }

    // With an item type, the object is a dictionary and may have any field.
    private void CheckFields(ref Utf8JsonReader reader, string name, Type type, Type? item)
    {
        var seen = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var field = Encoding.UTF8.GetString(reader.ValueSpan);
            var property = SettingsCheck
                .GetProperties(type)
                .FirstOrDefault(known => known.Name.Equals(field, StringComparison.OrdinalIgnoreCase));
            if (!seen.Add(field))
                Report(ref reader, $"“{field}” is in {name} twice. Remove one.");
            else if ((item ?? property?.PropertyType) is not { } fieldType)
                Report(ref reader, $"“{field}” is not a field of {name}.{ListFields(type)}");
            else if (reader.Read())
                CheckValue(ref reader, $"“{field}”", fieldType, property);
        }
    }

    private static string ListFields(Type type)
    {
        var names = SettingsCheck.GetProperties(type).Select(field => field.Name);
        return $" Its fields are {string.Join(", ", names.Select(JsonNamingPolicy.CamelCase.ConvertName))}.";
    }

    // Moves behind the value, so that the mistakes after it are found too.
    private void Report(ref Utf8JsonReader reader, string problem)
    {
        problems.Add($"line {json.AsSpan(0, (int)reader.TokenStartIndex).Count((byte)'\n') + 1}: {problem}");
        reader.Skip();
    }
}
