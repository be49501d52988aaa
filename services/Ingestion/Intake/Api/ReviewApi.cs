using System.Globalization;
using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Stores;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>Endpoints of the review queue.</summary>
internal static class ReviewApi
{
    private const int MaxLimit = 500;

    public static void MapReview(this RouteGroupBuilder api)
    {
        api.MapPost("/articles/{id}/release", ReleaseAsync)
            .TakesDecision()
            .Audit("inbox.published")
            .WithSummary("Release an item from review, now or at a time")
            .WithDescription(
                "Without a `time` it is published now, or when its own embargo ends. With the `tag` that you read, the "
                    + "response is 412 if the source has sent another version. A rejected item can still be released. "
                    + "An unknown field or any query parameter gets 400. With `changes`, the article counts as edited, "
                    + "so later texts from the source become proposals. An update that is released for a later time "
                    + "becomes a scheduled change. Do not release a suspected kill, which would publish its text: kill "
                    + "the right one of its `candidates`, and reject it. `PATCH`, `PUT` and kills get 409 for an item "
                    + "that exists only in the queue. The response is 409, with the code `review.photo`, if a linked "
                    + "photo has instructions that were not among the item's reasons. Read them, and release it again."
            );
        api.MapPost("/articles/{id}/reject", RejectAsync)
            .TakesDecision()
            .Audit("inbox.rejected")
            .WithSummary("Reject an item in review; a live version stays")
            .WithDescription(
                "The item does not return when it is sent again unchanged, and is deleted after 30 days by default. "
                    + "With the `tag` that you read, the response is 412 if the source has sent another version. An "
                    + "unknown field or any query parameter gets 400. An update in review holds an article under "
                    + "embargo, whose `embargo` is in the year 2200 meanwhile. Rejecting the update restores the "
                    + "original time, but the automatic rejection after 30 days does not."
            );
    }

    /// <summary>Tells a client that wants to edit or kill an item in review what it can do instead.</summary>
    public static void ExplainItemsInReview(this RouteGroupBuilder api) =>
        api.AddEndpointFilter(
            async (context, next) =>
                context.HttpContext is { Request: var request, RequestServices: var services } http
                && !HttpMethods.IsGet(request.Method)
                && request.Path.StartsWithSegments("/api/articles", StringComparison.OrdinalIgnoreCase)
                && http.GetRouteValue("id") is string id
                && !context.Arguments.OfType<ReviewDesk>().Any()
                && await services.GetRequiredService<IAcceptanceStore>().FindAsync(id, http.RequestAborted) is null
                && await services.GetRequiredService<ReviewDesk>().FindAsync(id, http.RequestAborted) is not null
                    ? new Problem(
                        "The item is not published: only the review queue has it. Nothing was changed. "
                            + $"Use POST /api/articles/{id}/reject, or release it and then change the article.",
                        StatusCodes.Status409Conflict
                    ).ToHttpResult()
                    : await next(context)
        );

    /// <summary>Whether a request for the list of articles asks for the review queue.</summary>
    public static bool IsQueueRequest(HttpRequest request) =>
        request.Query["state"].ToString() is ReviewItem.Waiting or ReviewItem.Rejected;

    /// <summary>The list of articles for a state of the queue, with the filters of the other states.</summary>
    public static async Task<IResult> ListAsync(HttpRequest request)
    {
        var (query, sections) = (request.Query, RequestActor.GetSections(request));
        var (limit, since) = (100, DateTimeOffset.MinValue);
        if (query["limit"] is [{ } given] && !(int.TryParse(given, out limit) && limit is >= 1 and <= MaxLimit))
            return new Problem($"limit: give a number from 1 to {MaxLimit}.").ToHttpResult();
        if (
            query["since"] is [{ } time]
            && !DateTimeOffset.TryParse(time, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out since)
        )
            return new Problem("since: give a time like 2026-05-03T12:00:00Z.").ToHttpResult();
        var parsed = ArticleFilter.Parse(query);
        if (parsed.Value is not { } filter)
            return parsed.Problem!.ToHttpResult();
        var services = request.HttpContext.RequestServices;
        var found = await services
            .GetRequiredService<ReviewDesk>()
            .ListAsync(
                query["state"]!,
                query["after"],
                limit + 1,
                IsWanted,
                request.HttpContext.RequestAborted,
                filter.IsNewestFirst
            );
        if (!found.Ok)
            return found.Problem.ToHttpResult();
        var listed = new List<ListedArticle>();
        var items = found.Value.Take(limit).ToList();
        var receipts = await services
            .GetRequiredService<IAcceptanceStore>()
            .FindAllAsync(items.ConvertAll(item => item.Id), request.HttpContext.RequestAborted);
        foreach (var (item, live) in items.Zip(receipts))
        {
            var article = item.Pending!.Article;
            listed.Add(
                new ListedArticle(
                    item.Id,
                    live?.Version ?? 0,
                    item.State,
                    item.Since,
                    item.Pending.Origin?.By,
                    article.Headline,
                    article.Section,
                    article.Source.Name,
                    live?.Path,
                    0,
                    0,
                    0
                )
                {
                    Reasons = item.Pending.ListReasons(),
                    Candidates = item.Candidates?.Select(candidate => candidate.Id).ToList(),
                }.AddDetails(article)
            );
        }
        return TypedResults.Ok(
            new ArticleListPage(listed, found.Value.Count > limit ? ReviewDesk.GetCursor(found.Value[limit - 1]) : null)
        );

        bool IsWanted(ReviewItem item) =>
            item.Since > since
            && filter.Has is null
            && SectionLimit.Includes(sections, item.Pending!.Article)
            && filter.Matches(item.Pending.Article, item.Pending.Origin?.By);
    }

    private static RouteHandlerBuilder TakesDecision(this RouteHandlerBuilder endpoint) =>
        endpoint
            .AllowDiskReserve()
            .Accepts<ReviewRequest>(isOptional: true, "application/json")
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(412);

    private static async Task<Results<Accepted<AcceptedArticle>, ProblemHttpResult>> ReleaseAsync(
        string id,
        HttpRequest request,
        ReviewDesk desk,
        IOptions<SiteOptions> site
    )
    {
        var decision = await ReadAsync(request);
        if (decision.Value?.Time is not null)
            ApiAudit.NameAction(request, "inbox.scheduled");
        var report = decision.Ok
            ? await desk.ReleaseAsync(
                id,
                decision.Value,
                RequestActor.GetName(request),
                RequestActor.GetSections(request),
                request.HttpContext.RequestAborted
            )
            : decision.Problem;
        return report.Ok
            ? TypedResults.Accepted(
                $"/api/articles/{id}",
                ArticlesApi.ToAcceptedArticle(id, site.Value) with
                {
                    Notices = report.Value.Notices,
                    Plan = report.Value.Plan,
                }
            )
            : report.Problem.ToHttpResult();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RejectAsync(
        string id,
        HttpRequest request,
        ReviewDesk desk
    )
    {
        var decision = await ReadAsync(request);
        var problem = decision.Problem
            ?? await desk.RejectAsync(
                id,
                decision.Value!,
                RequestActor.GetName(request),
                RequestActor.GetSections(request),
                request.HttpContext.RequestAborted
            );
        return problem is null ? TypedResults.NoContent() : problem.ToHttpResult();
    }

    private static async Task<Result<ReviewRequest>> ReadAsync(HttpRequest request) =>
        (await RequestBody.ReadOptionalJsonAsync<ReviewRequest>(request)).Then<ReviewRequest>(decision =>
            decision with
            {
                Reason = decision.Reason ?? decision.Note,
            }
        );
}
