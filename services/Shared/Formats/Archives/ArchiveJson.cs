using System.Text.Json;
using System.Text.RegularExpressions;

namespace Broadsheet.Formats.Archives;

/// <summary>Reads JSON whose fields may be missing or of another type. Nothing here throws.</summary>
internal static class ArchiveJson
{
    private static readonly JsonDocumentOptions Options = new()
    {
        AllowTrailingCommas = true,
        CommentHandling = JsonCommentHandling.Skip,
        MaxDepth = 200,
    };

    /// <summary>The value of a text; undefined if it is no JSON.</summary>
    public static JsonElement Parse(string? json)
    {
        try
        {
            return string.IsNullOrWhiteSpace(json) ? default : JsonElement.Parse(json, Options);
        }
        catch (Exception error) when (error is JsonException or ArgumentException)
        {
            return default;
        }
    }

    public static JsonElement Get(this JsonElement parent, string name) =>
        parent.ValueKind == JsonValueKind.Object && parent.TryGetProperty(name, out var value) ? value : default;

    public static JsonElement At(this JsonElement list, int index) =>
        list.ValueKind == JsonValueKind.Array && index >= 0 && index < list.GetArrayLength() ? list[index] : default;

    public static IEnumerable<JsonElement> Items(this JsonElement list) =>
        list.ValueKind == JsonValueKind.Array ? list.EnumerateArray() : [];

    public static IEnumerable<JsonElement> List(this JsonElement parent, string name) => parent.Get(name).Items();

    /// <summary>A string, number or Boolean as text; null if it is anything else, or empty.</summary>
    public static string? Text(this JsonElement parent, string name) => parent.Get(name).Text();

    public static string? Text(this JsonElement value)
    {
        if (value.ValueKind is JsonValueKind.Number or JsonValueKind.True or JsonValueKind.False)
            return value.GetRawText();
        try
        {
            return value.ValueKind == JsonValueKind.String && value.GetString() is { Length: > 0 } text ? text : null;
        }
        catch (InvalidOperationException)
        {
            // JavaScript writes half a surrogate pair where it cuts a text within an emoji.
            return Regex.Unescape(value.GetRawText()[1..^1]);
        }
    }

    /// <summary>A whole number; 0 if it is none.</summary>
    public static int Number(this JsonElement value) =>
        value.ValueKind == JsonValueKind.Number && value.TryGetDouble(out var number) ? (int)number : 0;

    /// <summary>Whether a field is true, as SQLite, MySQL or JavaScript write it.</summary>
    public static bool IsTrue(this JsonElement parent, string name) => parent.Text(name) is "1" or "true" or "1.0";
}
