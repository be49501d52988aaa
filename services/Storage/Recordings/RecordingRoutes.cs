using Broadsheet.Contracts;
using Broadsheet.Site.Pictures;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Media;
using Broadsheet.Storage.Recordings.Conversions;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Net.Http.Headers;

namespace Broadsheet.Storage.Recordings;

/// <summary>Serves recordings and documents, with ranges. Routes below <c>/articles</c> are for Ingestion.</summary>
internal static class RecordingRoutes
{
    public static void MapRecordings(this IEndpointRouteBuilder routes)
    {
        var extensions = string.Join('|', Recording.DocumentTypes.Keys);
        routes.MapMethods(
            $"/media/{MediaRoutes.Id}/{{name}}.{{extension:regex(^(mp4|webm|mp3|m4a|{extensions})$)}}",
            [HttpMethods.Get, HttpMethods.Head],
            ServeAsync
        );
        routes.MapPost("/articles/recordings", SaveAsync).WithMetadata(new DisableRequestSizeLimitAttribute());
        routes.MapDelete("/articles/recordings/{id}", DeleteAsync);
        routes.MapUploads();
        routes.MapConversions();
        routes.MapOriginals();
    }

    private static async Task<IResult> ServeAsync(
        string id,
        string extension,
        HttpContext context,
        RecordingStore store,
        IArticleStore articles,
        PictureRules rules,
        CancellationToken cancellation
    )
    {
        var files = await store.FindAsync(id, cancellation);
        var documentExtension = files?.First.Facts.FindDocumentExtension();
        var stored = documentExtension is null ? files?.Resolve(context.Request.Path.Value!) : files!.First;
        if (stored is null || (documentExtension ?? extension) != extension)
        {
            // Not cached, because a recording that is being converted has its URL already.
            context.Response.Headers.CacheControl = "no-store";
            return Results.Problem("There is no such file.", statusCode: StatusCodes.Status404NotFound);
        }
        if (rules.HasEnded(id) || await MediaRoutes.IsWithdrawnAsync(id, articles, rules, cancellation))
        {
            // Not cached, because the recording returns with its article.
            context.Response.Headers.CacheControl = "no-store";
            return Results.Problem("This file has been taken down.", statusCode: StatusCodes.Status410Gone);
        }
        if (documentExtension is null && stored.GetPath() != context.Request.Path)
        {
            // Not cached, because the next conversion changes the target.
            context.Response.Headers.CacheControl = "no-store";
            return Results.Redirect(stored.GetPath());
        }
        context.Response.Headers.CacheControl = MediaRoutes.LimitToRights(id, context.Response, TimeSpan.FromDays(1))
            ?? "public, max-age=31536000, immutable";
        MediaRoutes.AddCdnTags(id, context.Response);
        // A PDF can hold script. A download is opened apart from the site's origin, and from editors' sessions.
        if (documentExtension is not null)
            context.Response.Headers.ContentDisposition = "attachment";
        return Results.Stream(
            store.Open(stored),
            stored.Facts.Type,
            entityTag: new EntityTagHeaderValue($"\"{id}\""),
            enableRangeProcessing: true
        );
    }

    private static async Task<IResult> SaveAsync(
        string? document,
        bool? isBacklog,
        HttpContext context,
        RecordingStore store
    ) =>
        await store.SaveAsync(context.Request.Body, document, context.RequestAborted, isBacklog == true) is var saved
        && saved.Ok
            ? Results.Ok(saved.Value)
            : Results.Problem(
                saved.Problem.Detail,
                statusCode: saved.Problem.Status,
                extensions: saved.Problem.ListFields()
            );

    private static async Task<IResult> DeleteAsync(
        string id,
        RecordingStore store,
        RecordingRemover remover,
        FileUnlinker unlinker,
        CancellationToken cancellation
    )
    {
        if (!Rendition.IsMediumId(id) || await store.FindAnyAsync(id, cancellation) is null)
            return Results.Problem("There is no such recording.", statusCode: StatusCodes.Status404NotFound);
        // First, because a request that is repeated after a failure no longer finds a deleted file.
        await unlinker.UnlinkAsync(id, cancellation);
        await remover.RemoveAsync(id, CancellationToken.None);
        return Results.NoContent();
    }
}
