using Broadsheet.Api;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Hosting.Disk;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Publication.Library;

/// <summary>Endpoints for the conversions and the originals of recordings that the site has already.</summary>
internal static class ConversionsApi
{
    public static void MapConversions(this RouteGroupBuilder api)
    {
        api.MapPost("/recordings/{id}/conversion", RetryAsync)
            .RequireSpareDisk()
            .Declare(SectionReach.None, EndpointEffect.Private)
            .WithSummary("Queue a recording whose conversion has failed or never ran")
            .WithDescription(
                "The conversion runs in the background, and `GET /api/media/{id}` shows its progress. A file that "
                    + "would lose content which readers get now is rejected with 409; convert it again with "
                    + "`allowLoss`."
            )
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(503);
        api.MapPost(
                "/recordings/conversions",
                (string? after, bool? allowLoss, MediaClient media, CancellationToken cancellation) =>
                    RespondAsync(media.PrepareRecordingsAsync(after, allowLoss == true, cancellation))
            )
            .RequireSpareDisk()
            .RequireScope(KeyScope.Operate)
            .Declare(SectionReach.Site)
            .WithSummary(
                "Queue some recordings that were never prepared; repeat with after=NEXT until there is no next"
            )
            .WithDescription(
                "Use it for the recordings that an earlier release stored. `GET` on this URL shows the remaining work."
            )
            .WithMetadata(
                new ApiParameter("after", "The `next` of the previous response. Leave it out to begin."),
                new ApiParameter(
                    "allowLoss",
                    "With `true`, files that would lose more than their location are queued too. By default they are "
                        + "held."
                )
            )
            .ProducesProblem(503);
        api.MapGet("/recordings/conversions", (MediaClient media, CancellationToken cancellation) =>
                RespondAsync(media.ReportConversionsAsync(cancellation))
            )
            .RequireScope(KeyScope.Operate)
            .Declare(SectionReach.Site)
            .WithSummary("Count the pending conversions, and list the failed ones")
            .WithDescription(
                "It gives the problems of the first hundred failures. Retry one with `POST "
                    + "/api/recordings/{id}/conversion`."
            )
            .ProducesProblem(503);
        api.MapGet("/recordings/conversions/held", ListHeldAsync)
            .Paged(new HostPaging())
            .RequireScope(KeyScope.Operate)
            .Declare(SectionReach.Site)
            .WithSummary("List the earlier recordings that are not converted, because they would lose content")
            .WithDescription(
                "To accept the loss for one, send `allowLoss` to `POST /api/recordings/{id}/reconversion`."
            )
            .ProducesProblem(503);
        MapOriginals(api.MapGroup("/recordings/{id}").ProducesProblem(503));
    }

    private static void MapOriginals(RouteGroupBuilder one)
    {
        one.MapPost("/reconversion", ReconvertAsync)
            .RequireSpareDisk()
            .Accepts<ReconversionOrder>(isOptional: true, "application/json")
            .Audit("media.reconverted")
            .WithSummary("Convert a recording again from its original, with other sound tracks if you name them")
            .WithDescription(
                "Without a body, the last choice of tracks stays. The result gets a new `playback.path`, and the URLs "
                    + "of earlier results redirect to it. The response is 409 while a conversion runs, and 410 if the "
                    + "original is needed and gone. A file with `source.atRisk` needs `allowLoss`."
            )
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(410);
        one.MapGet("/subtitles/{number:int}", ReadSubtitlesAsync)
            .WithSummary("Read subtitles that were embedded in a recording, for videos[].captions[].text")
            .WithDescription(
                "The response has the track as WebVTT, and changes no article. A key with a section limit needs access "
                    + "to all articles that use the recording."
            )
            .ProducesProblem(404)
            .ProducesProblem(413)
            .ProducesProblem(422);
        one.MapGet("/original", DownloadAsync)
            .RequireScope(KeyScope.Operate)
            .Declare(SectionReach.Site)
            .WithSummary("Download a recording as it was uploaded, with its location")
            .WithDescription(
                "The file still has the metadata that readers do not get. `source.hasOriginal` in `GET "
                    + "/api/media/{id}` tells whether the site has kept it."
            )
            .Produces<byte[]>(contentType: "application/octet-stream")
            .ProducesProblem(404);
        one.MapPost(
                "/recovery",
                (string id, bool? dryRun, HttpRequest request, MediaClient media, CancellationToken cancellation) =>
                    RespondAsync(media.RecoverAsync(id, request.Body, dryRun == true, cancellation))
            )
            .RequireSpareDisk()
            .RequireScope(KeyScope.Operate)
            .Declare(SectionReach.Site)
            .WithMetadata(new DisableRequestSizeLimitAttribute())
            .Accepts<byte[]>("application/octet-stream", "*/*")
            .WithSummary("Send a recording's file from a backup, to get back what release 0.5 removed from it")
            .WithDescription(
                "The parts in the response, such as subtitles, tags and further sound tracks, become public again at "
                    + "the same URL. The location stays removed. A recording that has lost nothing stays as it is."
            )
            .WithMetadata(
                new ApiParameter(
                    "dryRun",
                    "With `true`, the response lists the parts and nothing changes. By default they are recovered."
                )
            )
            .ProducesProblem(422);
    }

    private static async Task<Results<Ok<List<HeldRecording>>, ProblemHttpResult>> ListHeldAsync(
        MediaClient media,
        MediaCatalog catalog,
        CancellationToken cancellation
    )
    {
        var held = await media.ListHeldRecordingsAsync(cancellation);
        if (!held.Ok)
            return held.Problem.ToHttpResult();
        var entries = await catalog.FindAllAsync(held.Value.Select(recording => recording.Id), cancellation);
        var named = held.Value.Select(one => one with { FileName = entries.GetValueOrDefault(one.Id)?.FileName });
        return TypedResults.Ok(named.ToList());
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> ReconvertAsync(
        string id,
        HttpRequest request,
        MediaLibrary library,
        MediaClient media,
        CancellationToken cancellation
    )
    {
        var order = await RequestBody.ReadOptionalJsonAsync<ReconversionOrder>(request);
        var problem = await library.CheckUsesAsync(id, RequestActor.GetSections(request), cancellation)
            ?? order.Problem
            ?? await media.ReconvertAsync(id, order.Value!, cancellation);
        return problem is null ? TypedResults.NoContent() : problem.ToHttpResult();
    }

    private static async Task<Results<Ok<Subtitles>, ProblemHttpResult>> ReadSubtitlesAsync(
        string id,
        int number,
        HttpRequest request,
        MediaLibrary library,
        MediaClient media,
        CancellationToken cancellation
    )
    {
        // They are unpublished words of the articles that have the recording.
        if (await library.CheckUsesAsync(id, RequestActor.GetSections(request), cancellation) is { } refusal)
            return refusal.ToHttpResult();
        var track = await media.ReadSubtitlesAsync(id, number, cancellation);
        var read = track.Then(found => CaptionParser.Read(found.Text!));
        return read.Ok ? TypedResults.Ok(read.Value) : read.Problem.ToHttpResult();
    }

    private static async Task<Results<FileStreamHttpResult, ProblemHttpResult>> DownloadAsync(
        string id,
        HttpResponse response,
        MediaClient media,
        MediaCatalog catalog,
        CancellationToken cancellation
    )
    {
        var original = await media.OpenOriginalAsync(id, cancellation);
        if (!original.Ok)
            return original.Problem.ToHttpResult();
        response.RegisterForDispose(original.Value);
        var name = (await catalog.FindAsync(id, cancellation))?.FileName ?? id;
        response.ContentLength = original.Value.Content.Headers.ContentLength;
        var content = await original.Value.Content.ReadAsStreamAsync(cancellation);
        return TypedResults.Stream(content, "application/octet-stream", name);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RetryAsync(
        string id,
        MediaClient media,
        CancellationToken cancellation
    ) =>
        await media.RetryConversionAsync(id, cancellation) is { } problem
            ? problem.ToHttpResult()
            : TypedResults.NoContent();

    private static async Task<Results<Ok<T>, ProblemHttpResult>> RespondAsync<T>(Task<Result<T>> request)
        where T : class
    {
        var result = await request;
        return result.Ok ? TypedResults.Ok(result.Value) : result.Problem.ToHttpResult();
    }
}
