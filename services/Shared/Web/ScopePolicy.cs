using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Web;

/// <summary>Authorization policies that require the client to have the endpoint's scope.</summary>
public static class ScopePolicy
{
    /// <summary>Stands for the scope of an endpoint that every valid client may call.</summary>
    public const string AnyScope = "any";

    internal const string ClaimType = "scope";

    private sealed record RequiredScope(string Scope, string? Alternative);

    /// <summary>
    /// Adds an authentication scheme and a policy of the same name. Call <c>UseAuthorization</c> after the exception
    /// handler, because a scheme's store may be down.
    /// </summary>
    public static void AddScopePolicy<T>(this IServiceCollection services, string name)
        where T : ScopeAuthentication =>
        services
            // AddAuthentication would add data protection, which writes key files at the start.
            .AddAuthenticationCore(options => options.AddScheme<T>(name, displayName: null))
            .AddAuthorizationBuilder()
            .AddPolicy(name, policy =>
                policy
                    .AddAuthenticationSchemes(name)
                    .RequireAssertion(check =>
                        check.Resource is HttpContext http
                        && ListScopes(http.GetEndpoint()!.Metadata, http.Request.Method)
                            .Any(scope => check.User.HasClaim(ClaimType, scope))
                    )
            );

    /// <summary>Sets the scope for an endpoint or a group. The default is read for GET, otherwise write.</summary>
    public static T RequireScope<T>(this T endpoints, string scope, string? alternative = null)
        where T : IEndpointConventionBuilder => endpoints.WithMetadata(new RequiredScope(scope, alternative));

    /// <summary>The scope that a request needs.</summary>
    public static string GetScope(HttpContext context) =>
        GetScope(context.GetEndpoint()!.Metadata, context.Request.Method);

    /// <summary>The scope that is needed for an endpoint with this metadata.</summary>
    public static string GetScope(IEnumerable<object> metadata, string method) =>
        metadata.OfType<RequiredScope>().LastOrDefault()?.Scope
        ?? (HttpMethods.IsGet(method) ? KeyScope.Read : KeyScope.Write);

    /// <summary>The scopes of which a client needs one for an endpoint with this metadata.</summary>
    public static string[] ListScopes(IReadOnlyList<object> metadata, string method) =>
        metadata.OfType<RequiredScope>().LastOrDefault() is (var scope, { } alternative)
            ? [scope, alternative]
            : [GetScope(metadata, method)];

    /// <summary>
    /// Keeps ASP.NET from putting its authentication middleware before every request, readers' pages included. A policy
    /// runs its own scheme. There is no option for this, only the mark that <c>UseAuthentication</c> leaves.
    /// </summary>
    public static void SkipDefaultAuthentication(this IApplicationBuilder app) =>
        app.Properties["__AuthenticationMiddlewareSet"] = true;

    /// <summary>
    /// Does the same for the authorization middleware, whose cache builds every endpoint at the start. ASP.NET still
    /// refuses to run an endpoint whose policy no middleware has checked.
    /// </summary>
    public static void SkipDefaultAuthorization(this IApplicationBuilder app) =>
        app.Properties["__AuthorizationMiddlewareSet"] = true;
}
