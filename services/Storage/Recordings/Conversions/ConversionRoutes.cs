using Broadsheet.Contracts;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Storage.Recordings.Conversions;

/// <summary>Internal endpoints with which Transcoders take and return work, and Publication orders it.</summary>
internal static class ConversionRoutes
{
    public static void MapConversions(this IEndpointRouteBuilder routes)
    {
        var all = routes.MapGroup("/articles/conversions");
        all.MapGet("/report", (ConversionQueue queue, CancellationToken cancellation) =>
            queue.ReportAsync(cancellation)
        );
        all.MapPost("/backlog", AddBacklogAsync);
        all.MapPost("/claims", ClaimAsync);
        var one = all.MapGroup("/{id:length(32)}");
        one.MapPost("/retry", RetryAsync);
        one.MapGet("/source", ReadSourceAsync);
        one.MapPut("/lease", RenewAsync);
        one.MapPut("/results/{output}", SaveResultAsync).WithMetadata(new DisableRequestSizeLimitAttribute());
        one.MapPost("/outcome", FinishAsync);
    }

    private static async Task<PreparationStep> AddBacklogAsync(
        string? after,
        ConversionQueue queue,
        ArchiveScrubber scrubber,
        CancellationToken cancellation
    )
    {
        var step = await queue.AddBacklogAsync(after ?? "", cancellation);
        scrubber.Wake();
        return step;
    }

    private static async Task<IResult> RetryAsync(
        string id,
        RecordingStore store,
        ConversionQueue queue,
        ArchiveScrubber scrubber,
        CancellationToken cancellation
    )
    {
        var stored = await store.FindAnyAsync(id, cancellation);
        if (stored is null || stored.Facts.FindDocumentExtension() is not null)
            return Results.Problem("There is no such recording.", statusCode: StatusCodes.Status404NotFound);
        if (!queue.HasTranscoder)
            return Results.Problem(
                "This site converts no recordings. Install ffmpeg, or run the Transcoder.",
                statusCode: StatusCodes.Status409Conflict
            );
        await queue.AddAsync(id, uploadId: null, cancellation);
        scrubber.Wake();
        return Results.NoContent();
    }

    private static async Task<IResult> ClaimAsync(
        ConversionQueue queue,
        ConversionFiles files,
        CancellationToken cancellation
    )
    {
        while (await queue.ClaimAsync(cancellation) is { } claimed)
        {
            if (await files.DescribeAsync(claimed, cancellation) is { } claim)
                return Results.Ok(claim);
        }
        return Results.NoContent();
    }

    private static async Task<IResult> ReadSourceAsync(
        string id,
        ConversionFiles results,
        ChunkedFiles files,
        CancellationToken cancellation
    ) =>
        await results.FindSourceAsync(id, cancellation) is { } source
            ? Results.Stream(files.Open(source))
            : Respond(ConversionFiles.LeaseLost);

    private static async Task<IResult> RenewAsync(
        string id,
        string holder,
        int percent,
        ConversionQueue queue,
        CancellationToken cancellation
    ) => Respond(await queue.RenewAsync(id, holder, percent, cancellation) ? null : ConversionFiles.LeaseLost);

    private static async Task<IResult> SaveResultAsync(
        string id,
        string holder,
        ConversionOutput output,
        HttpContext context,
        ConversionFiles files
    )
    {
        var problem = await files.SaveAsync(id, holder, output, context.Request.Body, context.RequestAborted);
        // The sender reads no response before it has sent everything.
        await context.Request.Body.CopyToAsync(Stream.Null, context.RequestAborted);
        return Respond(problem);
    }

    private static async Task<IResult> FinishAsync(
        string id,
        string holder,
        ConversionOutcome outcome,
        ConversionQueue queue,
        RecordingFollower follower,
        CancellationToken cancellation
    )
    {
        // A crash may have come between an earlier attempt's result and its articles.
        await follower.RequestAsync(id, cancellation);
        await queue.FinishAsync(id, holder, outcome, cancellation);
        return Results.NoContent();
    }

    private static IResult Respond(Problem? problem) =>
        problem is null ? Results.NoContent() : Results.Problem(problem.Detail, statusCode: problem.Status);
}
