using Broadsheet.Api;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Site.Urls;
using Broadsheet.Text;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Publication.Library;

/// <summary>Endpoints for videos, audio files and documents. A client uploads one, and uses its URL.</summary>
internal static class RecordingsApi
{
    private static readonly ApiParameter UploadParameter = new(
        "upload",
        "The `id` of a complete upload from `POST /api/uploads`, in place of the body."
    );

    public static void MapRecordings(this RouteGroupBuilder api)
    {
        api.MapPost("/recordings", PostAsync)
            .RequireSpareDisk()
            .Declare(SectionReach.None, EndpointEffect.Private)
            .WithMetadata(new DisableRequestSizeLimitAttribute())
            .Accepts<byte[]>(isOptional: true, "video/mp4", "video/webm", "audio/mpeg", "*/*")
            .Audit("media.uploaded", (Recording file) => file.Id)
            .WithSummary("Upload a video or an audio file")
            .WithDescription(
                $"Send a file of at most {Recording.MaxBytes >> 30} GB as the body; its type is detected. Put the "
                    + "response's `url` in `videos[].address` or `audio[].address` at once. With `isPending`, it plays "
                    + "when the conversion has ended: `GET /api/media/{id}` has the progress. A file that is no "
                    + "recording gets 415, and so does anything but MP4, M4A, WebM and MP3 on a site without a "
                    + "Transcoder. A damaged or truncated file gets 422. A Transcoder reads MP4, QuickTime, Matroska, "
                    + "WebM, MXF, MPEG streams, AVI, ASF, FLV, DV, Ogg, WAV, AIFF, CAF, FLAC, MP3, AAC, AC-3 and AMR, "
                    + "up to 8K. It copies what browsers play, and otherwise makes H.264 and AAC without HDR. Video "
                    + "gets a poster, and above 480p a copy at 360p. MP3, Ogg and MPEG streams do not state their "
                    + "length, so a truncated one is published as far as it goes."
            )
            .WithMetadata(new ApiParameter("name", "The file's name in the media library."), UploadParameter)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(413)
            .ProducesProblem(415)
            .ProducesProblem(422)
            .ProducesProblem(503);
        api.MapPost("/media/documents", PostAsync)
            .RequireSpareDisk()
            .Declare(SectionReach.None, EndpointEffect.Private)
            .WithMetadata(new DisableRequestSizeLimitAttribute())
            .Accepts<byte[]>(isOptional: true, "application/pdf", "*/*")
            .Audit("media.uploaded", (Recording file) => file.Id)
            .WithSummary("Upload a PDF or an office document")
            .WithDescription(
                "Send a PDF, Word, Excel, PowerPoint, OpenDocument, CSV or TXT file of at most "
                    + $"{Recording.MaxDocumentBytes >> 20} MB as the body. The content decides the type, and any other "
                    + "gets 415. Link to the response's `url` in the body of an article or a page."
            )
            .WithMetadata(
                new ApiParameter(
                    "name",
                    "The file's name, which also goes into its URL; by default `document`. That of a text file must "
                        + "end in `.csv` or `.txt`."
                ),
                UploadParameter
            )
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(413)
            .ProducesProblem(415)
            .ProducesProblem(422)
            .ProducesProblem(503);
        api.MapConversions();
        api.MapSubtitles();
        api.MapDelete("/recordings/{id}", DeleteAsync)
            .Audit("media.deleted")
            .WithSummary("Delete a video, an audio file or a document, also if articles use it")
            .WithDescription(
                "Its players and links leave all articles, posts and pages. This cannot be undone. "
                    + "`DELETE /api/media/{id}` deletes a file only if nothing uses it. A key with a "
                    + "section limit needs access to all articles that use the file."
            )
            .ProducesProblem(404)
            .ProducesProblem(503);
    }

    private static async Task<Results<Created<Recording>, ProblemHttpResult>> PostAsync(
        HttpRequest request,
        string? name,
        string? upload,
        MediaClient media,
        UploadClient uploads,
        MediaCatalog catalog
    )
    {
        if (upload is not null && request.ContentLength > 0)
            return Upload.WithBody.ToHttpResult();
        var isDocument = request.Path.StartsWithSegments("/api/media");
        var document = isDocument ? PlainText.ToLine(name, MediaEntry.MaxName) ?? "document" : null;
        if (isDocument && request.ContentLength > Recording.MaxDocumentBytes)
            return Recording.DocumentTooLarge.ToHttpResult();
        if (request.ContentLength > Recording.MaxBytes)
            return Recording.TooLarge.ToHttpResult();
        var stored = await (
            upload is null
                ? media.UploadRecordingAsync(request.Body, request.HttpContext.RequestAborted, document)
                : uploads.SaveRecordingAsync(upload, document, request.HttpContext.RequestAborted)
        );
        if (stored.Value is not { } recording)
            return stored.Problem!.ToHttpResult();
        if (Slug.Create(Path.GetFileNameWithoutExtension(document ?? "")) is { Length: > 0 } words)
            recording = recording with { Name = words };
        await catalog.AddAsync(
            new()
            {
                Id = recording.Id,
                Kind =
                    isDocument ? MediaKind.Document
                    : recording.IsVideo() ? MediaKind.Video
                    : MediaKind.Audio,
                FileName = name,
                Url = recording.Url,
                Type = recording.Type,
                Size = recording.Size,
                Duration = recording.Duration,
                Width = recording.Width,
                Height = recording.Height,
            },
            request.HttpContext.RequestAborted
        );
        return TypedResults.Created(recording.Url, recording);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteAsync(
        string id,
        HttpRequest request,
        MediaLibrary library,
        MediaClient media,
        MediaCatalog catalog,
        CancellationToken cancellation
    )
    {
        if (await library.CheckUsesAsync(id, RequestActor.GetSections(request), cancellation) is { } refusal)
            return refusal.ToHttpResult();
        var problem = await media.DeleteRecordingAsync(id, cancellation);
        // After a crash the entry may have outlived its file.
        if (
            problem is null or { Status: StatusCodes.Status404NotFound }
            && await catalog.FindAsync(id, cancellation) is { Kind: not MediaKind.Picture }
        )
            await library.RemoveAsync(id, cancellation);
        return problem is null ? TypedResults.NoContent() : problem.ToHttpResult();
    }
}
