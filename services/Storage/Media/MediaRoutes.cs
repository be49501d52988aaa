using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Disk;
using Broadsheet.Site.Pictures;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Backup;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Net.Http.Headers;

namespace Broadsheet.Storage.Media;

/// <summary>
/// <c>GET /media/{id}/{name}</c> returns a rendition; the gateway forwards it to readers. The rest is for Ingestion
/// only: <c>GET /articles/media/{id}</c> returns the facts about a medium, <c>PUT
/// /articles/media/{id}?medium={JSON}</c> stores one with the master as its body, and <c>POST
/// /articles/media/{id}/lead</c> creates its renditions as a lead picture. They are below <c>/articles</c>, where the
/// gateway forwards only permanent links.
/// </summary>
internal static class MediaRoutes
{
    /// <summary>Largest master in bytes: more than a PNG of 2,560 x 2,560 pixels with transparency can need.</summary>
    private const int MaxMasterBytes = 40 * 1024 * 1024;

    public const string Id = "{id:regex(^[0-9a-f]{{32}}$)}";

    public static void MapMedia(this IEndpointRouteBuilder routes)
    {
        routes.MapMethods($"/media/{Id}/{{name}}", [HttpMethods.Get, HttpMethods.Head], GetRenditionAsync);
        routes.MapGet($"/articles/media/{Id}", GetMediumAsync);
        routes.MapPost($"/articles/media/{Id}/lead", CreateLeadRenditionsAsync);
        routes.MapPost($"/articles/media/{Id}/kill", PictureKill.KillAsync);
        routes.MapPost("/articles/media/move", MediaMover.HandleAsync);
        routes
            .MapPut($"/articles/media/{Id}", SaveMediumAsync)
            // Not among the first to stop, or an accepted article would lose its pictures.
            .WithMetadata(WritePriority.Normal)
            .WithMetadata(new Microsoft.AspNetCore.Mvc.RequestSizeLimitAttribute(MaxMasterBytes));
    }

    // Finished renditions are served first, so limits and queues never affect them.
    private static async Task<IResult> GetRenditionAsync(
        string id,
        string name,
        HttpContext context,
        IMediaStore store,
        RenditionService renditions,
        RenditionQueue queue,
        IArticleStore articles,
        PictureRules rules,
        CancellationToken cancellation
    )
    {
        if (Rendition.FindByName(name) is not { } rendition)
            return NotFound(
                $"There is no rendition {name}. Use one of the widths {string.Join(", ", Rendition.Widths)}, "
                    + "for example /media/{id}/640.avif."
            );
        if (rules.HasEnded(id) || await IsWithdrawnAsync(id, articles, rules, cancellation))
            return CreateWithdrawnResult(context.Response);
        if (await store.FindRenditionAsync(id, name, cancellation) is { } existing)
        {
            renditions.Uses.Add(id, name);
            return CreateContentResult(id, rendition, existing, context.Response);
        }
        // Only the chosen focal point is cropped, or requests could fill the disk. Old pages may name an earlier one.
        if (rendition.Focus is not null && rules.Find(id)?.Focus is var chosen && rendition.Focus != chosen)
        {
            context.Response.Headers.CacheControl = "no-store";
            return Results.Redirect((rendition with { Focus = chosen }).GetPath(id));
        }
        if (await store.FindAsync(id, cancellation) is not { } medium || !rendition.ExistsFor(medium))
            return await store.FindKilledAsync(id, cancellation) is null
                ? NotFound("There is no such picture, or it is smaller than this width.")
                : PictureKill.Gone;
        // AVIF takes seconds on a busy machine, so its first readers get WebP. Browsers look at the first bytes, not
        // at the name.
        var quick = rendition.Format == "avif" ? rendition with { Format = "webp" } : rendition;
        if (quick != rendition)
        {
            queue.Add(medium, rendition);
            if (await store.FindRenditionAsync(id, quick.Name, cancellation) is { } ready)
                return CreateTemporaryResult(id, quick, ready, context.Response);
        }
        // The gateway sets the client address as the last entry; earlier entries may be forged.
        var client = RenditionService.GetClientKey(
            context.Request.Headers["X-Forwarded-For"].LastOrDefault(),
            context.Connection.RemoteIpAddress
        );
        if (!renditions.TryAdmitClient(client))
            return RetryLater(
                context.Response,
                StatusCodes.Status429TooManyRequests,
                "Your address has requested too many new picture sizes within a minute. Try again in a few seconds."
            );
        if (renditions.IsFull)
            return RetryLater(
                context.Response,
                StatusCodes.Status503ServiceUnavailable,
                "Too many pictures are being resized. Try again in a few seconds."
            );
        // The article may be withdrawn, and the CDN purged, while the request waits for its rendition.
        return await renditions.CreateRenditionAsync(medium, quick, client, cancellation) is not { } created
                ? NotFound("There is no such picture.")
            : rules.HasEnded(id) || await IsWithdrawnAsync(id, articles, rules, cancellation)
                ? CreateWithdrawnResult(context.Response)
            : quick == rendition ? CreateContentResult(id, rendition, created, context.Response)
            : CreateTemporaryResult(id, quick, created, context.Response);
    }

    /// <summary>Whether only withdrawn articles use a picture.</summary>
    public static async Task<bool> IsWithdrawnAsync(
        string id,
        IArticleStore articles,
        PictureRules rules,
        CancellationToken cancellation
    ) => await articles.MediumUses.IsWithdrawnAsync(id, cancellation) && !rules.IsOnPublicPage(id);

    // Not cached, because the picture returns with its article.
    private static ProblemHttpResult CreateWithdrawnResult(HttpResponse response)
    {
        response.Headers.CacheControl = "no-store";
        return PictureKill.Gone;
    }

    // Cloudflare reads the first header, Fastly the second. Gateways purge "site" when they may have missed a purge.
    public static void AddCdnTags(string id, HttpResponse response)
    {
        response.Headers[PageHeaderNames.CacheTag] = PictureKill.GetPageTag(id) + ",site";
        response.Headers["Surrogate-Key"] = PictureKill.GetPageTag(id) + " site";
    }

    // Cache-Control for a picture whose right has an end, else null. Gateways drop it at Expires, by their own clock.
    public static string? LimitToRights(string id, HttpResponse response, TimeSpan longest)
    {
        var services = response.HttpContext.RequestServices;
        if (services.GetRequiredService<PictureRules>().Find(id)?.RightsEnd is not { } end)
            return null;
        response.GetTypedHeaders().Expires = end;
        var left = end - services.GetRequiredService<TimeProvider>().GetUtcNow();
        return $"public, max-age={(int)Math.Clamp(left.TotalSeconds, 0, longest.TotalSeconds)}, must-revalidate";
    }

    private static IResult CreateTemporaryResult(string id, Rendition rendition, byte[] content, HttpResponse response)
    {
        response.Headers.CacheControl = LimitToRights(id, response, TimeSpan.FromMinutes(1)) ?? "public, max-age=60";
        AddCdnTags(id, response);
        return Results.Bytes(content, rendition.MediaType);
    }

    private static IResult CreateContentResult(string id, Rendition rendition, byte[] content, HttpResponse response)
    {
        // The id is derived from the content, so the response never changes.
        response.Headers.CacheControl = LimitToRights(id, response, TimeSpan.FromDays(1))
            ?? "public, max-age=31536000, immutable";
        AddCdnTags(id, response);
        return Results.Bytes(
            content,
            rendition.MediaType,
            enableRangeProcessing: true,
            entityTag: new EntityTagHeaderValue($"\"{id}\"")
        );
    }

    private static ProblemHttpResult RetryLater(HttpResponse response, int status, string detail)
    {
        response.Headers.RetryAfter = "5";
        return TypedResults.Problem(detail, statusCode: status);
    }

    private static async Task<Results<Ok<Medium>, ProblemHttpResult>> GetMediumAsync(
        string id,
        HttpResponse response,
        IMediaStore store,
        [FromServices] PictureReservations reservations,
        CancellationToken cancellation
    )
    {
        if (!await reservations.TryUseAsync(id, cancellation))
            return RetryLater(response, StatusCodes.Status503ServiceUnavailable, "This picture is just expiring.");
        if (await store.FindAsync(id, cancellation) is { } medium)
            return TypedResults.Ok(medium);

        var isKilled = await store.FindKilledAsync(id, cancellation) is not null;
        return isKilled ? PictureKill.Gone : NotFound($"There is no medium {id}.");
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> SaveMediumAsync(
        string id,
        string medium,
        HttpRequest request,
        IMediaStore store,
        [FromServices] WriteJournal journal,
        RenditionQueue renditionQueue,
        CancellationToken cancellation
    )
    {
        if (ParseMedium(medium) is not { } facts || facts.Id != id)
            return TypedResults.Problem(
                "Give the medium's facts as JSON in the parameter medium, with the id of the address.",
                statusCode: StatusCodes.Status400BadRequest
            );
        using var master = new MemoryStream();
        await request.Body.CopyToAsync(master, cancellation);
        if (!RenditionEncoder.IsMaster(facts, master.ToArray()))
            return TypedResults.Problem(
                "The body is not a JPEG, PNG or animated WebP of the size that the parameter medium gives.",
                statusCode: StatusCodes.Status400BadRequest
            );
        if (await store.FindKilledAsync(id, cancellation) is not null)
            return PictureKill.Gone;
        await journal.SaveAsync(store, facts, master.ToArray(), cancellation);
        // Most pictures of a wire are never viewed, and their renditions are several times their size.
        if (facts.IsFromWire is not true)
            renditionQueue.Add(facts);
        return TypedResults.NoContent();
    }

    // Readers who wait for other pictures come first. The work ends when Ingestion stops waiting.
    private static async Task<Results<NoContent, ProblemHttpResult>> CreateLeadRenditionsAsync(
        string id,
        IMediaStore store,
        RenditionService renditions,
        CancellationToken cancellation
    )
    {
        if (await store.FindAsync(id, cancellation) is not { } medium)
            return NotFound($"There is no medium {id}.");
        foreach (var rendition in Rendition.GetLeadRenditions(medium.Width, medium.Height))
            await renditions.CreateWhenIdleAsync(medium, rendition, cancellation);
        return TypedResults.NoContent();
    }

    private static Medium? ParseMedium(string medium)
    {
        try
        {
            return JsonSerializer.Deserialize<Medium>(medium, JsonDefaults.Options);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static ProblemHttpResult NotFound(string detail) =>
        TypedResults.Problem(detail, statusCode: StatusCodes.Status404NotFound);
}
