using System.Text.Json;
using Broadsheet.Hosting.Backup;

namespace Broadsheet.Ingestion.Sources.Agencies;

/// <summary>Reads fields of an agency's JSON, any of which may be missing or of another type.</summary>
internal static class AgencyJson
{
    /// <summary>Parses with a generous depth, so that one odd item does not make its whole page unreadable.</summary>
    public static JsonDocument Parse(string json) => JsonDocument.Parse(json, new() { MaxDepth = 1_000 });

    /// <summary>The value at a path of field names; undefined if there is none.</summary>
    public static JsonElement Find(this JsonElement element, params ReadOnlySpan<string> path)
    {
        foreach (var name in path)
            if (element.ValueKind != JsonValueKind.Object || !element.TryGetProperty(name, out element))
                return default;
        return element;
    }

    /// <summary>A string, number or Boolean as text; null for anything else, and for an empty string.</summary>
    public static string? FindText(this JsonElement element, params ReadOnlySpan<string> path)
    {
        var value = element.Find(path);
        if (value.ValueKind is JsonValueKind.Number or JsonValueKind.True or JsonValueKind.False)
            return value.GetRawText();
        try
        {
            return value.ValueKind == JsonValueKind.String && value.GetString() is { Length: > 0 } text ? text : null;
        }
        catch (InvalidOperationException)
        {
            // It has half of a surrogate pair.
            return null;
        }
    }

    /// <summary>The elements of an array; none for anything else.</summary>
    public static IReadOnlyList<JsonElement> FindList(this JsonElement element, params ReadOnlySpan<string> path) =>
        element.Find(path) is { ValueKind: JsonValueKind.Array } list ? [.. list.EnumerateArray()] : [];

    /// <summary>The JSON of an object without some of its fields.</summary>
    public static string WriteWithout(this JsonElement element, Func<JsonProperty, bool> isLeftOut) =>
        element.ValueKind == JsonValueKind.Object
            ? $"{{{string.Join(',', element.EnumerateObject().Where(field => !isLeftOut(field)))}}}"
            : "{}";
}
