using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>
/// Compares the site's requests and the fake's responses with Stripe's own descriptions, if
/// <c>BROADSHEET_TEST_STRIPE</c> names a folder with <c>requests.json</c> (OpenAPI) and <c>fixtures.json</c>.
/// </summary>
internal static class StripeSpecification
{
    private static readonly Lock Gate = new();
    private static readonly JsonNode? Paths = Read("requests.json")?["paths"];
    private static readonly JsonNode? Fixtures = Read("fixtures.json")?["resources"];

    /// <summary>The deviations. Operations and objects that the files lack have none.</summary>
    public static List<string> Check(HttpRequest request, IFormCollection form, JsonObject response)
    {
        lock (Gate)
            return Paths is null ? [] : [.. CheckRequest(request, form), .. CheckResponse(response, null, "")];
    }

    private static JsonNode? Read(string name) =>
        Environment.GetEnvironmentVariable("BROADSHEET_TEST_STRIPE") is { Length: > 0 } folder
            ? JsonNode.Parse(File.ReadAllText(Path.Combine(folder, name)))
            : null;

    private static IEnumerable<string> CheckRequest(HttpRequest request, IFormCollection form)
    {
        var route = Paths!
            .AsObject()
            .FirstOrDefault(path => Regex.IsMatch(request.Path, $"^{Regex.Replace(path.Key, "{.*?}", @"\w+_\w+")}$"));
        if (route.Value?[request.Method.ToLowerInvariant()] is not { } operation)
            yield break;
        var parameters = (operation["parameters"]?.AsArray() ?? []).Select(one =>
            KeyValuePair.Create((string)one!["name"]!, one["schema"]?.DeepClone())
        );
        var schema = operation["requestBody"]?["content"]![0]!["schema"]
            ?? new JsonObject { ["properties"] = new JsonObject(parameters) };
        var fields = request
            .Query.Concat(form)
            .Select(field => new Field(field.Key.Replace("]", "").Split('['), field.Value!))
            .ToList();
        if (fields is not [] && !Fits(schema, fields))
            yield return $"{request.Method} {route.Key}: "
                + string.Join(' ', fields.Select(field => string.Join('.', field.Path)));
    }

    private static bool Fits(JsonNode? schema, List<Field> fields)
    {
        if (schema is not JsonObject)
            return false;
        if (schema["anyOf"] is JsonArray options)
            return options.Any(option => Fits(option, fields));
        if (fields is [{ Path: [], Value: var value }])
            return (string?)schema["type"] switch
            {
                "boolean" => bool.TryParse(value, out _),
                "number" or "integer" => long.TryParse(value, out _),
                "string" => schema["enum"]?.AsArray().Any(known => (string?)known == value) != false,
                _ => false,
            };
        var children = fields.ToLookup(field => field.Path[0], field => field with { Path = field.Path[1..] });
        return (schema["required"]?.AsArray() ?? []).All(name => children.Contains((string)name!))
            && children.All(child =>
                Fits(schema["items"] ?? schema["properties"]?[child.Key] ?? schema["additionalProperties"], [.. child])
            );
    }

    private static IEnumerable<string> CheckResponse(JsonNode? node, JsonNode? sample, string place)
    {
        if (node is JsonArray list)
            return list.SelectMany(item => CheckResponse(item, (sample as JsonArray)?.FirstOrDefault(), place));
        if (node is not JsonObject fields)
            return node is null || sample is not JsonValue || GetKind(node) == GetKind(sample)
                ? []
                : [$"{place} has another type"];
        var kind = fields.ContainsKey("deleted") ? "deleted_customer" : (string?)fields["object"];
        var known = (Fixtures![kind ?? ""] ?? sample) as JsonObject;
        // The fixture of an invoice leaves the details of a line's pricing out.
        return fields
            .Where(field => field.Key is not ("metadata" or "pricing"))
            .SelectMany(field =>
                known?.ContainsKey(field.Key) == false
                    ? [$"{kind ?? place} has no {field.Key}"]
                    : CheckResponse(field.Value, known?[field.Key], $"{kind ?? place}.{field.Key}")
            );
    }

    private static JsonValueKind GetKind(JsonNode node) =>
        node.GetValueKind() == JsonValueKind.True ? JsonValueKind.False : node.GetValueKind();

    private sealed record Field(string[] Path, string Value);
}
