using Broadsheet.Api;
using Broadsheet.Api.Ops;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Stores;

namespace Broadsheet.Ingestion.Ops;

/// <summary>The operators' pages of the review queue, and their forms.</summary>
internal static class ReviewRoutes
{
    private const int PageSize = 50;

    /// <summary>Maps the pages into the group that requires a session.</summary>
    public static void MapReviewPages(this RouteGroupBuilder pages)
    {
        pages.MapGet("/review", (OpsRequest ops, ReviewDesk desk) => ListAsync(ops, desk, null));
        pages.MapGet("/review/{id}", (string id, OpsRequest ops, ReviewDesk desk) => ShowAsync(id, ops, desk, null));
        pages.MapPost("/review/{id}/release", ReleaseAsync).AllowDiskReserve();
        pages.MapPost("/review/{id}/reject", RejectAsync).AllowDiskReserve();
    }

    private static async Task<IResult> ListAsync(OpsRequest ops, ReviewDesk desk, Problem? problem)
    {
        var query = ops.Context.Request.Query;
        var state = query["state"] == ReviewItem.Rejected ? ReviewItem.Rejected : ReviewItem.Waiting;
        var found = await desk.ListAsync(state, query["after"], PageSize + 1, _ => true, ops.Aborted);
        var items = found.Value ?? [];
        problem ??= found.Problem;
        var next = items.Count > PageSize ? ReviewDesk.GetCursor(items[PageSize - 1]) : null;
        return ops.Show(
            ops.Page["review.title"],
            page => ReviewView.List(page, state, [.. items.Take(PageSize)], next),
            problem
        );
    }

    private static async Task<IResult> ShowAsync(string id, OpsRequest ops, ReviewDesk desk, Problem? problem)
    {
        if (await desk.FindAsync(id, ops.Aborted) is not { Pending: not null } item)
            return await ListAsync(
                ops,
                desk,
                problem
                    ?? new Problem("This item is not in review any more.", StatusCodes.Status404NotFound).WithCode(
                        "notFound"
                    )
            );
        var stored = await ops
            .Context.RequestServices.GetRequiredService<IAcceptanceStore>()
            .FindAsync(id, ops.Aborted);
        return ops.Show(
            ops.Page["review.title"],
            page => ReviewView.Details(page, item, isUpdate: stored is not null),
            problem
        );
    }

    private static async Task<IResult> ReleaseAsync(string id, OpsRequest ops, ReviewDesk desk)
    {
        var form = ops.Form;
        var time = WallTime.Parse(form["time"].ToString(), ops.Site.FindZone());
        if (form.ContainsKey("time") && time is null)
            return await ShowAsync(
                id,
                ops,
                desk,
                new Problem("Choose the day and the time of the release.").WithCode("review.needsTime").At("time")
            );
        if (time <= ops.Page.Now)
            return await ShowAsync(
                id,
                ops,
                desk,
                new Problem("This time has passed. Choose a later one.").WithCode("timePassed").At("time")
            );
        var embargo = time ?? (await desk.FindAsync(id, ops.Aborted))?.Pending?.Article.Embargo;
        var report = await desk.ReleaseAsync(
            id,
            new() { Time = time, Tag = form["tag"] },
            RequestActor.GetName(ops.Context.Request),
            null,
            ops.Aborted
        );
        if (!report.Ok)
            return await ShowAsync(id, ops, desk, report.Problem);
        var outcome = embargo > ops.Page.Now ? "scheduled" : "published";
        ops.Record("inbox." + outcome, id);
        return ops.Redirect("review", "review." + outcome);
    }

    private static async Task<IResult> RejectAsync(string id, OpsRequest ops, ReviewDesk desk)
    {
        var form = ops.Form;
        var request = new ReviewRequest { Tag = form["tag"], Reason = form["reason"] };
        var name = RequestActor.GetName(ops.Context.Request);
        if (await desk.RejectAsync(id, request, name, null, ops.Aborted) is { } problem)
            return await ShowAsync(id, ops, desk, problem);
        ops.Record("inbox.rejected", id);
        return ops.Redirect("review", "review.rejected");
    }
}
