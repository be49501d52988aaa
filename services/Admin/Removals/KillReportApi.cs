using Broadsheet.Api;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Admin.Removals;

/// <summary>The endpoint that shows the progress of a kill.</summary>
internal static class KillReportApi
{
    public static void MapKillReport(this RouteGroupBuilder api) =>
        api.MapGet("/articles/{id}/kill", GetAsync)
            .WithSummary(
                "Show the removal status of a killed article in every store, search process, gateway, hub and CDN"
            )
            .WithDescription(
                "Poll it after a kill until `isComplete` is true. A social post with `needsPerson` stays until "
                    + "somebody deletes it. An article that is not killed gets 404. A process that has stopped "
                    + "reporting counts as `done` after three minutes, because it then serves nothing that it cannot "
                    + "verify. Webhooks are `done` once the kill is queued for each. A `translation` is `done` "
                    + "when its own report is complete."
            )
            .ProducesProblem(404);

    private static async Task<Results<Ok<KillReport>, ProblemHttpResult>> GetAsync(
        string id,
        StorageClient storage,
        KillReportReader reports,
        CancellationToken cancellation
    )
    {
        var state = await storage.FindSettledStateAsync(id, cancellation);
        if (!state.Ok)
            return state.Problem.ToHttpResult();
        if (state.Value.Article.Kill is null)
            return new Problem(
                $"Article {state.Value.Article.Id} is not killed.",
                StatusCodes.Status404NotFound
            ).ToHttpResult();
        return TypedResults.Ok(await reports.ReadWithTranslationsAsync(state.Value, cancellation));
    }
}
