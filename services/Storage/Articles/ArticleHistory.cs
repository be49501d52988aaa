using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Storage.Articles;

/// <summary>Reads the versions of an article and compares two of them.</summary>
internal static class ArticleHistory
{
    private const int MaxLimit = 500;

    /// <summary>
    /// Versions after <paramref name="after"/>, the oldest first: who made each, when and why. With a limit, the
    /// header <c>Link</c> names the next page (RFC 8288).
    /// </summary>
    public static async Task<IResult> ListVersionsAsync(
        string id,
        HttpResponse response,
        IArticleStore store,
        CancellationToken cancellation,
        int after = 0,
        int? limit = null
    )
    {
        if (limit is < 1 or > MaxLimit)
            return TypedResults.Problem($"limit: give a number from 1 to {MaxLimit}.", statusCode: 400);
        if (await store.FindAsync(id, cancellation) is not { } current || current.Id != id)
            return NotFound(id);
        var versions = await store.ListEarlierVersionsAsync(current, after, limit ?? int.MaxValue, cancellation);
        var article = current.Article;
        if (versions.Count == limit)
            response.Headers.Link =
                $"</api/articles/{id}/versions?after={versions[^1].Version}&limit={limit}>; rel=\"next\"";
        else if (after < article.Version)
            versions.Add(
                new(
                    article.Version,
                    current.StoredAt,
                    current.ChangedBy,
                    current.ChangeNote,
                    article.Status,
                    article.Headline
                )
            );
        return TypedResults.Ok(versions);
    }

    /// <summary>One version as a whole.</summary>
    public static async Task<IResult> GetVersionAsync(
        string id,
        int version,
        IArticleStore store,
        TimeProvider time,
        CancellationToken cancellation
    ) =>
        (await FindVersionAsync(id, version, store, cancellation)) is { } stored
            ? TypedResults.Ok(DeskRoutes.ToState(stored, time.Now()))
            : VersionNotFound(id, version);

    /// <summary>
    /// The difference between two versions, as JSON or, if the request prefers it, as an HTML fragment.
    /// </summary>
    public static async Task<IResult> CompareAsync(
        string id,
        int from,
        int to,
        HttpRequest request,
        IArticleStore store,
        CancellationToken cancellation
    )
    {
        if (await FindVersionAsync(id, from, store, cancellation) is not { } before)
            return VersionNotFound(id, from);
        if (await FindVersionAsync(id, to, store, cancellation) is not { } after)
            return VersionNotFound(id, to);
        var difference = ArticleDifference.Compare(before.Article, after.Article, cancellation);
        return request.Headers.Accept.ToString().Contains("text/html", StringComparison.OrdinalIgnoreCase)
            ? TypedResults.Content(difference.ToHtml(), "text/html; charset=utf-8")
            : TypedResults.Ok(difference.ToContract());
    }

    /// <summary>The answer for an id without an article.</summary>
    public static ProblemHttpResult NotFound(string id) =>
        TypedResults.Problem($"There is no article {id}.", statusCode: StatusCodes.Status404NotFound);

    /// <summary>Reads one version; null if the article does not have it.</summary>
    public static async Task<StoredArticle?> FindVersionAsync(
        string id,
        int version,
        IArticleStore store,
        CancellationToken cancellation
    ) =>
        (await store.FindVersionsAsync(id, version - 1, 1, cancellation)).FirstOrDefault(stored =>
            stored.Article.Version == version
        );

    private static ProblemHttpResult VersionNotFound(string id, int version) =>
        TypedResults.Problem(
            $"Article {id} has no version {version}. GET /api/articles/{id}/versions lists those that it has.",
            statusCode: StatusCodes.Status404NotFound
        );
}
