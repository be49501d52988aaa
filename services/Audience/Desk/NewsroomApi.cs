using Broadsheet.Audience.Feedback;
using Broadsheet.Audience.Lists;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Web;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Audience.Desk;

/// <summary>The endpoints behind <see cref="AudienceClient"/>. Only the site's own services reach them.</summary>
internal static class NewsroomApi
{
    public static void MapDesk(this IEndpointRouteBuilder routes)
    {
        var desk = routes.MapGroup(AudienceClient.Root).ExcludeFromDescription();
        desk.MapGet("/overview", (bool hasCharts, Statistics figures, CancellationToken cancellation) =>
            figures.ReadOverviewAsync(hasCharts, cancellation)
        );
        desk.MapGet("/sent/{id}", (string id, Statistics figures, CancellationToken cancellation) =>
            figures.CountSentAsync(id, cancellation)
        );
        desk.MapDelete(
            "/hold",
            async (RestoreHold hold, Reconciler reconciler, AccountMerger accounts, CancellationToken cancellation) =>
            {
                await reconciler.RequestRecoveryAsync(cancellation);
                await hold.ReleaseAsync(cancellation);
                accounts.Wake();
            }
        );
        desk.MapGet("/sendings", (bool isPush, DateTimeOffset? before, SendingDesk sendings) =>
            sendings.ListAsync(isPush, before)
        );
        desk.MapPost("/sendings", (SendingOrder order, SendingDesk sendings) =>
            RespondAsync(sendings.SendAsync(order))
        );
        desk.MapPost("/sendings/{id}/{action}", (string id, SendingAction action, SendingDesk sendings) =>
            RespondAsync(sendings.ActAsync(id, action))
        );
        desk.MapGet("/sendings/{id}", (string id, string? after, FailureDesk failures) =>
            RespondAsync(failures.ReadAsync(id, after))
        );
        desk.MapGet("/waiting/{id}", async (string id, SendingDesk sendings) =>
            (await sendings.ListWaitingAsync(id)).Select(sending => sending.Newsletter)
        );
        // Only a Newsroom of release 0.6 calls it, whose plans got new ids when they were replaced.
        desk.MapPut(
            "/waiting/{id}/{plan}/{successor?}",
            (string id, string plan, string? successor, SendingDesk sendings) =>
                sendings.ReplacePlanAsync(id, plan, successor)
        );
        desk.MapPost("/previews", (SendingOrder order, MailPreviews previews) =>
            RespondAsync(previews.CreateAsync(order))
        );
        desk.MapPost("/previews/alert", (Article article, AlertPreviews previews, CancellationToken cancellation) =>
            previews.CreateAsync(article, cancellation)
        );
        desk.MapPost("/corrections", (CorrectionOrder order, CorrectionDesk corrections) =>
            RespondAsync(corrections.CorrectAsync(order))
        );
        desk.MapGet("/bounces", (BounceDesk bounces) => bounces.ReadAsync());
        desk.MapPost("/bounces/restore", (BounceDesk bounces) => bounces.RestoreAsync());
        desk.MapGet("/bounces/blocks", (SendingStore store, CancellationToken cancellation) =>
            store.ListRecentBlocksAsync(cancellation)
        );
        MapReaders(desk.MapGroup("/readers"));
    }

    private static void MapReaders(RouteGroupBuilder readers)
    {
        readers.MapPost("/search", async ([FromBody] string text, ReaderStore store, CancellationToken cancellation) =>
            (await store.SearchAsync(text, cancellation)).Select(reader => new ListedReader(
                reader.Id,
                reader.Email!,
                reader.ListWanted(),
                reader.Joined,
                reader.Suppression,
                reader.MemberId
            ))
        );
        readers.MapPut("/{id}/block", async (string id, ReaderStore store) =>
            Confirm(await store.SuppressAsync(id, Suppression.Blocked, default) is not null)
        );
        readers.MapDelete("/{id}/block", async (string id, ReaderStore store) =>
            Confirm(await store.SuppressAsync(id, null, default) is not null)
        );
        readers.MapDelete("/{id}", async (string id, ReaderEraser eraser) => Respond(await eraser.EraseAsync(id)));
        readers.MapGet("/csv", ReaderCsv.Export);
        readers.MapPost("/import", (ReaderImportOrder order, ReaderImporter importer, CancellationToken cancellation) =>
            RespondAsync(importer.ImportAsync(order, cancellation))
        );
        // The newsroom of release 0.4 sends the bare file.
        readers.MapPost("/csv", (string newsletter, bool isDryRun, HttpRequest request, ReaderImporter importer) =>
            RespondAsync(ImportAsync(newsletter, isDryRun, request, importer))
        );
    }

    private static async Task<Result<ReaderImportReport>> ImportAsync(
        string newsletter,
        bool isDryRun,
        HttpRequest request,
        ReaderImporter importer
    )
    {
        var file = await LimitedBody.ReadAsync(request, ReaderImportReport.MaxBytes, "Split the file.");
        return file.Ok
            ? await importer.ImportAsync(
                new(file.Value, newsletter, isDryRun, new()),
                request.HttpContext.RequestAborted
            )
            : file.Problem;
    }

    private static IResult Confirm(bool isFound) =>
        isFound ? Results.NoContent() : Results.Problem("There is no such reader.", statusCode: 404);

    public static IResult Respond(Problem? problem) =>
        problem is null
            ? Results.NoContent()
            : Results.Problem(problem.Detail, statusCode: problem.Status, extensions: problem.ListFields());

    public static async Task<IResult> RespondAsync<T>(Task<Result<T>> pending)
        where T : class
    {
        var result = await pending;
        return result.Ok
            ? Results.Ok(result.Value)
            : Results.Problem(
                result.Problem.Detail,
                statusCode: result.Problem.Status,
                extensions: result.Problem.ListFields()
            );
    }
}
