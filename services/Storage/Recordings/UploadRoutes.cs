using Broadsheet.Contracts;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Storage.Recordings;

/// <summary>Internal endpoints with which Ingestion passes on the parts of large files.</summary>
internal static class UploadRoutes
{
    public static void MapUploads(this IEndpointRouteBuilder routes)
    {
        var uploads = routes.MapGroup("/articles/uploads");
        uploads.MapPost("", async (long size, UploadStore store, CancellationToken cancellation) =>
            Respond(await store.BeginAsync(size, cancellation))
        );
        uploads.MapGet("/{id}", async (string id, UploadStore store, CancellationToken cancellation) =>
            Respond(await store.FindAsync(id, cancellation))
        );
        uploads.MapPatch("/{id}", AppendAsync).WithMetadata(new DisableRequestSizeLimitAttribute());
        uploads.MapDelete("/{id}", async (string id, UploadStore store, CancellationToken cancellation) =>
            await store.DeleteAsync(id, cancellation) is { } problem ? Fail(problem) : Results.NoContent()
        );
        uploads.MapGet("/{id}/content", async (string id, UploadStore store, CancellationToken cancellation) =>
            await store.FindCompleteAsync(id, cancellation) is var file && file.Ok
                ? Results.Stream(store.Open(file.Value), enableRangeProcessing: true)
                : Fail(file.Problem!)
        );
        uploads.MapPost(
            "/{id}/recording",
            async (string id, string? document, RecordingStore store, CancellationToken cancellation) =>
                await store.SaveUploadAsync(id, document, cancellation) is var saved && saved.Ok
                    ? Results.Ok(saved.Value)
                    : Fail(saved.Problem!)
        );
    }

    private static async Task<IResult> AppendAsync(string id, long offset, HttpContext context, UploadStore store)
    {
        var appended = await store.AppendAsync(id, offset, context.Request.Body, context.RequestAborted);
        // The sender reads no response before it has sent everything.
        await context.Request.Body.CopyToAsync(Stream.Null, context.RequestAborted);
        return Respond(appended);
    }

    private static IResult Respond(Result<LooseChunks> file) =>
        file.Ok ? Results.Ok(UploadStore.Describe(file.Value)) : Fail(file.Problem);

    private static IResult Fail(Problem problem) =>
        Results.Problem(problem.Detail, statusCode: problem.Status, extensions: problem.ListFields());
}
