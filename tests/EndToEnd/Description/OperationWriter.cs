using System.Globalization;
using System.Text.Json.Nodes;
using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Web;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.WebUtilities;

namespace Broadsheet.Tests.EndToEnd.Description;

/// <summary>Completes the framework's description of an operation from the declarations of its endpoint.</summary>
internal sealed class OperationWriter(JsonObject document)
{
    /// <summary>The part of the frame that describes path parameters, each by the end of a path up to it.</summary>
    public const string PathParameters = "x-pathParameters";

    /// <summary>The field of a tag that lists the beginnings of its paths. The longest that fits decides.</summary>
    public const string TagPaths = "x-paths";

    private const string Json = "application/json";

    public JsonObject Write(ApiEndpoint endpoint, JsonNode generated)
    {
        var operation = new JsonObject
        {
            ["tags"] = new JsonArray(FindTag(endpoint.Path)),
            ["operationId"] = CreateId(endpoint),
            ["summary"] = endpoint.Find<IEndpointSummaryMetadata>()?.Summary,
            ["description"] = endpoint.Find<IEndpointDescriptionMetadata>()?.Description,
            ["security"] = new JsonArray([.. endpoint.ListScopes().Select(Require)]),
            ["parameters"] = new JsonArray([.. ListParameters(endpoint, generated)]),
            ["requestBody"] = DescribeBody(generated["requestBody"]?.DeepClone()),
            ["responses"] = DescribeResponses(endpoint, generated["responses"]!.AsObject()),
        };
        foreach (var name in operation.Where(field => field.Value is null).Select(field => field.Key).ToList())
            operation.Remove(name);
        return operation;

        static JsonObject Require(string[] scopes) => new() { ["key"] = new JsonArray([.. scopes]) };
    }

    public static JsonObject Refer(string kind, string name) => new() { ["$ref"] = $"#/components/{kind}/{name}" };

    // It stays as long as the URL does: getArticlesByIdPlans.
    private static string CreateId(ApiEndpoint endpoint) =>
        endpoint.Method.ToLowerInvariant()
        + string.Concat(
            endpoint
                .Path.Replace("{", "by/", StringComparison.Ordinal)
                .Split(['/', '}', '.', '-'], StringSplitOptions.RemoveEmptyEntries)
                .Skip(1)
                .Select(word => char.ToUpperInvariant(word[0]) + word[1..])
        );

    // A new module's paths have its name until the frame has its subject.
    private string FindTag(string path)
    {
        var fitting =
            from tag in document["tags"]!.AsArray()
            from start in tag[TagPaths]?.AsArray() ?? []
            where path.StartsWith((string)start!, StringComparison.Ordinal)
            orderby ((string)start!).Length descending
            select (string)tag["name"]!;
        return fitting.FirstOrDefault() ?? path.Split('/')[2];
    }

    private IEnumerable<JsonObject> ListParameters(ApiEndpoint endpoint, JsonNode generated)
    {
        var bound = (generated["parameters"]?.AsArray() ?? []).ToDictionary(one => (string)one!["name"]!);
        var inPath = endpoint.Route.RoutePattern.Parameters.Select(part => part.Name).ToList();
        // The innermost declaration of a name counts.
        var declared = endpoint
            .Route.Metadata.OfType<ApiParameter>()
            .Reverse()
            .DistinctBy(one => one.Name)
            .Reverse()
            .ToList();
        foreach (var name in inPath)
        {
            var own = declared.Find(one => one.Name == name);
            var schema = new JsonObject { ["type"] = own?.IsInteger == true ? "integer" : "string" };
            yield return Describe(name, "path", own?.Description ?? FindPathText(endpoint.Path, name), true, schema);
        }
        foreach (var one in declared.Where(one => !inPath.Contains(one.Name)))
        {
            var schema = bound.GetValueOrDefault(one.Name)?["schema"]!.DeepClone().AsObject()
                ?? new() { ["type"] = one.IsInteger ? "integer" : "string" };
            yield return Describe(one.Name, one.IsHeader ? "header" : "query", one.Description, one.IsRequired, schema);
        }
        foreach (var name in bound.Keys.Except(inPath).Except(declared.Select(one => one.Name)))
            yield return Describe(
                name,
                "query",
                null,
                isRequired: false,
                bound[name]!["schema"]!.DeepClone().AsObject()
            );

        if (endpoint.Find<Paging>() is { } paging)
        {
            yield return DescribeLimit(paging);
            if (!declared.Exists(one => one.Name == "after"))
                yield return Refer("parameters", "after");
        }
        if (Idempotency.Applies(endpoint.Route.Metadata))
            yield return Refer("parameters", Idempotency.Header);
        yield return Refer("parameters", "Prefer");
        if (endpoint.ListScopes() is [])
            yield break;
        foreach (var name in (string[])[OnBehalfOf.NameHeader, OnBehalfOf.ScopesHeader, OnBehalfOf.SectionsHeader])
            yield return Refer("parameters", name);
    }

    private string? FindPathText(string path, string name)
    {
        var start = path[..(path.IndexOf($"{{{name}}}", StringComparison.Ordinal) + name.Length + 2)];
        return document[PathParameters]!
            .AsObject()
            .Where(entry => start.EndsWith(entry.Key, StringComparison.Ordinal))
            .OrderByDescending(entry => entry.Key.Length)
            .Select(entry => (string?)entry.Value)
            .FirstOrDefault();
    }

    private static JsonObject Describe(string name, string place, string? text, bool isRequired, JsonObject schema)
    {
        var parameter = new JsonObject { ["name"] = name, ["in"] = place };
        if (text is not null)
            parameter["description"] = text;
        if (isRequired)
            parameter["required"] = true;
        parameter["schema"] = schema;
        return parameter;
    }

    private static JsonObject DescribeLimit(Paging paging)
    {
        var schema = new JsonObject { ["type"] = "integer", ["minimum"] = 1 };
        var text = "The most entries on a page. By default the response has all.";
        if (paging is StorePaging store)
        {
            schema["maximum"] = store.MaxLimit;
            var usual = store.DefaultLimit?.ToString(CultureInfo.InvariantCulture) ?? "all";
            text = $"The most entries on a page, 1 to {store.MaxLimit}; by default {usual}.";
        }
        return Describe("limit", "query", text, isRequired: false, schema);
    }

    // These types only keep routing from rejecting JSON with a wrong label.
    private static JsonNode? DescribeBody(JsonNode? body)
    {
        if (body?["content"] is not JsonObject content || content[Json]?["schema"] is not { } schema)
            return body;
        content.Remove(UnlabelledJson.MediaType);
        if (schema["$ref"] is not null)
            content.Remove("*/*");
        return body;
    }

    private JsonObject DescribeResponses(ApiEndpoint endpoint, JsonObject generated)
    {
        var responses = new JsonObject();
        var errors = new SortedSet<string>(StringComparer.Ordinal) { "400" };
        foreach (var (status, response) in generated)
        {
            if (status[0] == '2')
                responses[status] = DescribeSuccess(endpoint, status, response!["content"]?.DeepClone());
            else
                errors.Add(status);
        }

        if (endpoint.ListScopes() is not [])
            errors.UnionWith(["401", "403"]);
        if (endpoint.Route.Metadata.OfType<ApiParameter>().Any(one => one.Name == ApiParameter.IfMatch.Name))
            errors.Add("412");
        if (Idempotency.Applies(endpoint.Route.Metadata))
            errors.UnionWith(["409", "422"]);
        foreach (var status in errors.Append("default"))
            responses[status] = ReferToError(status);
        return responses;
    }

    private JsonObject ReferToError(string status)
    {
        var known = document["components"]!["responses"]!.AsObject();
        var name = "Error" + (status == "default" ? "" : status);
        return Refer("responses", known.ContainsKey(name) ? name : "Error");
    }

    private JsonObject DescribeSuccess(ApiEndpoint endpoint, string status, JsonNode? content)
    {
        List<string> headers = [UnknownFields.Header];
        if (endpoint.Find<Paging>() is not null)
            headers.Add("Link");
        if (endpoint.Find<VersionField>() is not null && status != "202")
            headers.Add("ETag");
        if (status is "201" or "202")
            headers.Add("Location");
        if (Idempotency.Applies(endpoint.Route.Metadata))
            headers.Add(Idempotency.ReplayHeader);

        var response = new JsonObject
        {
            ["description"] = ReasonPhrases.GetReasonPhrase(int.Parse(status, CultureInfo.InvariantCulture)),
            ["headers"] = new JsonObject(
                headers.Select(name => KeyValuePair.Create(name, (JsonNode?)Refer("headers", name)))
            ),
        };
        if (content is not null)
            response["content"] = content;
        if (endpoint.Find<Paging>() is HostPaging { Field: not null })
            AddCursor(((string)content![Json]!["schema"]!["$ref"]!).Split('/')[^1]);
        return response;
    }

    private void AddCursor(string schema) =>
        document["components"]!["schemas"]![schema]!["properties"]!["next"] = new JsonObject
        {
            ["description"] = "The value of `after` for the next page; absent on the last one.",
            ["type"] = "string",
        };
}
