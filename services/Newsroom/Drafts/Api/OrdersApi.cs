using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Drafts.Publishing;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>Shows and cancels the unfinished publishing of a draft.</summary>
internal static class OrdersApi
{
    public static void MapOrders(this RouteGroupBuilder drafts)
    {
        drafts
            .MapGet("/{id}/order", ReadAsync)
            .Require(Permissions.Read)
            .WithSummary("Tell whether the publishing of a draft is unfinished")
            .WithDescription(
                "The site finishes it by itself, unless somebody changes the article first. A comment on the draft "
                    + "then says so."
            )
            .Produces<OrderStatus>()
            .ProducesProblem(404);
        drafts
            .MapGroup("/{id}")
            .HonourIfMatch()
            .MapDelete("/order", CancelAsync)
            .AllowDiskReserve()
            .Require(Permissions.Publish)
            .WithSummary("Cancel what is left of an unfinished publishing")
            .WithDescription(
                "Nothing more is sent. An article that has arrived stays on the site, and the `notice` says so. While "
                    + "that cannot be found out, the order stays unfinished."
            )
            .Produces<OrderStatus>();
    }

    private static async Task<IResult> ReadAsync(string id, DraftStore drafts, OrderStore orders, UiText text) =>
        (await drafts.FindAsync(id, default)).Problem?.ToResult()
        ?? Results.Ok(Describe(await orders.ListAsync(id), text));

    private static async Task<IResult> CancelAsync(
        string id,
        DraftStore drafts,
        OrderStore orders,
        OrderRunner runner,
        Actor actor,
        AuditLog audit,
        UiText text
    )
    {
        var draft = await drafts.FindAsync(id, default);
        if (!draft.Ok)
            return draft.Problem.ToResult();
        var isDropped = false;
        var unfinished = await orders.ListAsync(id);
        foreach (var order in unfinished)
        {
            await orders.CancelAsync(order.Id);
            await using var lease = await orders.WaitAndClaimAsync(order.Id);
            isDropped |= lease is not null && (await runner.ResumeAsync(lease)).Refusal is not null;
        }
        if (unfinished.Count > 0)
            await audit.RecordAsync(actor, "draft.orderCancelled", draft.Value.Headline, draft.Value.GetUrl());
        var status = Describe(await orders.ListAsync(id), text);
        var notice = status.Notice ?? text[isDropped ? "order.cancelled" : "order.tooLate"];
        return Results.Ok(status with { Notice = notice });
    }

    private static OrderStatus Describe(IReadOnlyList<StoredOrder> unfinished, UiText text)
    {
        var notices = unfinished.Select(order =>
            order.Stop == OrderStop.None
                ? OrderReports.DescribeRest(order.ReadProgress(), order.Obstacle, text)
                : ChangeReport.JoinNotices(text["order.stopping"], order.Obstacle)
        );
        return new(unfinished.Count > 0, ChangeReport.JoinNotices(notices.Distinct()));
    }
}
