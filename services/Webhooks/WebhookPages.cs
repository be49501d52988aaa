using Broadsheet.Api.Ops;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using static Broadsheet.Api.Ops.OpsPage;

namespace Broadsheet.Webhooks;

/// <summary>The operators' pages about webhooks, and their forms. A new secret is shown only once.</summary>
internal static class WebhookPages
{
    public static void MapWebhookPages(this RouteGroupBuilder pages)
    {
        pages.MapGet("/webhooks", (OpsRequest request, WebhookService webhooks) => ListAsync(request, webhooks));
        pages.MapGet("/webhooks/{id}", (string id, OpsRequest request, WebhookService webhooks) =>
            ShowAsync(id, request, webhooks)
        );
        pages.MapPost("/webhooks/add", AddAsync);
        pages.MapPost("/webhooks/{id}/replay", ReplayAsync);
        pages.MapPost("/webhooks/{id}/remove", RemoveAsync).AllowDiskReserve();
    }

    private static async Task<IResult> AddAsync(OpsRequest request, WebhookService webhooks)
    {
        var form = request.Form;
        // To the API, no types means the default ones. Here it means that every box was cleared.
        if (form["type"].Count == 0)
            return await ListAsync(request, webhooks, new Problem(request.Page["webhooks.noType"]).At("type"));
        var added = await webhooks.AddAsync(
            new()
            {
                Address = form["address"],
                Label = form["label"],
                Types = [.. form["type"].OfType<string>()],
            },
            request.Aborted
        );
        if (added.Ok)
            request.Record("webhook.added", GetName(added.Value));
        return await ListAsync(request, webhooks, added.Problem, added.Value?.Secret);
    }

    private static async Task<IResult> ReplayAsync(string id, OpsRequest request, WebhookService webhooks)
    {
        var typed = request.Form["since"].ToString();
        var since = WallTime.Parse(typed, request.Site.FindZone());
        if (since is null && typed is not "")
            return await ShowAsync(id, request, webhooks, new Problem(request.Page["webhooks.badTime"]).At("since"));
        var replay = new ReplayRequest { Since = since, All = request.Form["all"] == "yes" };
        var report = await webhooks.ReplayAsync(id, replay, request.Aborted);
        return report.Ok
            ? request.Finish($"webhooks/{id}", "webhook.replayed", id, report.Value.Messages)
            : await ListAsync(request, webhooks, report.Problem);
    }

    private static async Task<IResult> RemoveAsync(string id, OpsRequest request, WebhookService webhooks)
    {
        var removed = await webhooks.RemoveAsync(id, request.Aborted);
        return removed.Ok
            ? request.Finish("webhooks", "webhook.removed", GetName(removed.Value))
            : await ListAsync(request, webhooks, removed.Problem);
    }

    private static async Task<IResult> ListAsync(
        OpsRequest request,
        WebhookService webhooks,
        Problem? problem = null,
        string? secret = null
    )
    {
        var all = await webhooks.ListAsync(request.Aborted);
        var refills = request.Context.Request.RouteValues["id"] is null;
        return request.Show(request.Page["webhooks.title"], page => List(page, all, secret), problem, refills);
    }

    private static async Task<IResult> ShowAsync(
        string id,
        OpsRequest request,
        WebhookService webhooks,
        Problem? problem = null
    )
    {
        var found = await webhooks.FindAsync(id, request.Aborted);
        if (!found.Ok)
            return await ListAsync(request, webhooks, found.Problem);
        var messages = (await webhooks.ListMessagesAsync(id, request.Aborted)).Value ?? [];
        return request.Show(GetName(found.Value), page => Details(page, found.Value, messages), problem, refills: true);
    }

    private static SafeHtml List(OpsPage page, List<WebhookReport> webhooks, string? secret)
    {
        var types = WebhookMessage.Types.Select(type =>
            page.Choice("type", type, type, !WebhookMessage.OptionalTypes.Contains(type))
        );
        var fields = SafeHtml.Format(
            $"""
            <h2>{page["webhooks.add"]}</h2>
            <div class="fields">{page.Field("address", "webhooks.address", attributes: "type=url required dir=ltr")}
            {page.Field("label", "name", attributes: "maxlength=100 dir=auto")}</div>
            <fieldset class="fields"><legend>{page["webhooks.types"]}</legend>{types}</fieldset>
            {page.Button("webhooks.add")}
            """
        );
        var rows = webhooks.Select(webhook =>
            Entry(
                page.Link($"webhooks/{webhook.Id}", GetName(webhook)),
                [page.Facts(webhook.Address, page["created", page.Date(webhook.Created)])],
                webhook switch
                {
                    { IsPaused: true } => page.Badge("warn", "state.paused"),
                    { IsFailing: true } => page.Badge("bad", "state.failing"),
                    _ => page.Badge("good", "state.active"),
                }
            )
        );
        return SafeHtml.Join([
            page.Heading(page["webhooks.title"], page["webhooks.about"]),
            page.NewSecret("webhooks.secret", secret),
            page.Entries(rows, "webhooks.none"),
            page.Form("webhooks/add", "card", fields),
        ]);
    }

    private static SafeHtml Details(OpsPage page, WebhookReport webhook, List<WebhookMessageReport> messages)
    {
        var fields = SafeHtml.Format(
            $"""
            <h2>{page["webhooks.replay"]}</h2>
            {page.Field("since", "webhooks.since", attributes: "type=datetime-local")}
            {page.Choice("all", "yes", page["webhooks.replayAll"])}{page.Button("webhooks.replay")}
            """
        );
        return SafeHtml.Join([
            page.Heading(GetName(webhook), webhook.Address, page.Back("webhooks", "webhooks.all")),
            Notice(webhook.IsPaused ? page["webhooks.paused"] : null, bad: true),
            page.Facts(webhook.Types ?? WebhookMessage.Types.Except(WebhookMessage.OptionalTypes)),
            page.Form($"webhooks/{webhook.Id}/replay", "card", fields),
            page.Confirm($"webhooks/{webhook.Id}/remove", "webhooks.remove"),
            page.Entries(messages.Select(message => Message(page, message)), "webhooks.noMessages"),
        ]);
    }

    private static SafeHtml Message(OpsPage page, WebhookMessageReport message) =>
        Entry(
            Isolate(message.Type),
            [
                page.Facts(
                    page.Date(message.Created),
                    message.Id,
                    message.NextAttempt is { } next ? page["webhooks.next", page.Date(next)] : null
                ),
                .. message.Attempts.Select(attempt =>
                    page.Facts(
                        page.Date(attempt.Time),
                        attempt.Status is { } status ? $"HTTP {status}" : null,
                        attempt.Error,
                        page["time.milliseconds", (int)attempt.Duration.TotalMilliseconds]
                    )
                ),
            ],
            message switch
            {
                { Accepted: not null } => page.Badge("good", "state.accepted"),
                { IsSuperseded: true } => page.Badge("", "state.superseded"),
                { NextAttempt: not null } => page.Badge("warn", "state.waiting"),
                _ => page.Badge("bad", "state.failed"),
            }
        );

    // The rest of the URL often holds a token, which must stay out of the audit log.
    /// <summary>The name in the audit log. The rest of a URL may be a secret.</summary>
    public static string GetName(WebhookReport webhook) => webhook.Label ?? new Uri(webhook.Address).Host;
}
