using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Broadsheet.Contracts;

namespace Broadsheet.Web;

/// <summary>Finds the unknown fields of a request, which reading it drops without a word.</summary>
public static class NestedFields
{
    private const int MaxCount = 20;

    /// <summary>The paths of the first of them, such as <c>pictures[0].captoin</c>.</summary>
    public static IReadOnlyList<string> ListUnknown<T>(JsonElement body)
    {
        var type = JsonSerializerOptions.Web.GetTypeInfo<T>();
        var isObject = type.Kind == JsonTypeInfoKind.Object && body.ValueKind == JsonValueKind.Object;
        return [.. (isObject ? ListInRoot(type, body) : List(typeof(T), body, "")).Take(MaxCount)];
    }

    // A type with extension data keeps its own unknown fields, but not those of its parts.
    private static IEnumerable<string> ListInRoot(JsonTypeInfo type, JsonElement body)
    {
        var fields = body.EnumerateObject().Select(field => (field, Known: FindProperty(type, field.Name))).ToList();
        var nested = fields.SelectMany(one =>
            one.Known is null ? [] : List(one.Known, one.field.Value, one.field.Name)
        );
        if (type.Properties.Any(property => property.IsExtensionData))
            return nested;
        return fields.Where(one => one.Known is null).Select(one => one.field.Name).Concat(nested);
    }

    private static JsonPropertyInfo? FindProperty(JsonTypeInfo type, string name) =>
        type.Properties.FirstOrDefault(property => property.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    private static bool IsIgnored(JsonPropertyInfo property, JsonElement value) =>
        value.ValueKind != JsonValueKind.Null
        && LaterFields.Contains(property)
        && LaterFields.ReadValue(value, property.PropertyType) is null;

    // A converter reads fields that its type does not show.
    private static IEnumerable<string> List(JsonPropertyInfo property, JsonElement value, string path) =>
        property.CustomConverter is null ? List(property.PropertyType, value, path) : [];

    private static IEnumerable<string> List(Type declared, JsonElement value, string path)
    {
        var type = JsonSerializerOptions.Web.GetTypeInfo(Nullable.GetUnderlyingType(declared) ?? declared);
        return (type.Kind, value.ValueKind) switch
        {
            (JsonTypeInfoKind.Enumerable, JsonValueKind.Array) => value
                .EnumerateArray()
                .SelectMany((item, index) => List(type.ElementType!, item, $"{path}[{index}]")),
            (JsonTypeInfoKind.Object, JsonValueKind.Object) when !type.Properties.Any(one => one.IsExtensionData) =>
                value
                    .EnumerateObject()
                    .SelectMany(field =>
                        FindProperty(type, field.Name) is { } known && !IsIgnored(known, field.Value)
                            ? List(known, field.Value, $"{path}.{field.Name}")
                            : [$"{path}.{field.Name}"]
                    ),
            _ => [],
        };
    }
}
