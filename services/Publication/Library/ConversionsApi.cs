using Broadsheet.Api;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Publication.Library;

/// <summary>Endpoints that order the conversion of recordings which the site has already.</summary>
internal static class ConversionsApi
{
    public static void MapConversions(this RouteGroupBuilder api)
    {
        api.MapPost("/recordings/{id}/conversion", RetryAsync)
            .Declare(SectionReach.None, EndpointEffect.Private)
            .WithSummary("Queue a recording whose conversion has failed or never ran")
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(503);
        api.MapPost("/recordings/conversions", (string? after, MediaClient media, CancellationToken cancellation) =>
                RespondAsync(media.PrepareRecordingsAsync(after, cancellation))
            )
            .RequireScope(KeyScope.Operate)
            .Declare(SectionReach.Site)
            .WithSummary(
                "Queue some recordings that were never prepared; repeat with after=NEXT until there is no next"
            )
            .ProducesProblem(503);
        api.MapGet("/recordings/conversions", (MediaClient media, CancellationToken cancellation) =>
                RespondAsync(media.ReportConversionsAsync(cancellation))
            )
            .RequireScope(KeyScope.Operate)
            .Declare(SectionReach.Site)
            .WithSummary("Count the pending conversions, and list the failed ones")
            .ProducesProblem(503);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RetryAsync(
        string id,
        MediaClient media,
        CancellationToken cancellation
    ) =>
        await media.RetryConversionAsync(id, cancellation) is { } problem
            ? problem.ToHttpResult()
            : TypedResults.NoContent();

    private static async Task<Results<Ok<T>, ProblemHttpResult>> RespondAsync<T>(Task<Result<T>> request)
        where T : class
    {
        var result = await request;
        return result.Ok ? TypedResults.Ok(result.Value) : result.Problem.ToHttpResult();
    }
}
