namespace Broadsheet.Ingestion.Api;

/// <summary>
/// Serves the description of the API, <c>GET /api/openapi.json</c>. <c>docs/update</c> generates the file beside this
/// one from the endpoints and summaries of all modules, and a test fails when it is outdated.
/// </summary>
internal static class ApiDescription
{
    public static void MapApiDescription(this IEndpointRouteBuilder routes) =>
        routes
            .MapGet("/api/openapi.json", () =>
                Results.Stream(
                    typeof(ApiDescription).Assembly.GetManifestResourceStream("openapi.json")!,
                    "application/json;charset=utf-8"
                )
            )
            .ExcludeFromDescription();
}
