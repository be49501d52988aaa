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
        all.MapGet("/held", (ConversionQueue queue, CancellationToken cancellation) =>
            queue.ListHeldAsync(cancellation)
        );
        all.MapPost("/backlog", AddBacklogAsync);
        all.MapPost("/claims", ClaimAnyAsync);
        all.MapPost("/claims/urgent", ClaimUrgentAsync);
        var one = all.MapGroup("/{id}");
        one.MapPost("/retry", RetryAsync);
        one.MapPost("/repeat", RepeatAsync);
        one.MapGet("/source", ReadSourceAsync);
        one.MapPut("/lease", RenewAsync);
        one.MapPut("/results/{output}", SaveResultAsync).WithMetadata(new DisableRequestSizeLimitAttribute());
        one.MapPost("/outcome", FinishAsync);
    }

    private static async Task<PreparationStep> AddBacklogAsync(
        string? after,
        bool? allowLoss,
        ConversionQueue queue,
        ArchiveScrubber scrubber,
        CancellationToken cancellation
    )
    {
        var step = await queue.AddBacklogAsync(after ?? "", allowLoss == true, cancellation);
        scrubber.Wake();
        return step;
    }

    private static async Task<IResult> RetryAsync(string id, Reconverter reconverter, CancellationToken cancellation) =>
        Respond(await reconverter.RetryAsync(id, cancellation));

    private static async Task<IResult> RepeatAsync(
        string id,
        ReconversionOrder order,
        Reconverter reconverter,
        CancellationToken cancellation
    ) => Respond(await reconverter.RepeatAsync(id, order, cancellation));

    private static Task<IResult> ClaimAnyAsync(
        ConversionQueue queue,
        ConversionFiles files,
        CancellationToken cancellation
    ) => ClaimAsync(isUrgentOnly: false, queue, files, cancellation);

    // A path of its own, because an earlier release would ignore a parameter and hand out any work.
    private static Task<IResult> ClaimUrgentAsync(
        ConversionQueue queue,
        ConversionFiles files,
        CancellationToken cancellation
    ) => ClaimAsync(isUrgentOnly: true, queue, files, cancellation);

    private static async Task<IResult> ClaimAsync(
        bool isUrgentOnly,
        ConversionQueue queue,
        ConversionFiles files,
        CancellationToken cancellation
    )
    {
        while (await queue.ClaimAsync(isUrgentOnly, cancellation) is { } claimed)
        {
            if (await files.DescribeAsync(claimed, cancellation) is { } claim)
                return Results.Ok(claim);
        }
        return Results.NoContent();
    }

    private static async Task<IResult> ReadSourceAsync(
        string id,
        RecordingCollections recordings,
        ConversionFiles files,
        OriginalStore originals,
        CancellationToken cancellation
    )
    {
        var conversion = await recordings.Conversions.FindAsync(id, cancellation);
        var source = conversion is null ? null : await files.FindSourceAsync(conversion, cancellation);
        return source is null ? Respond(ConversionFiles.LeaseLost) : Results.Stream(originals.Open(source));
    }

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
        ConversionFiles files,
        OriginalStore originals,
        RecordingFollower follower,
        CancellationToken cancellation
    )
    {
        // A crash may have come between an earlier attempt's result and its articles.
        await follower.RequestAsync(id, cancellation);
        var accepted = await files.AcceptAsync(id, holder, outcome, cancellation);
        await queue.FinishAsync(id, holder, accepted, cancellation);
        await originals.DeleteIfExpiredAsync(id, cancellation);
        return Results.NoContent();
    }

    private static IResult Respond(Problem? problem) =>
        problem is null ? Results.NoContent() : Results.Problem(problem.Detail, statusCode: problem.Status);
}
