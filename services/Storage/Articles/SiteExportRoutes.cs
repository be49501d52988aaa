using Broadsheet.Contracts;
using Broadsheet.Site.Pictures;
using Broadsheet.Storage.LivePosts;
using Broadsheet.Storage.Media;
using Broadsheet.Storage.Recordings;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Gives Ingestion the articles and files for the site's export, also those that readers do not get. The gateway does
/// not forward these routes.
/// </summary>
internal static class SiteExportRoutes
{
    private const int PageSize = 100;

    public static void MapSiteExport(this IEndpointRouteBuilder routes)
    {
        routes.MapGet(ExportedArticlePage.Path, ReadPageAsync);
        routes.MapGet($"/articles/media/{MediaRoutes.Id}/file", ReadFileAsync);
        routes.MapGet($"/articles/media/{MediaRoutes.Id}/poster", ReadPictureAsync);
    }

    private static async Task<IResult> ReadPageAsync(
        string? after,
        IArticleStore store,
        ILivePostStore posts,
        ArticleEditor editor,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        var start = new ExportCursor(IsInPosts: false, DateTimeOffset.UnixEpoch, "");
        var cursor = after is null ? start : ExportCursor.Parse(after);
        if (cursor is null)
            return Results.Problem("after: give the field next of the previous page.", statusCode: 400);

        var page = await store.FindStoredAfterAsync(cursor.StoredAt, cursor.Id, PageSize, cancellation);
        var articles = new List<ExportedArticle>();
        foreach (var stored in page.Where(stored => !stored.Article.IsForgotten() && !stored.Article.IsExpired()))
        {
            var current = await editor.UpgradeAsync(stored, cancellation);
            articles.Add(await DescribeAsync(current, store, posts, time.Now(), cancellation));
        }
        var next = page is [.., var last] ? start with { StoredAt = last.StoredAt, Id = last.Id } : null;
        var counts = after is null ? await store.CountArticlesAsync(time.Now(), cancellation) : null;
        return Results.Json(new ExportedArticlePage(articles, next?.ToString(), counts?.Total), JsonDefaults.Options);
    }

    private static async Task<ExportedArticle> DescribeAsync(
        StoredArticle stored,
        IArticleStore store,
        ILivePostStore posts,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var exported = new ExportedArticle(stored.Id, DeskRoutes.GetStateName(stored, now));
        if (stored.Article.Kill is not null || stored.Article.IsErased() || stored.StatusBeforeOrder is not null)
            return exported;

        var versions = stored.Article.Version > 1 ? await store.FindVersionsAsync(stored.Id, cancellation) : [];
        // A path has the headline in it, so one that readers never had must not get out.
        var publicPaths = versions
            .Where(version => stored.WasPublic && version.Article.Version >= (stored.FirstPublicVersion ?? 1))
            .Where(version => version.Article.Status == ArticleStatus.Published)
            .Select(version => version.Article.Path)
            .OfType<string>();
        return exported with
        {
            Article = stored.Article,
            EarlierPaths = [.. publicPaths.Except([stored.Article.Path!])],
            Posts = await ListPostsAsync(stored.Article, posts, cancellation),
            HasPlans = stored.Plans.Any(plan => plan.Problem is null),
        };
    }

    private static async Task<List<LivePost>> ListPostsAsync(
        Article article,
        ILivePostStore posts,
        CancellationToken cancellation
    )
    {
        if (article.Kind != ArticleKind.Live)
            return [];
        var all = await posts.ListAsync(article.Id, null, int.MaxValue, cancellation);
        return [.. all.Select(stored => stored.ToPublic()).Where(post => post.Status == ArticleStatus.Published)];
    }

    // The response's Content-Location is the path at which readers get the file, so WordPress can download it too.
    private static async Task<IResult> ReadFileAsync(
        string id,
        HttpResponse response,
        RecordingStore recordings,
        IMediaStore pictures,
        RenditionService renditions,
        PictureRules rules,
        CancellationToken cancellation
    )
    {
        if (rules.HasEnded(id))
            return Results.Problem("The right to show it has ended.", statusCode: StatusCodes.Status410Gone);

        if (await recordings.FindAsync(id, cancellation) is { Main: var file })
        {
            response.Headers.ContentLocation = file.GetPath();
            return Results.Stream(recordings.Open(file), file.Facts.Type);
        }

        return await ReadPictureAsync(id, response, pictures, renditions, cancellation);
    }

    private static async Task<IResult> ReadPictureAsync(
        string id,
        HttpResponse response,
        IMediaStore pictures,
        RenditionService renditions,
        CancellationToken cancellation
    )
    {
        var medium = await pictures.FindAsync(id, cancellation);
        var master = medium is null ? null : await pictures.FindMasterAsync(id, cancellation);
        if (medium is null || master is null)
            return Results.Problem("It was killed or deleted, or it has not been converted.", statusCode: 404);

        if (medium.IsAnimated is true)
        {
            response.Headers.ContentLocation = Rendition.Animation.GetPath(id);
            return Results.Bytes(master, Rendition.Animation.MediaType);
        }

        // The site serves no PNG, so such a master travels as WebP, which keeps its transparency.
        var isJpeg = master is [0xFF, 0xD8, ..];
        var widest = Rendition.GetWidths(medium.Width, medium.Height, AspectRatio.Original)[^1];
        var rendition = new Rendition(AspectRatio.Original, widest, isJpeg ? "jpg" : "webp");
        var content = isJpeg
            ? master
            : await renditions.CreateRenditionAsync(medium, rendition, "export", cancellation);
        if (content is null)
            return Results.Problem("It was killed or deleted.", statusCode: 404);
        response.Headers.ContentLocation = rendition.GetPath(id);
        return Results.Bytes(content, rendition.MediaType);
    }
}
