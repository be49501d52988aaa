using Broadsheet.Newsroom.Access;
using Broadsheet.Web;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;

namespace Broadsheet.Tests.EndToEnd.Description;

/// <summary>An endpoint of the public API, with its declarations.</summary>
internal sealed record ApiEndpoint(RouteEndpoint Route)
{
    public string Method => Find<IHttpMethodMetadata>()!.HttpMethods.Single();

    /// <summary>Its pattern without constraints, such as <c>/api/media/{id}</c>.</summary>
    public string Path => "/" + string.Join('/', Route.RoutePattern.PathSegments.Select(Format));

    public static bool IsDescribed(RouteEndpoint route) =>
        route.RoutePattern.RawText?.StartsWith("/api/", StringComparison.Ordinal) == true
        && route.Metadata.GetMetadata<IHttpMethodMetadata>() is not null
        && route.Metadata.GetMetadata<IExcludeFromDescriptionMetadata>()?.ExcludeFromDescription != true;

    /// <summary>Whether a handler's parameter comes from the path or the query.</summary>
    public static bool IsText(IParameterBindingMetadata bound) =>
        bound.HasTryParse || bound.ParameterInfo.ParameterType == typeof(string);

    public T? Find<T>()
        where T : class => Route.Metadata.GetMetadata<T>();

    /// <summary>The sets of scopes of which a key needs one. Empty if the endpoint needs no key.</summary>
    public IReadOnlyList<string[]> ListScopes()
    {
        if (Find<IAuthorizeData>() is not null)
            return [.. ScopePolicy.ListScopes(Route.Metadata, Method).Select(ToSet)];
        if (Path.StartsWith("/api/search", StringComparison.Ordinal))
            return [];
        return Route.Metadata.OfType<Permissions>().LastOrDefault(Permissions.Administer) switch
        {
            Permissions.Read =>
            [
                [KeyScope.Read],
            ],
            Permissions.Write or Permissions.Publish =>
            [
                [KeyScope.Read, KeyScope.Write],
            ],
            Permissions.Kill =>
            [
                [KeyScope.Kill],
            ],
            _ =>
            [
                [KeyScope.Operate],
            ],
        };

        static string[] ToSet(string scope) => scope == ScopePolicy.AnyScope ? [] : [scope];
    }

    public override string ToString() => $"{Method} {Path}";

    private static string Format(RoutePatternPathSegment segment) =>
        string.Concat(
            segment.Parts.Select(part =>
                part is RoutePatternParameterPart parameter
                    ? $"{{{parameter.Name}}}"
                    : ((RoutePatternLiteralPart)part).Content
            )
        );
}
