using Broadsheet.Contracts;
using Broadsheet.Ingestion.Access;
using Broadsheet.Ingestion.Intake.Pictures;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>Endpoints for video and audio files. A client uploads one, and uses its URL in articles.</summary>
internal static class RecordingsApi
{
    public static void MapRecordings(this RouteGroupBuilder api)
    {
        api.MapPost("/recordings", PostAsync)
            .WithMetadata(new DisableRequestSizeLimitAttribute())
            .Accepts<byte[]>("video/mp4", "video/webm", "audio/mpeg", "*/*")
            .WithSummary("Upload a video or an audio file")
            .WithDescription(
                "Send an MP4, WebM or MP3 file of at most 8 GB as the body; its type is detected. It is not "
                    + "transcoded. The response's url goes in videos[].address or audio[].address, beside its type, "
                    + "size and duration. The parameter name is the file's name in the media library."
            )
            .ProducesProblem(413)
            .ProducesProblem(415)
            .ProducesProblem(422)
            .ProducesProblem(503);
        api.MapDelete("/recordings/{id}", DeleteAsync)
            .RequireScope(KeyScope.Kill)
            .WithSummary("Delete a video or an audio file, also if articles use it")
            .ProducesProblem(404)
            .ProducesProblem(503);
    }

    private static async Task<Results<Created<Recording>, ProblemHttpResult>> PostAsync(
        HttpRequest request,
        string? name,
        RecordingUploader uploader
    )
    {
        if (request.ContentLength > Recording.MaxBytes)
            return Recording.TooLarge.ToHttpResult();
        var stored = await uploader.UploadAsync(request.Body, request.HttpContext.RequestAborted);
        return stored.Ok ? TypedResults.Created(stored.Value.Url, stored.Value) : stored.Problem.ToHttpResult();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteAsync(
        string id,
        RecordingUploader uploader,
        CancellationToken cancellation
    ) =>
        await uploader.DeleteAsync(id, cancellation) is { } problem ? problem.ToHttpResult() : TypedResults.NoContent();
}
