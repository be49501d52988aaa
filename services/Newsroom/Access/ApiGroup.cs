using Broadsheet.Api.Retries;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Access;

/// <summary>Gives the endpoints of Newsroom the conventions of the API.</summary>
internal static class ApiGroup
{
    public static RouteGroupBuilder MapApiGroup(this IEndpointRouteBuilder routes, string path) =>
        routes.MapGroup(path).HonourIdempotencyKeys(Identify).ApplyConventions();

    /// <summary>Declares a JSON body that the handler reads itself, whatever its media type.</summary>
    public static RouteHandlerBuilder AcceptsJson<T>(this RouteHandlerBuilder endpoint, bool isOptional = false)
        where T : notnull => endpoint.Accepts<T>(isOptional, "application/json", "*/*");

    private static IdempotentCaller Identify(HttpContext context)
    {
        var actor = context.Features.Get<Actor>()!;
        return new($"{actor.Id} {actor.Person?.Name}", $"{actor.Permissions}/{actor.Sections}");
    }
}
