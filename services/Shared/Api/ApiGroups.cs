using System.Runtime.CompilerServices;
using Broadsheet.Contracts;

namespace Broadsheet.Api;

/// <summary>
/// The route groups that the modules of Ingestion's program share. There is one of each, so that a filter which one
/// module adds covers the endpoints of all.
/// </summary>
public static class ApiGroups
{
    /// <summary>The authorization policy of API keys. Admin registers it.</summary>
    public const string KeyPolicy = "api-key";

    /// <summary>The authorization policy of the operators' pages. Admin registers it.</summary>
    public const string OperatorPolicy = "operator";

    private static readonly ConditionalWeakTable<IEndpointRouteBuilder, RouteGroupBuilder> Apis = [];
    private static readonly ConditionalWeakTable<IEndpointRouteBuilder, RouteGroupBuilder> Pages = [];

    /// <summary>The endpoints below <c>/api</c>, which need a key.</summary>
    public static RouteGroupBuilder GetApi(this IEndpointRouteBuilder routes) => Apis.GetValue(routes, root =>
        {
            var api = root.MapGroup("/api").RequireAuthorization(KeyPolicy).ProducesProblem(401).ProducesProblem(403);
            api.AcceptUnlabelledJson();
            return api;
        });

    /// <summary>The endpoints below <c>/api</c> that need the scope <c>operate</c>.</summary>
    public static RouteGroupBuilder GetOperatorApi(this IEndpointRouteBuilder routes) =>
        routes.GetApi().MapGroup("").RequireScope(KeyScope.Operate);

    /// <summary>The operators' pages below <c>/ops</c>.</summary>
    public static RouteGroupBuilder GetOpsPages(this IEndpointRouteBuilder routes) =>
        Pages.GetValue(routes, root =>
            root.MapGroup("/ops")
                .ExcludeFromDescription()
                .RequireAuthorization(OperatorPolicy)
                .RequireScope(KeyScope.Operate)
        );

    /// <summary>Closes an endpoint to keys with a section limit.</summary>
    public static RouteHandlerBuilder RequireAllSections(this RouteHandlerBuilder endpoint) =>
        endpoint.AddEndpointFilter(
            async (context, next) =>
                RequestActor.GetSections(context.HttpContext.Request) is null
                    ? await next(context)
                    : new Problem(
                        "This can change articles of every section. Use a key without a section limit.",
                        StatusCodes.Status403Forbidden
                    ).ToHttpResult()
        );
}
