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
                "size is that of the whole file in bytes. When all parts are sent, give the id as the parameter "
                    + "upload of POST /api/recordings or POST /api/imports."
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
            .WithSummary("Read the offset at which an upload continues");
        one.MapPatch("", AppendAsync)
            .RequireSpareDisk()
            .Declare(SectionReach.None, EndpointEffect.Private)
            .WithMetadata(new DisableRequestSizeLimitAttribute())
            .Accepts<byte[]>("application/octet-stream", "*/*")
            .WithSummary("Add the part that starts at offset; each but the last is a multiple of 1,048,576 bytes")
            .ProducesProblem(400)
            .ProducesProblem(409);
        one.MapDelete("", DeleteAsync)
            .Declare(SectionReach.None, EndpointEffect.Private)
            .WithSummary("Cancel an upload");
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
