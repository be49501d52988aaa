using Broadsheet.Api;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Formats;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Intake.Api;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Broadsheet.Ingestion.Api;

/// <summary>
/// The description of the API: <c>GET /api/openapi.json</c>, OpenAPI 3.1. Endpoints in <see cref="ApiGroups"/> are
/// described by their code, and the others in JSON files beside this one.
/// </summary>
internal static class ApiDescription
{
    public static void AddApiDescription(this WebApplicationBuilder builder) =>
        builder.Services.AddOpenApi(ApiRegistration.DocumentName, options =>
        {
            ApiRegistration.DescribeEndpoints(options);
            options.AddDocumentTransformer(
                async (document, context, cancellation) =>
                {
                    document.Info.Title = "Broadsheet API";
                    document.Info.Version = "1";
                    document.Info.Description =
                        "Publish articles and saved pages, follow their progress, and manage sources, API keys and mirrors. "
                        + "Errors are problem details (RFC 9457).";
                    // With a relative URL, clients use the host that served this description.
                    document.Servers = [new OpenApiServer { Url = "/" }];
                    var components = document.Components ??= new OpenApiComponents();
                    document.Security =
                    [
                        new OpenApiSecurityRequirement { [new OpenApiSecuritySchemeReference("key", document)] = [] },
                    ];
                    AddOtherService(document, "other-addresses.json");
                    AddOtherService(document, "drafts.json");
                    ApiRegistration.CompleteDocument(document);
                    // An endpoint's metadata has only one type for each status.
                    GetSuccess(document, "/api/articles", HttpMethod.Post)[ArticleFile.LinesMediaType] = new()
                    {
                        Schema = await context.GetOrCreateSchemaAsync(typeof(ArticleLineResult), null, cancellation),
                    };
                    GetSuccess(document, "/api/articles/{id}/diff", HttpMethod.Get)["text/html"] = new()
                    {
                        Schema = new OpenApiSchema { Type = JsonSchemaType.String },
                    };
                    DescribePatch(document, "ArticlePatch", "/api/articles/{id}", HttpMethod.Patch, []);
                    DescribePatch(document, "PlanRequest", "/api/articles/{id}/plans", HttpMethod.Post, ["time"]);
                    components.Schemas![nameof(ReviewRequest)].Properties!["changes"] = new OpenApiSchemaReference(
                        "ArticlePatch",
                        document
                    );
                    AddEarlierNames(document);
                }
            );
        });

    public static void MapApiDescription(this IEndpointRouteBuilder routes)
    {
        var description = ActivatorUtilities.CreateInstance<MergedDescription>(routes.ServiceProvider);
        routes
            .MapGet("/api/{documentName}.json", async (string documentName) =>
                documentName.Equals("openapi", StringComparison.OrdinalIgnoreCase)
                    ? Results.Text(await description.ReadAsync(), "application/json;charset=utf-8")
                    : Results.NotFound()
            )
            .ExcludeFromDescription();
    }

    private static IDictionary<string, OpenApiMediaType> GetSuccess(
        OpenApiDocument document,
        string path,
        HttpMethod method
    ) => document.Paths[path].Operations![method].Responses!["200"].Content!;

    // A merge patch has no type in the code, because it tells null from absent.
    private static void DescribePatch(
        OpenApiDocument document,
        string name,
        string path,
        HttpMethod method,
        HashSet<string> required
    )
    {
        var fields = document
            .Components!.Schemas![nameof(ArticleRequest)]
            .Properties!.Where(field => field.Key is not "guid")
            .ToDictionary();
        fields["time"] = new OpenApiSchema
        {
            Type = JsonSchemaType.String,
            Format = "date-time",
            Description = "Time for which the change is scheduled.",
        };
        document.Components.Schemas[name] = new OpenApiSchema
        {
            Type = JsonSchemaType.Object,
            Description = "The fields to change (RFC 7396). Null clears a field; one that is left out stays.",
            Properties = fields,
            Required = required,
            AdditionalPropertiesAllowed = false,
        };
        foreach (var body in document.Paths[path].Operations![method].RequestBody!.Content!.Values)
            body.Schema = new OpenApiSchemaReference(name, document);
    }

    // Programs with a generated client name these schemas.
    private static void AddEarlierNames(OpenApiDocument document)
    {
        var schemas = document.Components!.Schemas!;
        var search = schemas["Answer"] = GetSuccess(document, "/api/search", HttpMethod.Get)[
            "application/json"
        ].Schema!;
        schemas["Hit"] = search.Properties!["hits"].Items!;
        schemas["SectionCount"] = search.Properties["sections"].Items!;
        schemas["BroughtPicture"] = schemas["UploadedPicture"];
        schemas["FoundFeed"] = schemas["FeedCandidate"];
        schemas["TakenArticle"] = schemas["RecentArticle"];
    }

    private static void AddOtherService(OpenApiDocument document, string resource)
    {
        using var file = typeof(ApiDescription).Assembly.GetManifestResourceStream(resource)!;
        using var reader = new StreamReader(file);
        var other = OpenApiDocument.Parse(reader.ReadToEnd(), OpenApiConstants.Json).Document!;
        foreach (var (path, description) in other.Paths)
            document.Paths.Add(path, description);
        foreach (var (name, schema) in other.Components?.Schemas ?? new Dictionary<string, IOpenApiSchema>())
            document.Components!.Schemas!.Add(name, schema);
    }
}
