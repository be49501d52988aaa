using Broadsheet.Api;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Admin.FailedMessages;

/// <summary>Endpoints for failed messages: list, show, send again and drop.</summary>
internal static class FailedApi
{
    public static void MapFailedMessages(this RouteGroupBuilder api)
    {
        api.MapGet("/failed", async (FailedMessageService failed, CancellationToken cancellation) =>
                TypedResults.Ok(await failed.ListAsync(cancellation))
            )
            .Paged(new HostPaging())
            .WithSummary("List failed messages, grouped by cause");
        api.MapGet("/failed/{id}", async (string id, FailedMessageService failed, CancellationToken cancellation) =>
                ToResult(await failed.FindAsync(id, cancellation))
            )
            .WithSummary("Show a failed message with its event and stack trace")
            .ProducesProblem(404);
        api.MapPost("/failed/retry", async (FailedMessageService failed, CancellationToken cancellation) =>
                ToResult(await failed.RetryAsync(null, cancellation))
            )
            .WithSummary("Retry all failed messages")
            .ProducesProblem(409);
        api.MapPost(
                "/failed/{id}/retry",
                async (string id, FailedMessageService failed, CancellationToken cancellation) =>
                    ToResult(await failed.RetryAsync(id, cancellation))
            )
            .WithSummary("Retry a failed message or a whole group")
            .ProducesProblem(404)
            .ProducesProblem(409);
        api.MapDelete("/failed", async (FailedMessageService failed, CancellationToken cancellation) =>
                ToResult(await failed.DropAsync(null, cancellation))
            )
            .WithSummary("Drop all failed messages; articles that were never stored are lost");
        api.MapDelete("/failed/{id}", async (string id, FailedMessageService failed, CancellationToken cancellation) =>
                ToResult(await failed.DropAsync(id, cancellation))
            )
            .WithSummary("Drop a failed message or a whole group")
            .ProducesProblem(404);
    }

    private static Results<Ok<T>, ProblemHttpResult> ToResult<T>(Result<T> result)
        where T : class => result.Ok ? TypedResults.Ok(result.Value) : result.Problem.ToHttpResult();
}
