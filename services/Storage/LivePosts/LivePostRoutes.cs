using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;

namespace Broadsheet.Storage.LivePosts;

/// <summary>Internal endpoints with which Ingestion's API reads and changes the posts of live blogs.</summary>
internal static class LivePostRoutes
{
    private const int DefaultLimit = 50;
    private const int MaxLimit = 500;

    public static void MapLivePostEdits(this IEndpointRouteBuilder routes)
    {
        var posts = routes.MapGroup("/articles/{id:length(16)}/posts").HideErased();
        posts.MapGet("", ListAsync);
        posts.MapGet("/{post}", GetAsync);
        posts.MapPost("/{post}", EditAsync);
    }

    private static async Task<IResult> ListAsync(
        string id,
        IArticleStore articles,
        ILivePostStore posts,
        CancellationToken cancellation,
        string? after = null,
        int limit = DefaultLimit
    )
    {
        if (limit is < 1 or > MaxLimit)
            return TypedResults.Problem($"limit: give a number from 1 to {MaxLimit}.", statusCode: 400);
        if (await articles.FindAsync(id, cancellation) is not { } article)
            return ArticleHistory.NotFound(id);
        var last = after is null ? null : await posts.FindAsync(after, cancellation);
        if (after is not null && last?.Post.ArticleId != article.Id)
            return TypedResults.Problem("after: give the value of next from the page before.", statusCode: 400);
        var page = await posts.ListAsync(article.Id, last, limit, cancellation);
        var pinned = after is null ? await posts.FindPinnedAsync(article.Id, cancellation) : [];
        return TypedResults.Ok(
            new PostListPage(page.Select(stored => stored.Post), page.Count < limit ? null : page[^1].Id)
            {
                Pinned = pinned.ExceptBy(page.Select(stored => stored.Id), stored => stored.Id).FirstOrDefault()?.Post,
            }
        );
    }

    private static async Task<IResult> GetAsync(
        string id,
        string post,
        HttpResponse response,
        IArticleStore articles,
        ILivePostStore posts,
        CancellationToken cancellation
    )
    {
        var stored = await posts.FindAsync(post, cancellation);
        if (stored is null || (await articles.FindAsync(id, cancellation))?.Id != stored.Post.ArticleId)
            return TypedResults.Problem($"Article {id} has no post {post}.", statusCode: 404);
        response.Headers.ETag = $"\"{stored.Post.Revision}\"";
        return TypedResults.Ok(stored.Post);
    }

    private static async Task<IResult> EditAsync(
        string id,
        string post,
        LivePostEdit edit,
        LivePostEditor editor,
        CancellationToken cancellation
    )
    {
        var changed = await editor.ChangeAsync(id, post, edit, cancellation);
        return changed.Ok
            ? TypedResults.Ok(changed.Value)
            : TypedResults.Problem(
                changed.Problem.Detail,
                statusCode: changed.Problem.Status,
                extensions: changed.Problem.ListFields()
            );
    }
}
