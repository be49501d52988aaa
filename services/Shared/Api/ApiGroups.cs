using System.Runtime.CompilerServices;
using Broadsheet.Api.Retries;

namespace Broadsheet.Api;

/// <summary>
/// The route groups that the modules of a process share. There is one of each, so that its filters cover
/// the endpoints of all.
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
            api.HonourIdempotencyKeys(RequestActor.Identify).ApplyConventions();
            api.AddEndpointFilter(RightsFilter.InvokeAsync);
            return api;
        });

    /// <summary>A group of endpoints below <c>/api</c> with the same <see cref="EndpointRights"/>.</summary>
    public static RouteGroupBuilder GetApi(
        this IEndpointRouteBuilder routes,
        SectionReach reach,
        EndpointEffect effect = EndpointEffect.Public
    ) => routes.GetApi().MapGroup("").Declare(reach, effect);

    /// <summary>The endpoints below <c>/api</c> that need the scope <c>operate</c>.</summary>
    public static RouteGroupBuilder GetOperatorApi(this IEndpointRouteBuilder routes) =>
        routes.GetApi(SectionReach.Site).RequireScope(KeyScope.Operate);

    /// <summary>The operators' pages below <c>/ops</c>.</summary>
    public static RouteGroupBuilder GetOpsPages(this IEndpointRouteBuilder routes) =>
        Pages.GetValue(routes, root =>
            root.MapGroup("/ops")
                .ExcludeFromDescription()
                .RequireAuthorization(OperatorPolicy)
                .RequireScope(KeyScope.Operate)
        );
}
