using Broadsheet.Contracts;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Hosting.Modules;
using Broadsheet.Stores.Documents;
using Broadsheet.Text;

namespace Broadsheet.Webhooks;

/// <summary>Manages webhooks, for the API and the operators' pages.</summary>
internal sealed class WebhookService(SubscriberStore store, TimeProvider time)
{
    public const int MaxMessages = 200;

    private const int MaxLabel = 100;

    public async Task<List<WebhookReport>> ListAsync(CancellationToken cancellation) =>
        [
            .. (await store.ListByTagAsync([Subscriber.WebhookTag], cancellation))
                .OrderBy(webhook => webhook.Created)
                .Select(webhook => WebhookReport.Create(webhook)),
        ];

    /// <summary>Names the webhooks that fail; null if none does.</summary>
    public async Task<string?> DescribeFailuresAsync(CancellationToken cancellation)
    {
        var failing = (await ListAsync(cancellation)).Where(webhook => webhook.IsFailing == true).ToList();
        return failing is []
            ? null
            : $"Messages are not accepted by {string.Join(", ", failing.Select(WebhookPages.GetName))}.";
    }

    public async Task<Result<WebhookReport>> FindAsync(string id, CancellationToken cancellation) =>
        await store.Subscribers.FindAsync(id, cancellation) is { Tag: Subscriber.WebhookTag } webhook
            ? WebhookReport.Create(webhook)
            : new Problem(
                "There is no such webhook; GET /api/webhooks lists them.",
                StatusCodes.Status404NotFound
            ).WithCode("notFound");

    /// <summary>Adds a webhook. Only this report has its secret.</summary>
    public async Task<Result<WebhookReport>> AddAsync(
        WebhookSettings settings,
        CancellationToken cancellation,
        string? id = null
    )
    {
        if (WebAddress.Resolve(settings.Address) is not { } address)
            return new Problem("address: give the http or https address that takes the messages.")
                .WithCode("url")
                .At("address");
        if (settings.Types?.Except(WebhookMessage.Types).FirstOrDefault() is { } unknown)
            return new Problem(
                $"types: “{PlainText.Truncate(unknown, 40)}” is none of {string.Join(", ", WebhookMessage.Types)}."
            );
        var webhook = new Subscriber
        {
            Id = id ?? Guid.NewGuid().ToString("N"),
            Address = address.AbsoluteUri,
            Secret = WebhookSecret.Create(),
            Created = time.Now(),
            CaughtUp = time.Now(),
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

    /// <summary>Reads one page of the log, and links to the next.</summary>
    public async Task<Result<List<WebhookMessageReport>>> ListMessagesAsync(
        string id,
        PageQuery page,
        CancellationToken cancellation
    )
    {
        if ((await FindAsync(id, cancellation)).Problem is { } problem)
            return problem;
        var after = TimePosition.Parse(page.After);
        if (after is null && page.After is not null)
            return Paging.BadCursor;
        var found = await store.ListDeliveriesAfterAsync(id, after, page.Limit + 1);
        if (found.Count > page.Limit)
            page.LinkTo(SubscriberStore.Locate(found[page.Limit - 1]).ToString());
        return found.Take(page.Limit).Select(WebhookMessageReport.Create).ToList();
    }

    /// <summary>Sends messages again, and resumes a webhook that was paused.</summary>
    public async Task<Result<ReplayReport>> ReplayAsync(string id, ReplayRequest replay, CancellationToken cancellation)
    {
        if ((await FindAsync(id, cancellation)).Problem is { } problem)
            return problem;
        await store.Subscribers.ChangeAsync(id, webhook => webhook with { IsPaused = false }, cancellation);
        return new ReplayReport(await new WebhookOrder(store, time).ReplayAsync(id, replay, cancellation));
    }

    /// <inheritdoc cref="SiteModule.ListKillNoticesAsync"/>
    public async Task<IReadOnlyList<DateTimeOffset?>> ListKillNoticesAsync(
        ArticleState killed,
        CancellationToken cancellation
    )
    {
        var (times, subject) = (
            new List<DateTimeOffset?>(),
            new MessageSubject(killed.Article.Id, null, killed.Article.Version)
        );
        // The message of an old kill has been deleted.
        var otherwise =
            time.Now() - killed.Stored > DeliveryWorker.MaxMessageAge ? killed.Stored : (DateTimeOffset?)null;
        foreach (var webhook in await store.ListByTagAsync([Subscriber.WebhookTag], cancellation))
            if (webhook.Created <= killed.Stored)
                times.Add(
                    (await store.Deliveries.FindAsync($"{webhook.Id}/{subject.MessageId}", cancellation))?.Created
                        ?? otherwise
                );
        return times;
    }

    /// <summary>Records the number of the messages that are not delivered yet, and the age of the oldest.</summary>
    public async Task RecordBacklogAsync(CancellationToken cancellation)
    {
        var waiting = new DocumentQuery<Delivery>(
            Delivery.ByDue.AtLeast(DateTimeOffset.UnixEpoch),
            Delivery.ByMessageId.IsNot(null)
        );
        var oldest = await store.Deliveries.ListAsync(
            waiting with
            {
                OrderBy = Delivery.ByCreated,
                Limit = 1,
            },
            cancellation
        );
        SiteMetrics.WebhookMessages.Record(await store.Deliveries.CountAsync(waiting, cancellation));
        SiteMetrics.OldestWebhookMessageAge.Record(
            oldest is [var first] ? (time.Now() - first.Created).TotalSeconds : 0
        );
    }
}
