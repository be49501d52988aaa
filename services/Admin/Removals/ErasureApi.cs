using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Admin.Removals;

/// <summary>The endpoint that erases a killed article.</summary>
internal static class ErasureApi
{
    private const int IdLength = 16;

    public static void MapErasure(this RouteGroupBuilder api) =>
        api.MapPost("/articles/{id}/erase", EraseAsync)
            .AllowDiskReserve()
            .Audit("article.erased")
            .WithSummary(
                "Erase a killed article's text and history for good; repeat the request after status 202 or 503"
            )
            .WithDescription(
                "Status 200 means that every service has erased it. With 202 the store has, and `waitingFor` names the "
                    + "services that will follow by themselves. An article that is not killed gets 409. After 503 the "
                    + "erasure may be half done: send the request again, unless the response says that the site "
                    + "repeats it."
            )
            .ProducesProblem(404)
            .ProducesProblem(409);

    private static async Task<Results<Ok<ErasureReport>, Accepted<ErasureReport>, ProblemHttpResult>> EraseAsync(
        string id,
        HttpRequest request,
        KilledArticleEraser eraser,
        CancellationToken cancellation
    )
    {
        if (id.Length != IdLength)
            return ApiProblems.ArticleNotFound(id);
        var report = await eraser.EraseAsync(id, RequestActor.GetName(request), cancellation);
        return !report.Ok ? report.Problem.ToHttpResult()
            : report.Value.WaitingFor.Count > 0 ? TypedResults.Accepted((string?)null, report.Value)
            : TypedResults.Ok(report.Value);
    }
}
