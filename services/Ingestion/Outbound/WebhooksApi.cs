using Broadsheet.Contracts;
using Broadsheet.Ingestion.Access;
using Broadsheet.Text;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Ingestion.Outbound;

/// <summary>Endpoints for webhooks: list, add, remove, read the log, send again.</summary>
internal static class WebhooksApi
{
    private const int MaxMessages = 200;
    private const int MaxLabel = 100;

    public static void MapWebhooks(this RouteGroupBuilder api)
    {
        api.MapGet("/webhooks", ListAsync).WithSummary("List the webhooks");
        api.MapPost("/webhooks", AddAsync)
            .Accepts<WebhookSettings>("application/json")
            .WithSummary("Add a webhook; only this response shows its secret")
            .ProducesProblem(400);
        api.MapDelete("/webhooks/{id}", RemoveAsync).WithSummary("Remove a webhook").ProducesProblem(404);
        api.MapGet("/webhooks/{id}/messages", ListMessagesAsync)
            .WithSummary("List the latest deliveries of a webhook, with every attempt")
            .ProducesProblem(404);
        api.MapPost("/webhooks/{id}/replay", ReplayAsync)
            .Accepts<ReplayRequest>("application/json")
            .WithSummary("Redeliver messages with the same ids")
            .ProducesProblem(400)
            .ProducesProblem(404);
    }

    private static async Task<Ok<List<WebhookReport>>> ListAsync(
        SubscriberStore store,
        CancellationToken cancellation
    ) =>
        TypedResults.Ok(
            (await store.ListByTagAsync([Subscriber.WebhookTag], cancellation))
                .OrderBy(webhook => webhook.Created)
                .Select(webhook => WebhookReport.Create(webhook))
                .ToList()
        );

    private static async Task<Results<Created<WebhookReport>, ProblemHttpResult>> AddAsync(
        HttpRequest request,
        SubscriberStore store,
        TimeProvider time
    )
    {
        var settings = await RequestBody.ReadJsonAsync<WebhookSettings>(request);
        if (!settings.Ok)
            return settings.Problem.ToHttpResult();
        if (WebAddress.Resolve(settings.Value.Address) is not { } address)
            return new Problem("address: give the http or https address that takes the messages.").ToHttpResult();
        if (settings.Value.Types?.Except(WebhookMessage.Types).FirstOrDefault() is { } unknown)
            return new Problem(
                $"types: “{PlainText.Truncate(unknown, 40)}” is none of {string.Join(", ", WebhookMessage.Types)}."
            ).ToHttpResult();
        var webhook = new Subscriber
        {
            Id = Guid.NewGuid().ToString("N"),
            Address = address.AbsoluteUri,
            Secret = WebhookSecret.Create(),
            Created = time.Now(),
            Tag = Subscriber.WebhookTag,
            Label = PlainText.ToLine(settings.Value.Label, MaxLabel),
            Types = settings.Value.Types is { Count: > 0 } types ? types : null,
        };
        await store.Subscribers.SetAsync(webhook, request.HttpContext.RequestAborted);
        request.HttpContext.Response.Headers.CacheControl = "no-store";
        return TypedResults.Created($"/api/webhooks/{webhook.Id}", WebhookReport.Create(webhook, withSecret: true));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RemoveAsync(
        string id,
        SubscriberStore store,
        CancellationToken cancellation
    )
    {
        if (await FindAsync(id, store, cancellation) is null)
            return Missing();
        await store.RemoveAsync(id, cancellation);
        return TypedResults.NoContent();
    }

    private static async Task<Results<Ok<List<WebhookMessageReport>>, ProblemHttpResult>> ListMessagesAsync(
        string id,
        SubscriberStore store,
        CancellationToken cancellation
    ) =>
        await FindAsync(id, store, cancellation) is null
            ? Missing()
            : TypedResults.Ok(
                (await store.ListDeliveriesAsync(id, MaxMessages, cancellation))
                    .Select(WebhookMessageReport.Create)
                    .ToList()
            );

    private static async Task<Results<Ok<ReplayReport>, ProblemHttpResult>> ReplayAsync(
        string id,
        HttpRequest request,
        SubscriberStore store,
        TimeProvider time
    )
    {
        var cancellation = request.HttpContext.RequestAborted;
        var replay = await RequestBody.ReadJsonAsync<ReplayRequest>(request);
        if (!replay.Ok)
            return replay.Problem.ToHttpResult();
        if (await FindAsync(id, store, cancellation) is null)
            return Missing();
        await store.Subscribers.ChangeAsync(id, webhook => webhook with { IsPaused = false }, cancellation);
        return TypedResults.Ok(
            new ReplayReport(await new WebhookOrder(store, time).ReplayAsync(id, replay.Value, cancellation))
        );
    }

    private static async Task<Subscriber?> FindAsync(
        string id,
        SubscriberStore store,
        CancellationToken cancellation
    ) => await store.Subscribers.FindAsync(id, cancellation) is { Tag: Subscriber.WebhookTag } webhook ? webhook : null;

    private static ProblemHttpResult Missing() =>
        new Problem(
            "There is no such webhook; GET /api/webhooks lists them.",
            StatusCodes.Status404NotFound
        ).ToHttpResult();
}
