using Broadsheet.Api;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Publication.Library;

/// <summary>Endpoints that take a recording or an export in parts.</summary>
internal static class UploadsApi
{
    public static void MapUploads(this RouteGroupBuilder api)
    {
        api.MapPost("/uploads", BeginAsync)
            .RequireSpareDisk()
            .Declare(SectionReach.None, EndpointEffect.Private)
            .WithSummary("Begin to upload a recording or an export in parts")
            .WithDescription(
                "Send the parts to the URL in `Location`. Then give the `id` as the parameter `upload` of `POST "
                    + "/api/recordings`, `/api/media/documents` or `/api/imports`. An upload expires a day after its "
                    + "last part. A recording gets another id in parts than in one request, so a file that is sent "
                    + "both ways is stored twice."
            )
            .WithMetadata(
                new ApiParameter(
                    "size",
                    $"The size of the whole file in bytes, which must be given. Over {Recording.MaxBytes >> 30} GB it "
                        + "gets 413."
                )
            )
            .ProducesProblem(400)
            .ProducesProblem(413)
            .ProducesProblem(503);
        var one = api.MapGroup("/uploads/{id}").ProducesProblem(404).ProducesProblem(503);
        one.MapGet("", (string id, UploadClient uploads, CancellationToken cancellation) =>
                RespondAsync(uploads.FindAsync(id, cancellation))
            )
            .Declare(SectionReach.None, EndpointEffect.Private)
            .RequireScope(KeyScope.Write)
            .WithSummary("Read the offset at which an upload continues")
            .WithDescription(
                "Call it after a part has failed. The upload is complete when `offset` equals `size`. One that was "
                    + "used or cancelled, or has expired, gets 404."
            );
        one.MapPatch("", AppendAsync)
            .RequireSpareDisk()
            .Declare(SectionReach.None, EndpointEffect.Private)
            .WithMetadata(new DisableRequestSizeLimitAttribute())
            .Accepts<byte[]>("application/octet-stream", "*/*")
            .WithSummary("Add the part that starts at offset; each but the last is a multiple of 1,048,576 bytes")
            .WithDescription(
                "Send one part at a time, in order; the response has the next `offset`. A part of the wrong size gets "
                    + "400, but its whole megabytes before the fault are kept. Parts that overlap get 409 and discard "
                    + "the upload."
            )
            .WithMetadata(
                new ApiParameter(
                    "offset",
                    "The position of the part's first byte in the file; by default 0. Any other than the upload's "
                        + "`offset` gets 409."
                )
            )
            .ProducesProblem(400)
            .ProducesProblem(409);
        one.MapDelete("", DeleteAsync)
            .Declare(SectionReach.None, EndpointEffect.Private)
            .WithSummary("Cancel an upload")
            .WithDescription(
                "The stored parts are deleted. Without this request, they expire a day after the last one."
            );
    }

    private static async Task<Results<Created<Upload>, ProblemHttpResult>> BeginAsync(
        long? size,
        UploadClient uploads,
        CancellationToken cancellation
    ) =>
        await uploads.BeginAsync(size ?? 0, cancellation) is var begun && begun.Ok
            ? TypedResults.Created($"/api/uploads/{begun.Value.Id}", begun.Value)
            : begun.Problem!.ToHttpResult();

    private static Task<Results<Ok<Upload>, ProblemHttpResult>> AppendAsync(
        string id,
        long? offset,
        HttpContext context,
        UploadClient uploads
    ) => RespondAsync(uploads.AppendAsync(id, offset ?? 0, context.Request.Body, context.RequestAborted));

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteAsync(
        string id,
        UploadClient uploads,
        CancellationToken cancellation
    ) => await uploads.DeleteAsync(id, cancellation) is { } problem ? problem.ToHttpResult() : TypedResults.NoContent();

    private static async Task<Results<Ok<Upload>, ProblemHttpResult>> RespondAsync(Task<Result<Upload>> outcome) =>
        await outcome is var result && result.Ok ? TypedResults.Ok(result.Value) : result.Problem!.ToHttpResult();
}
