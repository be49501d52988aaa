using Broadsheet.Contracts;
using Broadsheet.Storage.LivePosts;
using Broadsheet.Text;

namespace Broadsheet.Storage.Articles;

/// <summary>Internal endpoints with which Ingestion finds and deletes the old items of sources.</summary>
internal static class ExpiryRoutes
{
    private const int PageSize = 500;

    public static void MapExpiry(this IEndpointRouteBuilder routes)
    {
        routes.MapPost(ExpiryQuery.Path, ReadPageAsync);
        routes.MapPost(ExpiryQuery.Path + "/media", ListMediaAsync);
        routes.MapPost(ExpiryQuery.Path + "/{id:length(16)}", ExpireAsync);
    }

    private static async Task<ExpiryPage> ReadPageAsync(
        ExpiryQuery query,
        IArticleStore store,
        ILivePostStore posts,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        var start = new ExportCursor(IsInPosts: false, query.Since, "");
        var at = ExportCursor.Parse(query.Cursor ?? "") ?? start;
        if (at.IsInPosts)
            return await ReadPostsAsync(at, posts, cancellation);

        var page = query.IncludesExpired
            ? await store.FindStoredAfterAsync(at.StoredAt, at.Id, PageSize, cancellation)
            : await store.ListAsync(
                ArticleSubset.All,
                new(at.StoredAt, at.Id, false),
                PageSize,
                time.Now(),
                cancellation
            );
        var next = page.Count < PageSize ? start with { IsInPosts = true } : new(false, page[^1].StoredAt, page[^1].Id);
        return new(
            [.. page.Select(stored => ExpiryRules.DescribeOld(stored, query.Cutoffs, time.Now())).OfType<OldItem>()],
            [.. page.SelectMany(ExpiryRules.ListLinks).Distinct()],
            next.ToString()
        );
    }

    // Only the desk writes posts, so a post keeps its own live blog too.
    private static async Task<ExpiryPage> ReadPostsAsync(
        ExportCursor at,
        ILivePostStore posts,
        CancellationToken cancellation
    )
    {
        var page = await posts.FindStoredAfterAsync(at.StoredAt, at.Id, PageSize, cancellation);
        var linked = page.SelectMany(stored => ArticleMentions.ListIds(stored.Post.Body).Append(stored.Post.ArticleId));
        var next = page.Count < PageSize ? null : new ExportCursor(true, page[^1].StoredAt, page[^1].Id);
        return new([], [.. linked.Distinct()], next?.ToString());
    }

    private static async Task<HashSet<string>> ListMediaAsync(
        string[] ids,
        ArticleEraser eraser,
        CancellationToken cancellation
    )
    {
        var media = new HashSet<string>();
        foreach (var id in ids)
            media.UnionWith(await eraser.ListMediaAsync(id, cancellation));
        return media;
    }

    private static async Task<IResult> ExpireAsync(
        string id,
        ExpiryOrder order,
        ArticleEraser eraser,
        TimeProvider time
    )
    {
        var expired = await eraser.ExpireAsync(id, order, CancellationToken.None);
        return expired.Ok
            ? TypedResults.Ok(DeskRoutes.ToState(expired.Value, time.Now()))
            : DeskRoutes.ToResult(expired.Problem);
    }
}
