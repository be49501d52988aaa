using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.OpenApi;

namespace Broadsheet.Tests.EndToEnd.Description;

/// <summary>
/// Generates <c>openapi.json</c>. ASP.NET Core describes the types of the endpoints. Their declarations add the
/// conventions, the source's summaries the meaning, and <c>frame.json</c> what all operations share.
/// </summary>
internal static class ApiDocument
{
    private const string Name = "openapi";

    private static readonly JsonSerializerOptions Layout = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static string StoredPath =>
        Path.Combine(TestEnvironment.Root, "services", "Ingestion", "Api", "openapi.json");

    /// <summary>The endpoints of a process that the document describes.</summary>
    public static List<ApiEndpoint> ListEndpoints(IServiceProvider process) =>
        [
            .. process
                .GetRequiredService<EndpointDataSource>()
                .Endpoints.OfType<RouteEndpoint>()
                .Where(ApiEndpoint.IsDescribed)
                .Select(endpoint => new ApiEndpoint(endpoint))
                .OrderBy(endpoint => endpoint.Path, StringComparer.Ordinal)
                .ThenBy(endpoint => endpoint.Method, StringComparer.Ordinal),
        ];

    /// <summary>The text of the whole document, from the endpoints of all modules.</summary>
    public static async Task<string> CreateAsync(IReadOnlyList<ApiEndpoint> endpoints)
    {
        var document = await DescribeAsync(endpoints);
        DerivedSchemas.Add(document);
        FieldCorrection.Apply(document);
        document.Remove(OperationWriter.PathParameters);
        foreach (var tag in document["tags"]!.AsArray())
            tag!.AsObject().Remove(OperationWriter.TagPaths);
        return document.ToJsonString(Layout) + "\n";
    }

    /// <summary>The frame with the operations of any endpoints, and the schemas of their types.</summary>
    public static async Task<JsonObject> DescribeAsync(IReadOnlyList<ApiEndpoint> endpoints)
    {
        var types = new Dictionary<string, Type>();
        var generated = await DescribeTypesAsync(endpoints, types);
        var frame = Path.Combine(TestEnvironment.Root, "tests", "EndToEnd", "Description", "frame.json");
        var document = JsonNode.Parse(await File.ReadAllTextAsync(frame))!.AsObject();

        var schemas = document["components"]!["schemas"]!.AsObject();
        foreach (var (name, schema) in generated["components"]!["schemas"]!.AsObject())
            if (!schemas.ContainsKey(name))
                schemas[name] = SchemaText.Describe(schema!.DeepClone().AsObject(), types[name]);

        var paths = document["paths"]!.AsObject();
        var operations = new OperationWriter(document);
        foreach (var endpoint in endpoints)
        {
            var method = endpoint.Method.ToLowerInvariant();
            var item = paths[endpoint.Path] ??= new JsonObject();
            item[method] = operations.Write(endpoint, generated["paths"]![endpoint.Path]![method]!);
        }
        return document;
    }

    private static async Task<JsonNode> DescribeTypesAsync(
        IReadOnlyList<ApiEndpoint> endpoints,
        Dictionary<string, Type> types
    )
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.Services.ConfigureHttpJsonOptions(json => JsonDefaults.Configure(json.SerializerOptions).MaxDepth = 64);
        builder.Services.AddSingleton<EndpointDataSource>(
            new DefaultEndpointDataSource(endpoints.Select(endpoint => WithoutServices(endpoint.Route)))
        );
        builder.Services.AddOpenApi(Name, options =>
        {
            options.ShouldInclude = _ => true;
            options.CreateSchemaReferenceId = type =>
                NameSchema(type.Type, OpenApiOptions.CreateDefaultSchemaReferenceId(type), types);
            options.AddSchemaTransformer(new SchemaCorrection());
            options.AddDocumentTransformer(
                async (document, context, cancellation) =>
                {
                    foreach (var type in DerivedSchemas.ListTypes())
                        document.AddComponent(
                            type.Name,
                            await context.GetOrCreateSchemaAsync(type, null, cancellation)
                        );
                }
            );
        });
        await using var app = builder.Build();
        var provider = app.Services.GetRequiredKeyedService<IOpenApiDocumentProvider>(Name);
        var description = await provider.GetOpenApiDocumentAsync();
        return JsonNode.Parse(await description.SerializeAsJsonAsync(OpenApiSpecVersion.OpenApi3_1))!;
    }

    // The framework would give two types of one name the schema of the first.
    private static string? NameSchema(Type declared, string? name, Dictionary<string, Type> types)
    {
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        if (name is null || type == typeof(JsonObject) || type == typeof(JsonElement) || type == typeof(JsonNode))
            return name;
        name = DerivedSchemas.Rename(name);
        if (!types.TryAdd(name, type) && types[name] != type)
            throw new InvalidOperationException($"{type} and {types[name]} would both be the schema {name}.");
        return name;
    }

    // This process does not have the site's services, and would take a handler's services for its body.
    private static RouteEndpoint WithoutServices(RouteEndpoint route)
    {
        var kept = route.Metadata.Where(one => one is not IParameterBindingMetadata bound || ApiEndpoint.IsText(bound));
        return new(route.RequestDelegate!, route.RoutePattern, route.Order, new(kept), route.DisplayName);
    }
}
