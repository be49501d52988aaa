using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Webhooks;

/// <summary>Endpoints for webhooks: list, add, remove, read the log, send again.</summary>
internal static class WebhooksApi
{
    public static void MapWebhooks(this RouteGroupBuilder api)
    {
        api.MapGet("/webhooks", ListAsync)
            .Paged(new HostPaging())
            .WithSummary("List the webhooks")
            .WithDescription("The oldest comes first, and paused ones are included. Secrets are never shown here.");
        api.MapPost("/webhooks", AddAsync)
            .Audit("webhook.added")
            .ReturnsSecret()
            .Accepts<WebhookSettings>("application/json")
            .WithSummary("Add a webhook; only this response shows its secret")
            .WithDescription(
                "Without `types` it gets all `article` messages from now on. Verify their signatures with the secret, "
                    + "as Standard Webhooks specifies. A repetition with the same `Idempotency-Key` gets 409 instead "
                    + "of the secret."
            )
            .ProducesProblem(400);
        api.MapDelete("/webhooks/{id}", RemoveAsync)
            .Audit("webhook.removed")
            .WithSummary("Remove a webhook")
            .WithDescription("It gets no further messages, and its log can no longer be read.")
            .ProducesProblem(404);
        api.MapGet("/webhooks/{id}/messages", ListMessagesAsync)
            .Paged(
                new StorePaging(WebhookService.MaxMessages, WebhookService.MaxMessages)
                {
                    HasNextField = false,
                    AcceptsAnyLimit = true,
                }
            )
            .WithSummary("List the deliveries of a webhook with every attempt, the newest first")
            .WithDescription(
                "Messages are kept for seven days. One that was skipped for a later version has `isSuperseded`."
            )
            .ProducesProblem(404);
        api.MapPost("/webhooks/{id}/replay", ReplayAsync)
            .Accepts<ReplayRequest>("application/json")
            .Audit("webhook.replayed")
            .WithSummary("Redeliver messages with the same ids")
            .WithDescription(
                "By default it resends those of the last three days that were not accepted, and never a version older "
                    + "than one already sent. It also resumes a webhook that status 410 has paused."
            )
            .ProducesProblem(400)
            .ProducesProblem(404);
    }

    private static async Task<Ok<List<WebhookReport>>> ListAsync(
        WebhookService webhooks,
        CancellationToken cancellation
    ) => TypedResults.Ok(await webhooks.ListAsync(cancellation));

    private static async Task<Results<Created<WebhookReport>, ProblemHttpResult>> AddAsync(
        HttpRequest request,
        WebhookService webhooks
    )
    {
        var settings = await RequestBody.ReadJsonAsync<WebhookSettings>(request);
        var added = settings.Ok
            ? await webhooks.AddAsync(
                settings.Value,
                request.HttpContext.RequestAborted,
                Idempotency.FindId(request.HttpContext)
            )
            : settings.Problem;
        if (added.Ok)
            ApiAudit.NameSubject(request, WebhookPages.GetName(added.Value));
        return added.Ok
            ? TypedResults.Created($"/api/webhooks/{added.Value.Id}", added.Value)
            : added.Problem.ToHttpResult();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RemoveAsync(
        string id,
        HttpRequest request,
        WebhookService webhooks,
        CancellationToken cancellation
    )
    {
        var removed = await webhooks.RemoveAsync(id, cancellation);
        if (!removed.Ok)
            return removed.Problem.ToHttpResult();
        ApiAudit.NameSubject(request, WebhookPages.GetName(removed.Value));
        return TypedResults.NoContent();
    }

    private static async Task<Results<Ok<List<WebhookMessageReport>>, ProblemHttpResult>> ListMessagesAsync(
        string id,
        PageQuery page,
        WebhookService webhooks,
        CancellationToken cancellation
    )
    {
        var messages = await webhooks.ListMessagesAsync(id, page, cancellation);
        return messages.Ok ? TypedResults.Ok(messages.Value) : messages.Problem.ToHttpResult();
    }

    private static async Task<Results<Ok<ReplayReport>, ProblemHttpResult>> ReplayAsync(
        string id,
        HttpRequest request,
        WebhookService webhooks
    )
    {
        var replay = await RequestBody.ReadJsonAsync<ReplayRequest>(request);
        var report = replay.Ok
            ? await webhooks.ReplayAsync(id, replay.Value, request.HttpContext.RequestAborted)
            : replay.Problem;
        return report.Ok ? TypedResults.Ok(report.Value) : report.Problem.ToHttpResult();
    }
}
