using Broadsheet.Api;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Storage;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Library;

/// <summary>The endpoints that search the media library, and read and change its files.</summary>
internal static class LibraryApi
{
    private const string FilePath = "/media/{id:length(32)}";

    public static void AddLibrary(this WebApplicationBuilder builder, string service)
    {
        builder.Services.AddDocuments(service, MediaEntry.Schema, remove: RemoveRestoredAsync);
        builder.Services.AddDocuments(service, CatalogBackfill.Schema);
        builder.Services.AddSingleton<MediaCatalog>().AddSingleton<MediaLibrary>().AddSingleton<PictureUploader>();
        builder.Services.AddSingleton<PictureCataloguer>().AddJob<CatalogBackfill>();
        builder.Services.AddSingleton<PicturesAttached>(services =>
            services.GetRequiredService<PictureCataloguer>().AddAsync
        );
    }

    public static void MapLibrary(this RouteGroupBuilder api)
    {
        api.MapGet("/media", ListAsync)
            .WithSummary("Search the media library: pictures, videos, sound files and documents, the newest first")
            .WithDescription(
                "Without parameters it lists all files. A key with a section limit gets only those that its sections "
                    + "may see."
            )
            .WithMetadata(
                new ApiParameter(
                    "q",
                    "Words or parts of words in the file name, caption, credit, alt or keywords, or a file's id; at "
                        + "most 200 characters."
                ),
                new ApiParameter("kind", "`picture`, `video`, `audio` or `document`. By default all are listed."),
                new ApiParameter(
                    "filter",
                    "`no-alt` for pictures without alternative text, `rights-ending` for files whose right ends at "
                        + "any later time, or `rights-ended`."
                )
            )
            .Paged(new StorePaging(DefaultLimit: 50, MaxLimit: 500, "[0-9]{17}[0-9a-f]{32}"))
            .Produces<MediaListPage>()
            .ProducesProblem(400)
            .ProducesProblem(503);
        api.MapGet(FilePath, async (string id, HttpRequest request, MediaLibrary library) =>
                Respond(await FindAsync(id, request, library))
            )
            .WithSummary("Read a file of the media library")
            .WithDescription(
                "The response has the file's details, and its `url` has the content. For a recording it also shows "
                    + "`playback`, `source`, `omissions` and any unfinished `conversion`."
            )
            .SendsETag()
            .Produces<MediaItem>()
            .ProducesProblem(404)
            .ProducesProblem(503);
        api.MapPatch(FilePath, PatchAsync)
            .Declare(SectionReach.Handler, EndpointEffect.Private)
            .Accepts<MediaPatch>("application/merge-patch+json", "application/json")
            .Audit("media.changed")
            .WithSummary("Change the words, the focal point or the end of the right of a file (RFC 7396)")
            .WithDescription(
                "Null clears a field, and an empty `alt` marks a picture as decorative. `focus` and `rightsEnd` change "
                    + "every page with the file, so the key must reach all its uses and must not be reviewed."
            )
            .WithMetadata(ApiParameter.IfMatch)
            .SendsETag()
            .Produces<MediaItem>()
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(503);
        api.MapGet(FilePath + "/uses", ListUsesAsync)
            .WithSummary("List the articles, fronts and pages that use a file")
            .WithDescription(
                $"The newest articles come first. Without `limit`, it has only {MediumUse.MostListed} of them, and "
                    + "`hasMore` tells of further ones. With it, the pages reach all within the key's sections."
            )
            .Paged(new HostPaging("articles", Key: "articleId"))
            .Produces<MediaUseReport>()
            .ProducesProblem(404)
            .ProducesProblem(503);
        api.MapGet(FilePath + "/preview", PreviewAsync)
            .WithSummary("Read a picture as JPEG, also one that readers cannot load")
            .WithDescription(
                "Use it to show editors a picture whose right has ended, or that only withdrawn articles use."
            )
            .Produces<byte[]>(contentType: "image/jpeg")
            .ProducesProblem(404)
            .ProducesProblem(503);
    }

    private static async Task<IResult> ListAsync(
        HttpRequest request,
        PageQuery page,
        MediaLibrary library,
        CancellationToken cancellation
    )
    {
        var query = MediaQuery.Parse(request.Query, page.After, page.Limit);
        if (!query.Ok)
            return query.Problem.ToHttpResult();
        return Results.Ok(await library.ListAsync(query.Value, RequestActor.GetSections(request), cancellation));
    }

    private static async Task<IResult> PatchAsync(
        string id,
        HttpRequest request,
        MediaLibrary library,
        SiteRecordStore store,
        IOptions<SiteOptions> site
    )
    {
        if (EntityVersion.Parse(request.Headers.IfMatch) is not { } version)
            return new Problem("If-Match: send the ETag of GET /api/media/{id} as it was.").ToHttpResult();
        var parsed = (await RequestBody.ReadBytesAsync(request)).Then(json =>
            MediaPatch.Parse(json, site.Value.FindZone())
        );
        var found = await FindAsync(id, request, library);
        if (parsed.Value is not { } patch || !found.Ok)
            return (found.Problem ?? parsed.Problem!).ToHttpResult();
        if (patch.Focus is not null && found.Value.Kind != MediaKind.Picture)
            return new Problem("focus: only a picture has one. Leave it out.").ToHttpResult();
        if (patch.ChangesRule() && await CheckRuleChangeAsync(found.Value, request, library) is { } refusal)
            return refusal.ToHttpResult();

        // The entry's version guards both writes. A client that goes away must not leave only the first.
        var sections = RequestActor.GetSections(request);
        var edited = await library.EditAsync(id, version, patch, sections, CancellationToken.None);
        if (!edited.Ok)
            return edited.Problem.ToHttpResult();
        if (patch.ChangesRule())
            await store.UpdateAsync<PictureRule>(
                SiteRecordKinds.Picture,
                id,
                rule => patch.ApplyTo(rule, edited.Value.Focus),
                CancellationToken.None
            );
        return Respond(await FindAsync(id, request, library));
    }

    // A rule changes every page with the picture, so the key must be allowed to change all of them.
    private static async Task<Problem?> CheckRuleChangeAsync(MediaItem item, HttpRequest request, MediaLibrary library)
    {
        if (RequestActor.IsReviewed(request))
            return new Problem("All that this key sends is reviewed, so it cannot change focus or rightsEnd.", 403);
        return await library.CheckUsesAsync(
            item.Id,
            RequestActor.GetSections(request),
            request.HttpContext.RequestAborted
        );
    }

    private static async Task<IResult> ListUsesAsync(string id, HttpRequest request, MediaLibrary library)
    {
        if ((await FindAsync(id, request, library)).Problem is { } missing)
            return missing.ToHttpResult();
        var sections = RequestActor.GetSections(request);
        var uses = await library.ListUsesAsync(
            id,
            sections,
            request.HttpContext.RequestAborted,
            HostPaging.IsRequested(request)
        );
        return uses.Ok ? Results.Ok(uses.Value) : uses.Problem.ToHttpResult();
    }

    private static async Task<IResult> PreviewAsync(
        string id,
        HttpContext context,
        MediaLibrary library,
        StorageClient storage
    )
    {
        if ((await FindAsync(id, context.Request, library)).Problem is { } missing)
            return missing.ToHttpResult();
        await storage.ForwardPreviewAsync(context, id);
        return Results.Empty;
    }

    private static Task<Result<MediaItem>> FindAsync(string id, HttpRequest request, MediaLibrary library) =>
        library.FindAsync(id, RequestActor.GetSections(request), request.HttpContext.RequestAborted);

    private static IResult Respond(Result<MediaItem> item) =>
        item.Ok ? Results.Ok(item.Value) : item.Problem.ToHttpResult();

    // A deleted picture leaves no record in a backup but its missing entry. Files that the backup still has are
    // restored after the removals, and one that an article of this site uses stays.
    private static async Task RemoveRestoredAsync(IServiceProvider services, string id, CancellationToken cancellation)
    {
        var problem = await services.GetRequiredService<MediaClient>().DeleteUnusedAsync(id, cancellation);
        if (problem is { Status: not StatusCodes.Status409Conflict })
            throw new OutageException(problem);
        await services.GetRequiredService<MediaCatalog>().RemoveAsync(id, cancellation);
    }
}
