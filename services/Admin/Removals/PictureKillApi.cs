using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Text;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Admin.Removals;

/// <summary>The endpoints that kill a picture and show the progress.</summary>
internal static class PictureKillApi
{
    private const int MaxReason = 1_000;

    public static void MapPictureKill(this RouteGroupBuilder api)
    {
        api.MapPost("/media/{id}/kill", KillAsync)
            .AllowDiskReserve()
            .Accepts<ReasonRequest>(isOptional: true, "application/json")
            .RequireScope(KeyScope.Kill)
            .Declare(SectionReach.Site, EndpointEffect.Private)
            .Audit("media.killed")
            .WithSummary("Kill a picture: delete it, remove it from every article, and block it permanently")
            .WithDescription(
                "This cannot be undone, and the picture is rejected if anybody sends it again. The response waits up "
                    + "to two seconds for the gateways. `GET` on this URL reports the rest."
            )
            .Produces<PictureKillReport>()
            .ProducesProblem(404);
        api.MapGet("/media/{id}/kill", GetPictureAsync)
            .WithSummary("Show the removal status of a killed picture in the store, every gateway and the CDN")
            .WithDescription(
                "Poll it until `isComplete` is true; each request asks again for overdue confirmations. The response "
                    + "is 404 if no kill is on record, and 503 while an outage has interrupted the kill."
            )
            .ProducesProblem(404);
    }

    private static async Task<Results<Ok<PictureRemovalReport>, ProblemHttpResult>> GetPictureAsync(
        string id,
        PictureRemovals removals,
        UnfinishedRemovals unfinished,
        CancellationToken cancellation
    )
    {
        if (await unfinished.ContainsAsync(id, cancellation))
            return new Problem(
                $"An outage has interrupted the kill. {UnfinishedRemovals.Promise}",
                StatusCodes.Status503ServiceUnavailable
            )
                .WithCode("removal.pending")
                .ToHttpResult();
        return await removals.ReadAsync(id, cancellation) is { } report
            ? TypedResults.Ok(report)
            : new Problem(
                "No kill of this picture is on record. If it was killed, repeat the kill to get new receipts.",
                StatusCodes.Status404NotFound
            ).ToHttpResult();
    }

    private static async Task<IResult> KillAsync(string id, HttpRequest request, PictureKiller killer)
    {
        var order = await RequestBody.ReadOptionalJsonAsync<ReasonRequest>(request);
        if (!order.Ok)
            return order.Problem.ToHttpResult();
        var reason = PlainText.ToLine(order.Value.Reason, MaxReason) ?? "";
        var cancellation = request.HttpContext.RequestAborted;
        var killed = await killer.KillAsync(
            new(id, IsPicture: true, RequestActor.GetName(request), reason),
            cancellation
        );
        return killed.Ok ? TypedResults.Ok(killed.Value) : killed.Problem.ToHttpResult();
    }
}
