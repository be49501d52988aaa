using Broadsheet.Contracts;
using Broadsheet.Storage.Recordings.Conversions;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Storage.Recordings;

/// <summary>Internal endpoints for the parts of a recording that readers do not get.</summary>
internal static class OriginalRoutes
{
    public static void MapOriginals(this IEndpointRouteBuilder routes)
    {
        var one = routes.MapGroup("/articles/recordings/{id}");
        one.MapGet("/original", ReadOriginalAsync);
        one.MapGet("/subtitles/{number:int}", ReadSubtitlesAsync);
        one.MapPost("/recovery", RecoverAsync).WithMetadata(new DisableRequestSizeLimitAttribute());
    }

    private static async Task<IResult> ReadOriginalAsync(
        string id,
        OriginalStore originals,
        CancellationToken cancellation
    ) =>
        await originals.FindAsync(id, cancellation) is { } original
            ? Results.Stream(originals.Open(original))
            : Results.Problem("The site has no original of this recording.", statusCode: StatusCodes.Status404NotFound);

    private static async Task<IResult> ReadSubtitlesAsync(
        string id,
        int number,
        RecordingCollections recordings,
        CancellationToken cancellation
    )
    {
        var tracks = (await recordings.Conversions.FindAsync(id, cancellation))?.Contents?.Subtitles ?? [];
        var texts = (await recordings.Subtitles.FindAsync(id, cancellation))?.Texts ?? [];
        foreach (var (track, text) in tracks.Zip(texts))
            if (track.Number == number)
                return Results.Ok(new CaptionTrack { Language = track.Language, Text = text });
        return Results.Problem("The recording has no such subtitles.", statusCode: StatusCodes.Status404NotFound);
    }

    private static async Task<IResult> RecoverAsync(
        string id,
        bool dryRun,
        HttpContext context,
        ArchiveRecovery recovery
    )
    {
        var result = await recovery.RecoverAsync(id, context.Request.Body, dryRun, context.RequestAborted);
        // The sender reads no response before it has sent everything.
        await context.Request.Body.CopyToAsync(Stream.Null, context.RequestAborted);
        return result.Ok
            ? Results.Ok(result.Value)
            : Results.Problem(result.Problem.Detail, statusCode: result.Problem.Status);
    }
}
