using System.Net;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Site.Terms;

namespace Broadsheet.Clients.Storage;

/// <summary>Reads and changes stored articles at Storage, over HTTP.</summary>
public sealed class StorageClient(
    IHttpClientFactory clients,
    TimeProvider time,
    ServiceForwarder forwarder,
    IIntake pending
) : ServiceClient(clients, time, nameof(StorageClient), Unreachable)
{
    public static readonly Problem Unreachable = new Problem(
        "The article store cannot be reached. Try again in a moment.",
        StatusCodes.Status503ServiceUnavailable
    ).WithCode("unavailable");

    /// <summary>The files of pictures and recordings.</summary>
    public MediaClient Media { get; } = new(clients, time);

    /// <summary>The articles whose announcement is late.</summary>
    public Task<Result<StorageStatus>> ReadStatusAsync(CancellationToken cancellation) =>
        GetAsync<StorageStatus>("/status", cancellation);

    /// <summary>The state of an article after all writes that were accepted so far.</summary>
    /// <exception cref="OutageException">Storage does not answer, or those writes are late.</exception>
    public async Task<Result<ArticleState>> FindSettledStateAsync(string id, CancellationToken cancellation) =>
        await pending.WaitForArticleAsync(id, cancellation)
            ? await FindStateAsync(id, cancellation)
            : throw new OutageException(IIntake.Late);

    /// <summary>The effects that copies would have now, in their order. Nothing is stored.</summary>
    public Task<Result<ChangeReport[]>> PreviewAsync(ArticleReceived[] copies, CancellationToken cancellation) =>
        PostAsync<ChangeReport[]>("/articles/previews", copies, cancellation);

    /// <summary>The article after an edit, and the difference. Nothing is stored.</summary>
    public Task<Result<ArticlePreview>> PreviewEditAsync(string id, ArticleEdit edit, CancellationToken cancellation) =>
        PostAsync<ArticlePreview>($"/articles/{Uri.EscapeDataString(id)}/preview", edit, cancellation);

    /// <summary>Executes an order on a version, or with 0 on any. Status 412: the article has a newer one.</summary>
    public Task<Result<ArticleStored>> OrderAsync(ArticleOrdered order, int version, CancellationToken cancellation) =>
        PostAsync<ArticleStored>(
            $"/articles/{Uri.EscapeDataString(order.ArticleId)}/orders?version={version}",
            order,
            cancellation
        );

    /// <summary>Stores a copy without the bus, and returns its receipt.</summary>
    public Task<Result<ArticleStored>> StoreAsync(ArticleReceived copy, CancellationToken cancellation) =>
        PostAsync<ArticleStored>("/articles/copies", copy, cancellation);

    /// <summary>Lists up to <see cref="ArticleFilter.MaxIds"/> articles. Release 0.5 lists others instead.</summary>
    public Task<Result<ArticleListPage>> ListAsync(IReadOnlyCollection<string> ids, CancellationToken cancellation) =>
        GetAsync<ArticleListPage>(
            $"/articles/list?limit={ids.Count}&ids={string.Join(',', ids.Select(Uri.EscapeDataString))}",
            cancellation
        );

    /// <summary>Lists the articles that name one as their original.</summary>
    public Task<Result<ArticleListPage>> ListTranslationsAsync(string id, CancellationToken cancellation) =>
        GetAsync<ArticleListPage>($"/articles/list?limit=500&translationOf={Uri.EscapeDataString(id)}", cancellation);

    /// <summary>The current state of an article. Status 404: Storage does not have it.</summary>
    public Task<Result<ArticleState>> FindStateAsync(string id, CancellationToken cancellation) =>
        GetAsync<ArticleState>($"/articles/{Uri.EscapeDataString(id)}/state", cancellation);

    /// <summary>The article after one of its <c>plans</c> or <c>proposals</c>, and the difference.</summary>
    public Task<Result<ArticlePreview>> PreviewChangeAsync(
        string id,
        string kind,
        string change,
        CancellationToken cancellation
    ) =>
        GetAsync<ArticlePreview>(
            $"/articles/{Uri.EscapeDataString(id)}/{kind}/{Uri.EscapeDataString(change)}",
            cancellation
        );

    /// <summary>Has the withdrawal of an article announced again.</summary>
    public Task<Result<WithdrawnVersion>> RepeatWithdrawalAsync(string id, CancellationToken cancellation) =>
        PostAsync<WithdrawnVersion>($"/articles/{Uri.EscapeDataString(id)}/withdrawal", null, cancellation);

    /// <summary>Kills a picture. Status 503 says what is left to do.</summary>
    public Task<Result<PictureKillReport>> KillPictureAsync(
        string id,
        string by,
        string reason,
        CancellationToken cancellation
    ) =>
        SendAsync<PictureKillReport>(
            new(
                HttpMethod.Post,
                $"/articles/media/{Uri.EscapeDataString(id)}/kill{QueryString.Create("by", by).Add("reason", reason)}"
            )
            {
                ExplainedStatuses = [503],
            },
            cancellation
        );

    /// <summary>The articles that use a picture, the newest first.</summary>
    public Task<Result<MediumUse[]>> ListMediumUsesAsync(
        string id,
        CancellationToken cancellation,
        bool isWhole = false
    ) => GetAsync<MediumUse[]>($"/articles/media/{Uri.EscapeDataString(id)}/uses?all={isWhole}", cancellation);

    /// <summary>Gives the next articles of a term their new names. Status 409: Storage lacks the rename yet.</summary>
    public Task<Result<RefileProgress>> RefileAsync(RefileRequest request, CancellationToken cancellation) =>
        PostAsync<RefileProgress>(RefileRequest.Path, request, cancellation);

    /// <summary>The samples among some articles, erased ones included.</summary>
    public Task<Result<StoredSample[]>> ListSamplesAsync(IReadOnlyList<string> ids, CancellationToken cancellation) =>
        PostAsync<StoredSample[]>("/articles/samples", ids, cancellation);

    /// <summary>The things that the erasure of an article takes. Status 409: it is not killed.</summary>
    public Task<Result<ErasureScope>> FindErasureScopeAsync(string id, CancellationToken cancellation) =>
        GetAsync<ErasureScope>($"/articles/{Uri.EscapeDataString(id)}/erasure", cancellation);

    /// <summary>Erases an article and returns its tombstone. Status 412: the article has a newer version.</summary>
    public Task<Result<ArticleState>> EraseAsync(string id, ErasureOrder order, CancellationToken cancellation) =>
        PostAsync<ArticleState>($"/articles/{Uri.EscapeDataString(id)}/erasure", order, cancellation);

    /// <summary>Makes an edit. Status 412: the article has a newer version.</summary>
    public Task<Result<ArticleState>> EditAsync(string id, ArticleEdit edit, CancellationToken cancellation) =>
        PostAsync<ArticleState>($"/articles/{Uri.EscapeDataString(id)}/edits", edit, cancellation);

    /// <summary>
    /// Creates or changes a post of a live blog. Status 409: the article takes no posts, or the post is withdrawn.
    /// Status 412: the post has a newer revision.
    /// </summary>
    public Task<Result<LivePost>> EditPostAsync(
        string articleId,
        string postId,
        LivePostEdit edit,
        CancellationToken cancellation
    ) =>
        PostAsync<LivePost>(
            $"/articles/{Uri.EscapeDataString(articleId)}/posts/{Uri.EscapeDataString(postId)}",
            edit,
            cancellation
        );

    /// <summary>Sends a request on to an internal address of Storage and streams its answer back.</summary>
    /// <param name="context">The request.</param>
    /// <param name="method">The method at Storage.</param>
    /// <param name="target">Path and query at Storage.</param>
    /// <param name="sections">The sender's <see cref="SectionLimit"/>.</param>
    /// <param name="describeConflict">Makes the response to status 412, which names the maker of a version.</param>
    public async Task ForwardAsync(
        HttpContext context,
        HttpMethod method,
        string target,
        string? sections = null,
        Func<Problem, IResult>? describeConflict = null
    )
    {
        var forwarded = new ForwardedRequest(nameof(StorageClient), target)
        {
            Prepare = request =>
            {
                request.Method = method;
                if (sections is not null)
                    request.Headers.Add(SectionLimit.Header, Uri.EscapeDataString(sections));
            },
            Intercept = async response =>
                response.StatusCode == HttpStatusCode.PreconditionFailed
                    ? describeConflict?.Invoke(
                        await ReadProblemAsync(new(method, target), response, context.RequestAborted)
                    )
                    : null,
        };
        context.Response.Headers.CacheControl = "no-store";
        if (!await forwarder.TryForwardAsync(context, forwarded))
            throw new OutageException(Unreachable);
    }

    /// <summary>Answers with a picture for editors, also if readers may not see it.</summary>
    public Task ForwardPreviewAsync(HttpContext context, string id) =>
        ForwardAsync(context, HttpMethod.Get, $"/articles/media/{id}/preview");

    /// <summary>Moves the pictures after an id to S3, and answers with Storage's report.</summary>
    public Task ForwardMoveAsync(HttpContext context, string? after) =>
        ForwardAsync(context, HttpMethod.Post, $"/articles/media/move?after={after}");
}
