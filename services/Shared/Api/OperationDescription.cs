using Microsoft.AspNetCore.OpenApi;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.OpenApi;

namespace Broadsheet.Api;

/// <summary>Adds to an operation what the framework cannot see: scope, unbound parameters and other errors.</summary>
internal sealed class OperationDescription : IOpenApiOperationTransformer
{
    public Task TransformAsync(
        OpenApiOperation operation,
        OpenApiOperationTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        var metadata = context.Description.ActionDescriptor.EndpointMetadata;
        operation.Security =
        [
            .. ScopePolicy
                .ListScopes([.. metadata], context.Description.HttpMethod!)
                .Select(scope => new OpenApiSecurityRequirement
                {
                    [new OpenApiSecuritySchemeReference("key", context.Document)] =
                        scope == ScopePolicy.AnyScope ? [] : [scope],
                }),
        ];
        var inPath = RoutePatternFactory
            .Parse(context.Description.RelativePath!)
            .Parameters.Select(part => new OpenApiParameter
            {
                Name = part.Name,
                In = ParameterLocation.Path,
                Required = true,
                Schema = new OpenApiSchema { Type = JsonSchemaType.String },
            });
        IOpenApiParameter[] parameters =
        [
            .. inPath,
            .. metadata.OfType<ApiParameter>().Concat(ApiParameter.Person).Select(Describe),
            .. operation.Parameters ?? [],
        ];
        operation.Parameters = [.. parameters.DistinctBy(parameter => parameter.Name)];
        operation.RequestBody?.Content?.Remove(UnlabelledJson.MediaType);

        var responses = operation.Responses!;
        var problem = responses["401"].Content;
        if (parameters.Any(parameter => parameter.Name == "If-Match"))
            responses.TryAdd("412", new OpenApiResponse { Description = "Precondition Failed", Content = problem });
        responses["default"] = new OpenApiResponse { Description = "Any other error", Content = problem };
        return Task.CompletedTask;
    }

    /// <summary>An id that stays as long as the URL does: <c>getArticlesByIdPlans</c>.</summary>
    public static string CreateId(HttpMethod method, string path) =>
        method.Method.ToLowerInvariant()
        + string.Concat(
            path.Replace("{", "by/", StringComparison.Ordinal)
                .Split(['/', '}', '.', '-'], StringSplitOptions.RemoveEmptyEntries)
                .SkipWhile(word => word == "api")
                .Select(word => char.ToUpperInvariant(word[0]) + word[1..])
        );

    private static OpenApiParameter Describe(ApiParameter parameter) =>
        new()
        {
            Name = parameter.Name,
            Description = parameter.Description,
            In = parameter.IsHeader ? ParameterLocation.Header : ParameterLocation.Query,
            Required = parameter.IsRequired,
            Schema = new OpenApiSchema { Type = parameter.IsInteger ? JsonSchemaType.Integer : JsonSchemaType.String },
        };
}
