using System.Text.Json.Nodes;

namespace Broadsheet.Tests.Unit.Manual;

/// <summary>
/// Writes the manual's API reference from <c>openapi.json</c>: a page for each subject, with its operations and the
/// schemas that no earlier subject uses.
/// </summary>
internal sealed class ApiReference
{
    private const string Source = "the summaries of endpoints and types, by way of openapi.json";
    private const string SchemaPrefix = "#/components/schemas/";
    private const string IndexFile = "README.md";

    private readonly JsonNode document;
    private readonly List<Operation> operations;
    private readonly Dictionary<string, string> filesOfSchemas = [];

    public ApiReference(string openApi)
    {
        document = JsonNode.Parse(openApi)!;
        operations =
        [
            .. from path in document["paths"]!.AsObject()
            from method in path.Value!.AsObject()
            select new Operation($"{method.Key.ToUpperInvariant()} {path.Key}", method.Value!),
            .. from hook in document["webhooks"]!.AsObject()
            select new Operation("POST to the webhook's URL", hook.Value!["post"]!),
        ];
        PlaceSchemas(document["components"]!["responses"]!, IndexFile);
        foreach (var subject in Subjects)
        foreach (var operation in ListOperations(subject))
            PlaceSchemas(operation.Definition, GetFile(subject));
    }

    private IEnumerable<JsonNode> Subjects => document["tags"]!.AsArray()!;

    /// <summary>The content of each page by its file's name.</summary>
    public Dictionary<string, string> CreatePages()
    {
        var pages = Subjects.ToDictionary(GetFile, CreateSubjectPage);
        pages[IndexFile] = CreateIndex();
        return pages;
    }

    private string CreateIndex()
    {
        var page = new PageBuilder("API reference", Source);
        page.Add(
            """
            These pages list every operation and field. If the API is new to you, begin with [the guide](../../api/README.md).
            Your site serves the same description to programs at `/api/openapi.json`.
            """
        );
        page.AddTable(
            ["Subject", "Content"],
            Subjects.Select(subject => new[] { $"[{subject["name"]}]({GetFile(subject)})", Describe(subject) })
        );
        page.Add("## Common parameters");
        AddParameters(page, document["components"]!["parameters"]!.AsObject().Select(parameter => parameter.Value!));
        page.Add("## Response headers");
        page.AddTable(
            ["Header", "Meaning"],
            document["components"]!["headers"]!.AsObject().Select(one => new[] { $"`{one.Key}`", Describe(one.Value!) })
        );
        page.Add("## Errors");
        page.AddTable(
            ["Status", "Meaning"],
            document["components"]!["responses"]!
                .AsObject()
                .Select(one => new[] { one.Key is "Error" ? "other" : one.Key["Error".Length..], Describe(one.Value!) })
        );
        AddSchemas(page, IndexFile);
        return page.ToString();
    }

    private string CreateSubjectPage(JsonNode subject)
    {
        var page = new PageBuilder($"API reference: {subject["name"]}", Source);
        page.Add(
            $"{Describe(subject)} The [index]({IndexFile}) has the parameters and errors that all operations share."
        );
        foreach (var operation in ListOperations(subject))
            AddOperation(page, operation, GetFile(subject));
        AddSchemas(page, GetFile(subject));
        return page.ToString();
    }

    private void AddOperation(PageBuilder page, Operation operation, string file)
    {
        var definition = operation.Definition;
        page.Add($"## {definition["summary"]}");
        page.Add($"```text\n{operation.Request}\n```");
        page.Add(Describe(definition));
        var parameters = definition["parameters"]?.AsArray() ?? [];
        AddParameters(page, parameters.Where(parameter => parameter!["$ref"] is null)!);

        List<string> facts = [$"- Key: {DescribeScopes(definition)}"];
        if (definition["requestBody"] is { } body)
            facts.Add($"- Body: {DescribeContent(body, file)}");
        var errors = new List<string>();
        foreach (var (status, response) in definition["responses"]!.AsObject().Where(one => one.Key != "default"))
        {
            if (response!["$ref"] is not null)
                errors.Add(status);
            else
                facts.Add($"- Response {status}: {DescribeContent(response, file)}");
        }
        if (errors.Count > 0)
            facts.Add($"- [Errors]({IndexFile}#errors): {string.Join(", ", errors)}");
        page.Add(string.Join('\n', facts));
    }

    private static void AddParameters(PageBuilder page, IEnumerable<JsonNode> parameters) =>
        page.AddTable(
            ["Parameter", "In", "Meaning"],
            parameters.Select(one => new[] { $"`{one["name"]}`", (string?)one["in"], Describe(one) })
        );

    private void AddSchemas(PageBuilder page, string file)
    {
        var names = filesOfSchemas.Keys.Where(name => filesOfSchemas[name] == file).ToList();
        if (names.Count > 0)
            page.Add("## Schemas");
        foreach (var name in names.Order(StringComparer.Ordinal))
        {
            var schema = document["components"]!["schemas"]![name]!;
            page.Add("### " + name);
            page.Add(Describe(schema));
            if (schema["enum"] is JsonArray values)
                page.Add($"Values: `{string.Join("`, `", values.OfType<JsonNode>())}`");
            AddFields(page, schema, file);
        }
    }

    private void AddFields(PageBuilder page, JsonNode schema, string file)
    {
        var required = schema["required"]?.AsArray().Select(name => (string)name!).ToList() ?? [];
        var rows =
            from field in schema["properties"]?.AsObject() ?? []
            let mark = required.Contains(field.Key) ? ", required" : ""
            select new[] { $"`{field.Key}`", DescribeType(field.Value, file) + mark, Describe(field.Value!) };
        page.AddTable(["Field", "Type", "Meaning"], rows);
    }

    private static string DescribeScopes(JsonNode operation)
    {
        var alternatives = operation["security"]!.AsArray().Select(one => one!["key"]!.AsArray()).ToList();
        if (alternatives is [])
            return "none";
        if (alternatives.Exists(scopes => scopes.Count == 0))
            return "any";
        return "with " + string.Join(" or ", alternatives.Select(scopes => $"`{string.Join("` and `", scopes)}`"));
    }

    private string DescribeContent(JsonNode message, string file)
    {
        if (message["content"] is not JsonObject content)
            return "no body";
        var forms =
            from form in content
            group form.Key by DescribeType(form.Value!["schema"], file) into types
            select $"{types.Key} as `{string.Join("`, `", types)}`";
        return string.Join("; ", forms);
    }

    private string DescribeType(JsonNode? schema, string file)
    {
        if (schema is not JsonObject)
            return "any";
        if (FindSchemaName(schema) is { } name)
        {
            var target = filesOfSchemas[name] == file ? "" : filesOfSchemas[name];
            return $"[{name}]({target}#{name.ToLowerInvariant()})";
        }
        if (schema["oneOf"] is JsonArray alternatives)
            return JoinTypes(alternatives.Select(alternative => DescribeType(alternative, file)));
        if (schema["items"] is { } item)
            return "list of " + DescribeType(item, file);
        if (schema["additionalProperties"] is JsonObject value)
            return DescribeType(value, file) + " by name";
        return (string?)schema["format"] switch
        {
            "date-time" => "time",
            "date" => "date",
            "binary" => "a file",
            _ when schema["type"] is JsonArray types => JoinTypes(types.Select(type => (string)type!)),
            _ => (string?)schema["type"] ?? "any",
        };
    }

    // Nearly every field can be null, which means the same as leaving it out.
    private static string JoinTypes(IEnumerable<string> types) => string.Join(" or ", types.Except(["null"]));

    private void PlaceSchemas(JsonNode? node, string file)
    {
        if (node is JsonArray items)
            foreach (var item in items)
                PlaceSchemas(item, file);
        if (node is not JsonObject fields)
            return;
        if (FindSchemaName(node) is { } name && filesOfSchemas.TryAdd(name, file))
            PlaceSchemas(document["components"]!["schemas"]![name], file);
        foreach (var field in fields)
            PlaceSchemas(field.Value, file);
    }

    private static string? FindSchemaName(JsonNode schema)
    {
        var target = (string?)schema["$ref"] ?? "";
        return target.StartsWith(SchemaPrefix, StringComparison.Ordinal) ? target[SchemaPrefix.Length..] : null;
    }

    private IEnumerable<Operation> ListOperations(JsonNode subject) =>
        operations.Where(operation => JsonNode.DeepEquals(operation.Definition["tags"]![0], subject["name"]));

    private static string GetFile(JsonNode subject) =>
        ((string)subject["name"]!).ToLowerInvariant().Replace(",", "").Replace(' ', '-') + ".md";

    private static string? Describe(JsonNode node) => (string?)node["description"];

    private sealed record Operation(string Request, JsonNode Definition);
}
