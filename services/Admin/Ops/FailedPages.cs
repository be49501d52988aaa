using Broadsheet.Admin.FailedMessages;
using Broadsheet.Api.Ops;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using static Broadsheet.Api.Ops.OpsPage;

namespace Broadsheet.Admin.Ops;

/// <summary>The operators' pages about failed messages, and their forms.</summary>
internal static class FailedPages
{
    private const int MaxListed = 10;

    public static void MapFailedPages(this RouteGroupBuilder pages)
    {
        pages.MapGet("/failed", (OpsRequest request, FailedMessageService failed) => ListAsync(request, failed, null));
        pages.MapGet("/failed/{id}", ShowAsync);
        pages.MapPost("/failed/retry", RetryAsync);
        pages.MapPost("/failed/{id}/retry", RetryAsync);
        pages.MapPost("/failed/drop", DropAsync).AllowDiskReserve();
        pages.MapPost("/failed/{id}/drop", DropAsync).AllowDiskReserve();
    }

    private static async Task<IResult> RetryAsync(string? id, OpsRequest request, FailedMessageService failed) =>
        await FinishAsync(request, failed, "failed.retried", await failed.RetryAsync(id, request.Aborted));

    private static async Task<IResult> DropAsync(string? id, OpsRequest request, FailedMessageService failed) =>
        await FinishAsync(request, failed, "failed.dropped", await failed.DropAsync(id, request.Aborted));

    private static async Task<IResult> FinishAsync(
        OpsRequest request,
        FailedMessageService failed,
        string act,
        Result<FailedCount> result
    ) =>
        result.Ok
            ? request.Finish("failed", act, $"{result.Value.Messages}", result.Value.Messages)
            : await ListAsync(request, failed, result.Problem);

    private static async Task<IResult> ShowAsync(string id, OpsRequest request, FailedMessageService failed)
    {
        var message = await failed.FindAsync(id, request.Aborted);
        return message.Ok
            ? request.Show(request.Page["failed.message"], page => Details(page, message.Value))
            : await ListAsync(request, failed, message.Problem);
    }

    private static async Task<IResult> ListAsync(OpsRequest request, FailedMessageService failed, Problem? problem)
    {
        var groups = await failed.ListAsync(request.Aborted);
        return request.Show(request.Page["failed.title"], page => List(page, groups), problem);
    }

    private static SafeHtml List(OpsPage page, IReadOnlyList<FailedGroup> groups) =>
        SafeHtml.Format(
            $"""
            {page.Heading(page["failed.title"], page["failed.about"])}
            {SafeHtml.If(groups.Count > 1, () => SafeHtml.Format(
                $"""
                <div class="row">{page.Action("failed/retry", "failed.retryAll", "primary")}
                {page.Confirm("failed/drop", "failed.dropAll")}</div>
                """
            ))}
            {page.Entries(groups.Select(group => Group(page, group)), "failed.none")}
            """
        );

    private static SafeHtml Details(OpsPage page, FailedMessage message) =>
        SafeHtml.Format(
            $"""
            {page.Heading(
                message.Headline ?? page["failed.message"],
                message.Reason,
                page.Back("failed", "failed.all")
            )}
            {page.Facts(message.Consumer, message.Event, message.ArticleId)}
            <div class="row">{Actions(page, message.Id, message.Event)}</div>
            <section class="card"><h2>{page["failed.exception"]}</h2>
            <pre dir="ltr">{message.Content?.Details}</pre></section>
            <section class="card"><h2>{page["failed.event"]}</h2>
            <pre dir="ltr">{message.Content?.Body}</pre></section>
            """
        );

    private static SafeHtml Group(OpsPage page, FailedGroup group)
    {
        var links = group
            .Messages.Take(MaxListed)
            .Select(message => page.Link($"failed/{message.Id}", message.Headline ?? message.ArticleId ?? message.Id));
        return Entry(
            Isolate($"{group.Consumer}: {group.Exception}"),
            [
                Line(group.Reason, "failing"),
                page.Facts(
                    page["failed.count", group.Count],
                    page["failed.first", page.Time(group.FirstFailed)],
                    page["failed.last", page.Time(group.LastFailed)]
                ),
                Line(group.Outage ? page["failed.outage"] : null),
                SafeHtml.Format(
                    $"""<ul class="list">{links.Select(link => SafeHtml.Format($"<li>{link}</li>"))}</ul>"""
                ),
                Line(group.Count > MaxListed ? page["failed.more", group.Count - MaxListed] : null),
            ],
            Actions(page, group.Id, group.Event)
        );
    }

    // A message that is no event of the site cannot be sent again.
    private static SafeHtml Actions(OpsPage page, string id, string? eventName) =>
        SafeHtml.Join([
            SafeHtml.If(eventName is not null, () => page.Action($"failed/{id}/retry", "failed.retry")),
            page.Confirm($"failed/{id}/drop", "failed.drop"),
        ]);
}
