using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Media;
using MassTransit;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Net.Http.Headers;

namespace Broadsheet.Storage.Recordings;

/// <summary>Serves recordings to readers, with ranges. The routes below <c>/articles</c> are for Ingestion.</summary>
internal static class RecordingRoutes
{
    public static void MapRecordings(this IEndpointRouteBuilder routes)
    {
        routes.MapMethods(
            "/media/{id:regex(^[0-9a-f]{{32}}$)}/{kind:regex(^(video|audio)$)}.{extension}",
            [HttpMethods.Get, HttpMethods.Head],
            ServeAsync
        );
        routes.MapPost("/articles/recordings", SaveAsync).WithMetadata(new DisableRequestSizeLimitAttribute());
        routes.MapDelete("/articles/recordings/{id}", DeleteAsync);
        routes.MapUploads();
    }

    private static async Task<IResult> ServeAsync(
        string id,
        HttpContext context,
        RecordingStore store,
        IArticleStore articles,
        PictureRules rules,
        CancellationToken cancellation
    )
    {
        if (await store.FindAsync(id, cancellation) is not { } stored || stored.Facts.Url != context.Request.Path)
            return Results.Problem("There is no such recording.", statusCode: StatusCodes.Status404NotFound);
        if (rules.HasEnded(id) || await articles.MediumUses.IsWithdrawnAsync(id, cancellation))
        {
            // Not cached, because the recording returns with its article.
            context.Response.Headers.CacheControl = "no-store";
            return Results.Problem("This recording has been taken down.", statusCode: StatusCodes.Status410Gone);
        }
        context.Response.Headers.CacheControl = MediaRoutes.LimitToRights(id, context.Response, TimeSpan.FromDays(1))
            ?? "public, max-age=31536000, immutable";
        MediaRoutes.AddCdnTags(id, context.Response);
        return Results.Stream(
            store.Open(stored),
            stored.Facts.Type,
            entityTag: new EntityTagHeaderValue($"\"{id}\""),
            enableRangeProcessing: true
        );
    }

    private static async Task<IResult> SaveAsync(HttpContext context, RecordingStore store) =>
        await store.SaveAsync(context.Request.Body, context.RequestAborted) is var saved && saved.Ok
            ? Results.Ok(saved.Value)
            : Results.Problem(saved.Problem.Detail, statusCode: saved.Problem.Status);

    private static async Task<IResult> DeleteAsync(
        string id,
        RecordingStore store,
        IBus bus,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        if (!await store.DeleteAsync(id, cancellation))
            return Results.Problem("There is no such recording.", statusCode: StatusCodes.Status404NotFound);
        string[] tags = [PictureKill.GetPageTag(id)];
        await bus.PublishCancellableAsync(new PagesChanged { Tags = tags, ChangedAt = time.Now() }, cancellation);
        return Results.NoContent();
    }
}
