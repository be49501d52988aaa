using Broadsheet.Api;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Modules;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Site;
using Broadsheet.Text;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>Endpoints for orders on an article: kill, revive, pin and unpin.</summary>
internal static class ArticleOrdersApi
{
    private const int LastPlace = 20;
    private const int MaxNote = 1_000;

    public static void MapArticleOrders(this RouteGroupBuilder api)
    {
        api.MapDelete("/articles/{id}", DeleteAsync)
            .Declare(SectionReach.Article, EndpointEffect.Private)
            .Audit("article.killed")
            .RequireScope(KeyScope.Kill)
            .WithSummary("Take an article off the site; no source can bring it back, only /revive")
            .WithDescription(
                "This is a kill without a reason or a note, and the page then returns 410. The text and its history "
                    + "stay until you erase them. `GET /api/articles/{id}/kill` reports the progress."
            )
            .ProducesProblem(404);
        api.MapPost("/articles/{id}/kill", KillAsync)
            .AllowDiskReserve()
            .Declare(SectionReach.Article, EndpointEffect.Private)
            .Audit("article.killed")
            .Accepts<KillRequest>(isOptional: true, "application/json")
            .RequireScope(KeyScope.Kill)
            .WithSummary("Kill an article: like DELETE, with a reason for editors and a note for readers")
            .WithDescription(
                "The article leaves pages, search and feeds until you revive it. Its page returns 410, or 451 if the "
                    + "kind is `Legal`, and sending its guid or text again gets 409. `GET` on this URL reports the "
                    + "progress. For the time `Storage__CopiesWithin`, another source's near copy gets 409 too. "
                    + "Editors and the original source can publish a corrected text under a new guid."
            )
            .ProducesProblem(400)
            .ProducesProblem(404);
        api.MapPost("/articles/{id}/revive", ReviveAsync)
            .Audit("article.revived")
            .Accepts<ReasonRequest>(isOptional: true, "application/json")
            .RequireScope(KeyScope.Kill)
            .WithSummary("Revive a killed article unchanged")
            .WithDescription(
                "It does not override a source's withdrawal or an expiry. Such an article stays off the site, and "
                    + "`notice` says so."
            )
            .ProducesProblem(400)
            .ProducesProblem(404);
        api.MapPut("/articles/{id}/pin", PinAsync)
            .Accepts<PinRequest>("application/json")
            .Declare(SectionReach.Site)
            .WithSummary("Pin an article to a position at the top of the home page, with an optional expiry")
            .WithDescription(
                $"The places 1 to {LastPlace} are above the slots of the front, and an article that was there moves "
                    + "down. The pin lasts until `until`, or until you remove it. Pinning does not count as an edit."
            )
            .ProducesProblem(400)
            .ProducesProblem(404);
        api.MapDelete("/articles/{id}/pin", UnpinAsync)
            .WithSummary("Unpin an article")
            .WithDescription("The article stays published, and goes back to its automatic place on the home page.")
            .ProducesProblem(404);
    }

    private static Task<Results<Accepted<AcceptedArticle>, ProblemHttpResult>> DeleteAsync(
        string id,
        HttpRequest request
    ) => AcceptAsync(id, request, order => order with { Kill = new KillNotice() });

    private static async Task<Results<Accepted<AcceptedArticle>, ProblemHttpResult>> KillAsync(
        string id,
        HttpRequest request
    )
    {
        var kill = await RequestBody.ReadOptionalJsonAsync<KillRequest>(request);
        return kill.Ok
            ? await AcceptAsync(id, request, order =>
                order with
                {
                    Reason = PlainText.ToLine(kill.Value.Reason, MaxNote),
                    Kill = new KillNotice { Kind = kill.Value.Kind, Note = PlainText.ToLine(kill.Value.Note, MaxNote) },
                }
            )
            : kill.Problem.ToHttpResult();
    }

    private static async Task<Results<Accepted<AcceptedArticle>, ProblemHttpResult>> ReviveAsync(
        string id,
        HttpRequest request
    )
    {
        var revival = await RequestBody.ReadOptionalJsonAsync<ReasonRequest>(request);
        return revival.Ok
            ? await AcceptAsync(id, request, order =>
                order with
                {
                    Reason = PlainText.ToLine(revival.Value.Reason, MaxNote),
                    Revive = true,
                }
            )
            : revival.Problem.ToHttpResult();
    }

    private static async Task<Results<Accepted<AcceptedArticle>, ProblemHttpResult>> PinAsync(
        string id,
        HttpRequest request,
        TimeProvider time
    )
    {
        var pin = (await RequestBody.ReadJsonAsync<PinRequest>(request)).Then<PinRequest>(pin =>
            pin.Place is not (>= 1 and <= LastPlace)
                ? new Problem($"place: give a number from 1, the top of the home page, to {LastPlace}.")
            : pin.Until <= time.GetUtcNow()
                ? new Problem("until: this time has passed; give a later one or leave it out.")
                    .WithCode("timePassed")
                    .At("until")
            : pin
        );
        return pin.Ok ? await AcceptAsync(id, request, order => order with { Pin = new PinOrder
                    {
                        Place = pin.Value.Place,
                        Until = pin.Value.Until?.TruncateToMilliseconds(),
                    } }) : pin.Problem.ToHttpResult();
    }

    private static Task<Results<Accepted<AcceptedArticle>, ProblemHttpResult>> UnpinAsync(
        string id,
        HttpRequest request
    ) => AcceptAsync(id, request, order => order with { Pin = new PinOrder() });

    private static async Task<Results<Accepted<AcceptedArticle>, ProblemHttpResult>> AcceptAsync(
        string id,
        HttpRequest request,
        Func<ArticleOrdered, ArticleOrdered> complete
    )
    {
        var services = request.HttpContext.RequestServices;
        var cancellation = request.HttpContext.RequestAborted;
        if (
            await services.GetRequiredService<IAcceptanceStore>().FindAsync(id, cancellation)
            is null
                or { Version: Erasure.Version }
        )
            return ApiProblems.ArticleNotFound(id);
        if (EntityVersion.Parse(request.Headers.IfMatch) is not { } expected)
            return EntityVersion.Unreadable.ToHttpResult();
        var now = services.GetRequiredService<TimeProvider>().Now();
        var order = complete(
            new ArticleOrdered
            {
                ReceiptId = Guid.CreateVersion7(now),
                OrderedAt = now,
                ArticleId = id,
                By = RequestActor.GetName(request),
            }
        );
        var storage = services.GetRequiredService<StorageClient>();
        // Only for the notice, so a revival is accepted during an outage too.
        var state = order.Revive
            ? await storage.FindSettledStateAsync(id, cancellation).OrNullIfUnavailableAsync()
            : null;
        // A plain kill waits for nothing.
        if (expected == 0)
            await services.GetRequiredService<Outbox>().AcceptAsync(order, cancellation);
        else if (await ExecuteAsync(order, expected, services, cancellation) is { } problem)
            return ResponseRedactor.RedactProblem(request, problem).ToHttpResult();
        return TypedResults.Accepted(
            $"/api/articles/{id}",
            ArticlesApi.ToAcceptedArticle(id, services.GetRequiredService<IOptions<SiteOptions>>().Value) with
            {
                Notice = state is { IsWithdrawnBySource: true }
                    ? "Its source has withdrawn the article, or it has expired, so it stays off the site."
                    : null,
            }
        );
    }

    // A kill does not wait for writes that are stuck: it hides their texts too.
    private static async Task<Problem?> ExecuteAsync(
        ArticleOrdered order,
        int version,
        IServiceProvider services,
        CancellationToken cancellation
    )
    {
        var isSettled = await services
            .GetRequiredService<PendingWrites>()
            .WaitForArticleAsync(order.ArticleId, cancellation);
        if (!isSettled && order.Kill is null)
            return IIntake.Late;
        var executed = await services.GetRequiredService<StorageClient>().OrderAsync(order, version, cancellation);
        return !isSettled && executed.Problem?.Status == StatusCodes.Status404NotFound
            ? IIntake.Late
            : executed.Problem;
    }
}
