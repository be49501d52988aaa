using System.Text.Json.Nodes;

namespace Broadsheet.Tests.EndToEnd.Description;

/// <summary>Rewrites the fields that generators of clients would misread.</summary>
internal static class FieldCorrection
{
    private const string Prefix = "#/components/schemas/";

    public static void Apply(JsonObject document)
    {
        var schemas = document["components"]!["schemas"]!.AsObject();
        // "One of null and any value" rejects null, because both fit. Kiota makes an empty class of it.
        foreach (var field in schemas.SelectMany(schema => ListFields(schema.Value!)))
            if (field["oneOf"] is JsonArray choices && choices.Any(IsAnyJson))
                field.Remove("oneOf");
        // openapi-typescript makes a field with a default mandatory. The field's description names its default.
        foreach (var field in ListRequestSchemas(document).SelectMany(name => ListFields(schemas[name]!)))
            field.Remove("default");
    }

    private static bool IsAnyJson(JsonNode? schema) =>
        (string?)schema!["$ref"] is Prefix + "JsonNode" or Prefix + "JsonElement";

    private static IEnumerable<JsonObject> ListFields(JsonNode schema) =>
        (schema["properties"]?.AsObject() ?? []).Select(field => field.Value).OfType<JsonObject>();

    private static IEnumerable<string> ListRequestSchemas(JsonObject document) =>
        from path in document["paths"]!.AsObject()
        from operation in path.Value!.AsObject()
        let schema = operation.Value!["requestBody"]?["content"]?["application/json"]?["schema"]
        let choices = schema?["oneOf"]?.AsArray() ?? []
        from choice in choices.Append(schema)
        let reference = (string?)choice?["$ref"]
        where reference is not null
        select reference[Prefix.Length..];
}
