using Broadsheet.Contracts;
using Broadsheet.Ingestion.Access;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Admin.Ops;

/// <summary>The operators' pages of the review queue, and their forms.</summary>
internal static class ReviewRoutes
{
    private const int PageSize = 50;

    /// <summary>Maps the pages into the group that requires a session.</summary>
    public static void MapReviewPages(this RouteGroupBuilder pages)
    {
        pages.MapGet("/review", (HttpContext context, ReviewDesk desk) => ListAsync(context, desk, null));
        pages.MapGet("/review/{id}", (string id, HttpContext context, ReviewDesk desk) =>
            ShowAsync(id, context, desk, null)
        );
        pages.MapPost("/review/{id}/release", ReleaseAsync);
        pages.MapPost("/review/{id}/reject", RejectAsync);
    }

    private static async Task<IResult> ListAsync(HttpContext context, ReviewDesk desk, Problem? problem)
    {
        var query = context.Request.Query;
        var state = query["state"] == ReviewItem.Rejected ? ReviewItem.Rejected : ReviewItem.Waiting;
        var found = await desk.ListAsync(state, query["after"], PageSize + 1, _ => true, context.RequestAborted);
        var items = found.Value ?? [];
        var notice = query["done"].ToString() switch
        {
            "published" => "Released. It is being published.",
            "scheduled" => "Released. It appears at its time.",
            "rejected" => "Rejected. Nothing on the site has changed.",
            _ => null,
        };
        problem ??= found.Problem;
        var next = items.Count > PageSize ? ReviewDesk.GetCursor(items[PageSize - 1]) : null;
        return Render(
            context,
            ReviewView.List(state, [.. items.Take(PageSize)], next, notice, problem?.Detail, GetNow(context)),
            problem
        );
    }

    private static async Task<IResult> ShowAsync(string id, HttpContext context, ReviewDesk desk, Problem? problem)
    {
        if (await desk.FindAsync(id, context.RequestAborted) is not { Pending: not null } item)
            return await ListAsync(
                context,
                desk,
                problem ?? new Problem("This item is not in review any more.", StatusCodes.Status404NotFound)
            );
        var stored = await context
            .RequestServices.GetRequiredService<IAcceptanceStore>()
            .FindAsync(id, context.RequestAborted);
        var content = ReviewView.Details(
            item,
            isUpdate: stored is not null,
            GetSite(context).Value.FindZone(),
            OpsRoutes.GetFormToken(context),
            problem?.Detail,
            GetNow(context)
        );
        return Render(context, content, problem);
    }

    private static async Task<IResult> ReleaseAsync(string id, HttpContext context, ReviewDesk desk)
    {
        var form = OpsRoutes.GetForm(context);
        var time = WallTime.Parse(form["time"].ToString(), GetSite(context).Value.FindZone());
        if (form.ContainsKey("time") && time is null)
            return await ShowAsync(id, context, desk, new Problem("Choose the day and the time of the release."));
        if (time <= GetNow(context))
            return await ShowAsync(id, context, desk, new Problem("This time has passed. Choose a later one."));
        var embargo = time ?? (await desk.FindAsync(id, context.RequestAborted))?.Pending?.Article.Embargo;
        var report = await desk.ReleaseAsync(
            id,
            new() { Time = time, Tag = form["tag"] },
            RequestActor.GetName(context.Request),
            null,
            context.RequestAborted
        );
        return report.Ok
            ? Results.Redirect($"/ops/review?done={(embargo > GetNow(context) ? "scheduled" : "published")}")
            : await ShowAsync(id, context, desk, report.Problem);
    }

    private static async Task<IResult> RejectAsync(string id, HttpContext context, ReviewDesk desk)
    {
        var form = OpsRoutes.GetForm(context);
        var request = new ReviewRequest { Tag = form["tag"], Reason = form["reason"] };
        return
            await desk.RejectAsync(id, request, RequestActor.GetName(context.Request), null, context.RequestAborted)
                is { } problem
            ? await ShowAsync(id, context, desk, problem)
            : Results.Redirect("/ops/review?done=rejected");
    }

    private static IResult Render(HttpContext context, SafeHtml content, Problem? problem) =>
        OpsRoutes.RenderPage(
            GetSite(context),
            "Review",
            content,
            OpsRoutes.GetFormToken(context),
            problem?.Status ?? StatusCodes.Status200OK
        );

    private static IOptions<SiteOptions> GetSite(HttpContext context) =>
        context.RequestServices.GetRequiredService<IOptions<SiteOptions>>();

    private static DateTimeOffset GetNow(HttpContext context) =>
        context.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow();
}
