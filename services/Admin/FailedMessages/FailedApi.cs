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
            .WithSummary("List failed messages, grouped by cause")
            .WithDescription(
                "These are the events that a service has given up on. Those that failed in an outage are retried "
                    + "automatically after a few minutes. The others wait until you retry or drop them."
            );
        api.MapGet("/failed/{id}", async (string id, FailedMessageService failed, CancellationToken cancellation) =>
                ToResult(await failed.FindAsync(id, cancellation))
            )
            .WithSummary("Show a failed message with its event and stack trace")
            .WithDescription(
                "It takes the id of one message, not that of a group. A message that was retried or dropped gets 404."
            )
            .ProducesProblem(404);
        api.MapPost("/failed/retry", async (FailedMessageService failed, CancellationToken cancellation) =>
                ToResult(await failed.RetryAsync(null, cancellation))
            )
            .WithMetadata(new SingleLookup("POST /api/failed/{id}/retry retries one message or group."))
            .Audit("failed.retried")
            .WithSummary("Retry all failed messages")
            .WithDescription(
                "The messages leave the list, and return if they fail again. Those that are none of the site's events "
                    + "stay; if there are only such, the response is 409."
            )
            .ProducesProblem(409);
        api.MapPost(
                "/failed/{id}/retry",
                async (string id, FailedMessageService failed, CancellationToken cancellation) =>
                    ToResult(await failed.RetryAsync(id, cancellation))
            )
            .Audit("failed.retried")
            .WithSummary("Retry a failed message or a whole group")
            .WithDescription(
                "The messages leave the list, and return if they fail again. A message that is none of the site's "
                    + "events gets 409, and can only be dropped."
            )
            .ProducesProblem(404)
            .ProducesProblem(409);
        api.MapDelete("/failed", async (FailedMessageService failed, CancellationToken cancellation) =>
                ToResult(await failed.DropAsync(null, cancellation))
            )
            .WithMetadata(new SingleLookup("DELETE /api/failed/{id} drops one message or group."))
            .Audit("failed.dropped")
            .WithSummary("Drop all failed messages; articles that were never stored are lost")
            .WithDescription(
                "This cannot be undone. The sender of a lost article must send it again. The response has the number "
                    + "of dropped messages."
            );
        api.MapDelete("/failed/{id}", async (string id, FailedMessageService failed, CancellationToken cancellation) =>
                ToResult(await failed.DropAsync(id, cancellation))
            )
            .Audit("failed.dropped")
            .WithSummary("Drop a failed message or a whole group")
            .WithDescription(
                "This cannot be undone. An article that was never stored is lost with its message, so its sender must "
                    + "send it again."
            )
            .ProducesProblem(404);
    }

    private static Results<Ok<T>, ProblemHttpResult> ToResult<T>(Result<T> result)
        where T : class => result.Ok ? TypedResults.Ok(result.Value) : result.Problem.ToHttpResult();
}
