using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Intake.Api;

namespace Broadsheet.Ingestion.Intake.LivePosts;

/// <summary>
/// Endpoints for the posts of a live blog. A post is stored before the answer. Storage answers the requests that only
/// read, see <see cref="ArticleReadApi"/>.
/// </summary>
internal static class LivePostsApi
{
    private const string OnePost = "/articles/{id}/posts/{post}";

    public static void MapLivePosts(this RouteGroupBuilder api)
    {
        api.MapPost("/articles/{id}/posts", PostAsync)
            .Accepts<LivePostRequest>("application/json")
            .WithSummary("Add a post to a live blog, or change the one that has the same guid")
            .WithDescription(
                "The article must be of the kind `Live`. The post is stored before the response, and reaches readers' "
                    + "open pages immediately. A new post gets status 201, and a changed one 200."
            )
            .SendsETag("revision")
            .Produces<LivePost>()
            .Produces<LivePost>(201)
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(412)
            .ProducesProblem(413);
        api.MapPatch(OnePost, PatchAsync)
            .AllowDiskReserve()
            .Accepts<LivePostRequest>("application/json")
            .WithSummary("Change, pin or mark a post; If-Match rejects the change if a newer revision exists")
            .WithDescription(
                "Fields that you leave out stay, and an empty or null `headline` removes the title. One post can be "
                    + "pinned above the others, and key events are listed at the top."
            )
            .SendsETag("revision")
            .Produces<LivePost>()
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(412)
            .ProducesProblem(413);
        api.MapDelete(OnePost, DeleteAsync)
            .WithSummary("Withdraw a post; this cannot be undone")
            .WithDescription("It leaves every page immediately. The list of posts in the API still has its entry.")
            .SendsETag("revision")
            .Produces<LivePost>()
            .ProducesProblem(404)
            .ProducesProblem(412);
    }

    private static async Task<IResult> PostAsync(
        string id,
        HttpRequest request,
        LivePostSender sender,
        StorageClient storage
    )
    {
        var post = await RequestBody.ReadJsonAsync<LivePostRequest>(request);
        if (!post.Ok)
            return post.Problem.ToHttpResult();
        // A post without text must have pictures.
        var sent = post.Value with { Body = post.Value.Body ?? "" };
        // The article may have been accepted a moment ago.
        var article = await storage.FindSettledStateAsync(id, request.HttpContext.RequestAborted);
        return article.Ok
            ? await SendAsync(
                article.Value.Article.Id,
                LivePostSender.GetId(article.Value.Article.Id, sent.Guid ?? Idempotency.CreateId(request.HttpContext)),
                request,
                sent,
                new LivePostEdit { MayCreate = true },
                sender
            )
            : article.Problem.ToHttpResult();
    }

    private static async Task<IResult> PatchAsync(string id, string post, HttpRequest request, LivePostSender sender)
    {
        var change = await RequestBody.ReadJsonAsync<LivePostRequest>(request);
        return change.Ok
            ? await SendAsync(id, post, request, change.Value, new LivePostEdit(), sender)
            : change.Problem.ToHttpResult();
    }

    private static Task<IResult> DeleteAsync(string id, string post, HttpRequest request, LivePostSender sender) =>
        SendAsync(id, post, request, new LivePostRequest(), new LivePostEdit { Withdraw = true }, sender);

    private static async Task<IResult> SendAsync(
        string articleId,
        string postId,
        HttpRequest request,
        LivePostRequest post,
        LivePostEdit edit,
        LivePostSender sender
    )
    {
        if (EntityVersion.Parse(request.Headers.IfMatch) is not { } expected)
            return EntityVersion.Unreadable.ToHttpResult();
        var stored = await sender.SendAsync(
            articleId,
            postId,
            post,
            edit with
            {
                Revision = expected,
                By = RequestActor.GetName(request),
            },
            request.HttpContext.RequestAborted
        );
        if (!RequestActor.MayRead(request))
        {
            var storage = request.HttpContext.RequestServices.GetRequiredService<StorageClient>();
            var article = await storage
                .FindStateAsync(articleId, request.HttpContext.RequestAborted)
                .OrNullIfUnavailableAsync();
            stored = ResponseRedactor.RedactPost(stored, article);
        }
        if (!stored.Ok)
            return ResponseRedactor.RedactProblem(request, stored.Problem).ToHttpResult();

        ResponseRedactor.RedactReplay(request, stored.Value);
        return edit.MayCreate && stored.Value.Revision == 1
            ? TypedResults.Created($"/api/articles/{articleId}/posts/{postId}", stored.Value)
            : TypedResults.Ok(stored.Value);
    }
}
