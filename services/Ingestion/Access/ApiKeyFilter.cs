using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Ingestion.Access;

/// <summary>Refuses requests without a key, and requests for which the key has no scope.</summary>
internal static class ApiKeyFilter
{
    /// <summary>
    /// Requires a key for all endpoints of a group. Without <see cref="RequireScope"/>, an endpoint requires <see
    /// cref="KeyScope.Read"/> for GET and <see cref="KeyScope.Write"/> for other methods. The endpoint finds the key as
    /// the feature <see cref="ApiKeyRecord"/> of the request.
    /// </summary>
    public static RouteGroupBuilder RequireKey(this RouteGroupBuilder group)
    {
        group.ProducesProblem(StatusCodes.Status401Unauthorized);
        group.ProducesProblem(StatusCodes.Status403Forbidden);
        group.AddEndpointFilter(
            async (context, next) =>
            {
                var http = context.HttpContext;
                var key = await http
                    .RequestServices.GetRequiredService<ApiKeyVerifier>()
                    .FindAsync(http.Request.Headers.Authorization, http.RequestAborted);
                if (key is null)
                {
                    http.Response.Headers.WWWAuthenticate = "Bearer";
                    return Results.Problem(
                        "Send a key of this site as the header \"Authorization: Bearer KEY\". The first one is in "
                            + "the file api-key of the data folder.",
                        statusCode: StatusCodes.Status401Unauthorized
                    );
                }
                http.Features.Set(key);
                var scope = GetScope(http.GetEndpoint()!.Metadata, http.Request.Method);
                return KeyScope.Includes(key.Scopes, scope)
                    ? await next(context)
                    : Results.Problem(
                        $"This key has no scope {scope}. Use a key with it; POST /api/keys or /ops/keys creates one.",
                        statusCode: StatusCodes.Status403Forbidden
                    );
            }
        );
        return group;
    }

    /// <summary>Sets the scope that a key needs for an endpoint or a group.</summary>
    public static T RequireScope<T>(this T endpoints, string scope)
        where T : IEndpointConventionBuilder => endpoints.WithMetadata(new RequiredScope(scope));

    /// <summary>The scope that a key needs for an endpoint with this metadata.</summary>
    public static string GetScope(IEnumerable<object> metadata, string method) =>
        metadata.OfType<RequiredScope>().LastOrDefault()?.Scope
        ?? (HttpMethods.IsGet(method) ? KeyScope.Read : KeyScope.Write);
}
