using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Webhooks;

/// <summary>Manages webhooks, for the API and the operators' pages.</summary>
internal sealed class WebhookService(SubscriberStore store, TimeProvider time)
{
    private const int MaxMessages = 200;
    private const int MaxLabel = 100;

    public async Task<List<WebhookReport>> ListAsync(CancellationToken cancellation) =>
        [
            .. (await store.ListByTagAsync([Subscriber.WebhookTag], cancellation))
                .OrderBy(webhook => webhook.Created)
                .Select(webhook => WebhookReport.Create(webhook)),
        ];

    public async Task<Result<WebhookReport>> FindAsync(string id, CancellationToken cancellation) =>
        await store.Subscribers.FindAsync(id, cancellation) is { Tag: Subscriber.WebhookTag } webhook
            ? WebhookReport.Create(webhook)
            : new Problem("There is no such webhook; GET /api/webhooks lists them.", StatusCodes.Status404NotFound);

    /// <summary>Adds a webhook. Only this report has its secret.</summary>
    public async Task<Result<WebhookReport>> AddAsync(WebhookSettings settings, CancellationToken cancellation)
    {
        if (WebAddress.Resolve(settings.Address) is not { } address)
            return new Problem("address: give the http or https address that takes the messages.");
        if (settings.Types?.Except(WebhookMessage.Types).FirstOrDefault() is { } unknown)
            return new Problem(
                $"types: “{PlainText.Truncate(unknown, 40)}” is none of {string.Join(", ", WebhookMessage.Types)}."
            );
        var webhook = new Subscriber
        {
            Id = Guid.NewGuid().ToString("N"),
            Address = address.AbsoluteUri,
            Secret = WebhookSecret.Create(),
            Created = time.Now(),
            Tag = Subscriber.WebhookTag,
            Label = PlainText.ToLine(settings.Label, MaxLabel),
            Types = settings.Types is { Count: > 0 } types ? types : null,
        };
        await store.Subscribers.SetAsync(webhook, cancellation);
        return WebhookReport.Create(webhook, withSecret: true);
    }

    public async Task<Result<WebhookReport>> RemoveAsync(string id, CancellationToken cancellation)
    {
        var webhook = await FindAsync(id, cancellation);
        if (webhook.Ok)
            await store.RemoveAsync(id, cancellation);
        return webhook;
    }

    public async Task<Result<List<WebhookMessageReport>>> ListMessagesAsync(string id, CancellationToken cancellation)
    {
        if ((await FindAsync(id, cancellation)).Problem is { } problem)
            return problem;
        return (await store.ListDeliveriesAsync(id, MaxMessages, cancellation))
            .Select(WebhookMessageReport.Create)
            .ToList();
    }

    /// <summary>Sends messages again, and resumes a webhook that was paused.</summary>
    public async Task<Result<ReplayReport>> ReplayAsync(string id, ReplayRequest replay, CancellationToken cancellation)
    {
        if ((await FindAsync(id, cancellation)).Problem is { } problem)
            return problem;
        await store.Subscribers.ChangeAsync(id, webhook => webhook with { IsPaused = false }, cancellation);
        return new ReplayReport(await new WebhookOrder(store, time).ReplayAsync(id, replay, cancellation));
    }
}
