using System.Net;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Access;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Pictures;
using Broadsheet.Site;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>Reads and changes stored articles at Storage, over HTTP.</summary>
internal sealed class StorageClient(IHttpClientFactory clients, PendingWrites pending)
{
    internal static readonly Problem Unreachable = new(
        "The article store cannot be reached. Try again in a moment.",
        StatusCodes.Status503ServiceUnavailable
    );

    /// <summary>The state of an article after all writes that were accepted so far; 503 if they are late.</summary>
    public async Task<Result<ArticleState>> FindSettledStateAsync(string id, CancellationToken cancellation) =>
        await pending.WaitForArticleAsync(id, cancellation)
            ? await FindStateAsync(id, cancellation)
            : PendingWrites.Late;

    /// <summary>The effects that copies would have now, in their order. Nothing is stored.</summary>
    public Task<Result<ChangeReport[]>> PreviewAsync(ArticleReceived[] copies, CancellationToken cancellation) =>
        PostAsync<ArticleReceived[], ChangeReport[]>("/articles/previews", copies, cancellation);

    /// <summary>The article after an edit, and the difference. Nothing is stored.</summary>
    public Task<Result<ArticlePreview>> PreviewEditAsync(string id, ArticleEdit edit, CancellationToken cancellation) =>
        PostAsync<ArticleEdit, ArticlePreview>($"/articles/{Uri.EscapeDataString(id)}/preview", edit, cancellation);

    /// <summary>Executes an order on a version. Status 412: the article has a newer one.</summary>
    public Task<Result<ArticleStored>> OrderAsync(ArticleOrdered order, int version, CancellationToken cancellation) =>
        PostAsync<ArticleOrdered, ArticleStored>(
            $"/articles/{Uri.EscapeDataString(order.ArticleId)}/orders?version={version}",
            order,
            cancellation
        );

    /// <summary>The current state of an article. Status 404: Storage does not have it. Status 503: no answer.</summary>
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

    /// <summary>The difference that a source's copy makes to its article; null if Storage does not tell.</summary>
    public async Task<VersionDifference?> CompareAsync(Article copy, CancellationToken cancellation) =>
        (await PreviewEditAsync(copy.Id, new() { Version = 0, Article = copy }, cancellation)).Value?.Difference;

    /// <summary>Has the withdrawal of an article announced again.</summary>
    public Task<Result<WithdrawnVersion>> RepeatWithdrawalAsync(string id, CancellationToken cancellation) =>
        PostAsync<object?, WithdrawnVersion>($"/articles/{Uri.EscapeDataString(id)}/withdrawal", null, cancellation);

    /// <summary>Kills a picture. Status 503 says what is left to do.</summary>
    public Task<Result<PictureKillReport>> KillPictureAsync(
        string id,
        QueryString query,
        CancellationToken cancellation
    ) =>
        PostAsync<object?, PictureKillReport>(
            $"/articles/media/{Uri.EscapeDataString(id)}/kill{query}",
            null,
            cancellation,
            explainsOutages: true
        );

    /// <summary>The articles that use a picture, the newest first.</summary>
    public Task<Result<MediumUse[]>> ListMediumUsesAsync(string id, CancellationToken cancellation) =>
        GetAsync<MediumUse[]>($"/articles/media/{Uri.EscapeDataString(id)}/uses", cancellation);

    /// <summary>Tells of some pictures whether they are stored, and whether they are withdrawn.</summary>
    public Task<Result<MediumStatus[]>> ListMediumStatusesAsync(
        IReadOnlyList<string> ids,
        CancellationToken cancellation
    ) => PostAsync<IReadOnlyList<string>, MediumStatus[]>("/articles/media/statuses", ids, cancellation);

    /// <summary>Gives the next articles of a term their new names. Status 409: Storage lacks the rename yet.</summary>
    public Task<Result<RefileProgress>> RefileAsync(RefileRequest request, CancellationToken cancellation) =>
        PostAsync<RefileRequest, RefileProgress>(RefileRequest.Path, request, cancellation);

    /// <summary>The samples among some articles, erased ones included.</summary>
    public Task<Result<StoredSample[]>> ListSamplesAsync(IReadOnlyList<string> ids, CancellationToken cancellation) =>
        PostAsync<IReadOnlyList<string>, StoredSample[]>("/articles/samples", ids, cancellation);

    /// <summary>The things that the erasure of an article takes. Status 409: it is not killed.</summary>
    public Task<Result<ErasureScope>> FindErasureScopeAsync(string id, CancellationToken cancellation) =>
        GetAsync<ErasureScope>($"/articles/{Uri.EscapeDataString(id)}/erasure", cancellation);

    /// <summary>Erases an article and returns its tombstone. Status 412: the article has a newer version.</summary>
    public Task<Result<ArticleState>> EraseAsync(string id, ErasureOrder order, CancellationToken cancellation) =>
        PostAsync<ErasureOrder, ArticleState>($"/articles/{Uri.EscapeDataString(id)}/erasure", order, cancellation);

    /// <summary>Makes an edit. Status 412: the article has a newer version.</summary>
    public Task<Result<ArticleState>> EditAsync(string id, ArticleEdit edit, CancellationToken cancellation) =>
        PostAsync<ArticleEdit, ArticleState>($"/articles/{Uri.EscapeDataString(id)}/edits", edit, cancellation);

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
        PostAsync<LivePostEdit, LivePost>(
            $"/articles/{Uri.EscapeDataString(articleId)}/posts/{Uri.EscapeDataString(postId)}",
            edit,
            cancellation
        );

    private async Task<Result<T>> GetAsync<T>(string path, CancellationToken cancellation)
        where T : class
    {
        try
        {
            using var response = await clients.CreateClient(MediaClient.Client).GetAsync(path, cancellation);
            return await ReadAsync<T>(response, cancellation);
        }
        catch (Exception exception) when (IsUnreachable(exception, cancellation))
        {
            return Unreachable;
        }
    }

    private async Task<Result<TResponse>> PostAsync<TRequest, TResponse>(
        string path,
        TRequest content,
        CancellationToken cancellation,
        bool explainsOutages = false
    )
        where TResponse : class
    {
        try
        {
            using var response = await clients
                .CreateClient(MediaClient.Client)
                .PostAsJsonAsync(path, content, JsonDefaults.Options, cancellation);
            return await ReadAsync<TResponse>(response, cancellation, explainsOutages);
        }
        catch (Exception exception) when (IsUnreachable(exception, cancellation))
        {
            return Unreachable;
        }
    }

    /// <summary>Sends a request on to an internal address of Storage and streams its answer back.</summary>
    public async Task ForwardAsync(HttpContext context, HttpMethod method, string target)
    {
        var cancellation = context.RequestAborted;
        using var request = new HttpRequestMessage(method, target);
        if (context.Request.Headers.Accept is [{ } accept, ..])
            request.Headers.TryAddWithoutValidation("Accept", accept);
        if (RequestActor.GetSections(context.Request) is { } sections)
            request.Headers.Add(SectionLimit.Header, Uri.EscapeDataString(sections));
        try
        {
            using var response = await clients
                .CreateClient(MediaClient.Client)
                .SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellation);
            if (response.StatusCode == HttpStatusCode.PreconditionFailed)
            {
                var outdated = (await ReadAsync<object>(response, cancellation)).Problem!;
                await ResponseRedactor.RedactProblem(context.Request, outdated).ToHttpResult().ExecuteAsync(context);
                return;
            }
            context.Response.StatusCode = (int)response.StatusCode;
            context.Response.ContentType = response.Content.Headers.ContentType?.ToString();
            context.Response.Headers.CacheControl = "no-store";
            foreach (var name in (string[])["ETag", "Link", "As-Of"])
                if (response.Headers.TryGetValues(name, out var values))
                    context.Response.Headers[name] = values.ToArray();
            await response.Content.CopyToAsync(context.Response.Body, cancellation);
        }
        catch (Exception exception) when (IsUnreachable(exception, cancellation) && !context.Response.HasStarted)
        {
            await Unreachable.ToHttpResult().ExecuteAsync(context);
        }
    }

    private static async Task<Result<T>> ReadAsync<T>(
        HttpResponseMessage response,
        CancellationToken cancellation,
        bool explainsOutages = false
    )
        where T : class
    {
        if (response.IsSuccessStatusCode)
            return (await response.Content.ReadFromJsonAsync<T>(JsonDefaults.Options, cancellation))!;
        if (
            (int)response.StatusCode >= 500
            && !(explainsOutages && response.StatusCode == HttpStatusCode.ServiceUnavailable)
        )
            return Unreachable;
        var problem = (await response.Content.ReadFromJsonAsync<ProblemDetails>(cancellation))!;
        return new Problem(problem.Detail ?? response.ReasonPhrase ?? "", (int)response.StatusCode)
        {
            Extensions = problem.Extensions.AsReadOnly(),
        };
    }

    private static bool IsUnreachable(Exception exception, CancellationToken cancellation) =>
        exception is HttpRequestException or IOException or JsonException
        || (exception is OperationCanceledException && !cancellation.IsCancellationRequested);
}
