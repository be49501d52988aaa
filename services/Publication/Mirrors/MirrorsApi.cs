using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Publication.Mirrors;

/// <summary>Endpoints to list mirrors, and to switch them on and off.</summary>
internal static class MirrorsApi
{
    public static void MapMirrors(this RouteGroupBuilder api)
    {
        api.MapGet("/mirrors", async (MirrorService mirrors, CancellationToken cancellation) =>
                TypedResults.Ok(await mirrors.ListAsync(cancellation))
            )
            .Paged(new HostPaging(Key: "host"))
            .WithSummary("List all mirrors, and whether each is enabled and reachable")
            .WithDescription("The mirrors come from the setting `Site:Mirrors`; the API cannot add or remove one.");
        api.MapPut("/mirrors/{host}", PutAsync)
            .AllowDiskReserve()
            .Accepts<MirrorSettings>("application/json")
            .AuditNotedActs()
            .WithSummary("Enable or disable a mirror immediately")
            .WithDescription(
                "Enabling it also checks whether it is reachable. Status 202 means that the change is stored while the "
                    + "broker is down; gateways then read it within five seconds."
            )
            .ProducesProblem(400)
            .ProducesProblem(404);
    }

    /// <summary>Maps the route that gateways and Rendering up to release 0.6 poll.</summary>
    public static void MapMirrorsForServices(this IEndpointRouteBuilder routes) =>
        routes
            .MapGet(MirrorsChanged.Path, async (MirrorService mirrors, CancellationToken cancellation) =>
                TypedResults.Ok(await mirrors.GetStateAsync(cancellation))
            )
            .ExcludeFromDescription();

    private static async Task<Results<Ok<MirrorReport>, Accepted<MirrorReport>, ProblemHttpResult>> PutAsync(
        string host,
        HttpRequest request,
        MirrorService mirrors,
        MirrorChecker checks
    )
    {
        var settings = await RequestBody.ReadJsonAsync<MirrorSettings>(request);
        if (!settings.Ok)
            return settings.Problem.ToHttpResult();
        if (settings.Value.On is not { } on)
            return new Problem("on: give true or false.").ToHttpResult();
        host = host.ToLowerInvariant();
        if (!mirrors.Addresses.ContainsKey(host))
            return TypedResults.Problem(
                $"{host} is not a mirror of this site. GET /api/mirrors lists them; they are configured as Site:Mirrors.",
                statusCode: StatusCodes.Status404NotFound
            );
        var announced = await mirrors.ChangeAsync(
            host,
            state => state with { On = on },
            request.HttpContext.RequestAborted
        );
        ApiAudit.Note(request, on ? "mirror.on" : "mirror.off", host);
        if (on)
            checks.CheckNow();
        var report = (await mirrors.ListAsync(request.HttpContext.RequestAborted)).Single(mirror =>
            mirror.Host == host
        );
        // The change is stored, but not published. Without the broker, the gateways read the states every five seconds.
        return announced ? TypedResults.Ok(report) : TypedResults.Accepted("/api/mirrors", report);
    }
}
