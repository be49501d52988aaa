using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// Keeps content that is not public out of the responses to a key without <c>read</c>. Hidden records are built anew,
/// so that a field which is added later stays hidden too.
/// </summary>
internal static class ResponseRedactor
{
    /// <summary>The state after an edit. Maker and reason of the version stay if they are the request's own.</summary>
    public static ArticleState RedactState(HttpRequest request, ArticleState state, string? sentNote) =>
        RequestActor.MayRead(request)
            ? state
            : state with
            {
                Article = IsPublic(state)
                    ? Paywall.Split(state.Article) with
                    {
                        Restricted = null,
                    }
                    : HideArticle(state),
                By = state.By == RequestActor.GetName(request) ? state.By : null,
                Note = state.Note == sentNote ? sentNote : null,
            };

    /// <summary>The problem, without the maker of a newer version.</summary>
    public static Problem RedactProblem(HttpRequest request, Problem problem) =>
        RequestActor.MayRead(request) || problem.Status != StatusCodes.Status412PreconditionFailed
            ? problem
            : problem with
            {
                Detail = "The change was not made to the current version. Read that one and repeat the change.",
                Extensions = problem.Extensions?.Where(field => field.Key != "by").ToDictionary(),
            };

    /// <summary>The outcome of a change of a post, for a key without <c>read</c>.</summary>
    /// <param name="outcome">The outcome.</param>
    /// <param name="article">The state of the live blog; null if it is unknown.</param>
    public static Result<LivePost> RedactPost(Result<LivePost> outcome, ArticleState? article) =>
        outcome switch
        {
            { Value: { } post } when !IsPublic(article) || post.Status != ArticleStatus.Published => new LivePost
            {
                Id = post.Id,
                ArticleId = post.ArticleId,
                Revision = post.Revision,
                Status = post.Status,
                Published = post.Published,
                Updated = post.Updated,
            },
            { Problem.Status: StatusCodes.Status409Conflict } when article is not null && !IsPublic(article) =>
                new Problem(
                    "The article is not public, so the post would be shown nowhere.",
                    StatusCodes.Status409Conflict
                ),
            _ => outcome,
        };

    /// <summary>
    /// Keeps an article's words out of the response that is stored for a key without the scope read. The article may
    /// no longer be public when the request is repeated.
    /// </summary>
    public static void RedactReplay(HttpRequest request, ArticleState state)
    {
        if (!RequestActor.MayRead(request))
            Idempotency.ReplayAs(request.HttpContext, state with { Article = HideArticle(state) });
    }

    /// <summary>The same for a post of a live blog.</summary>
    public static void RedactReplay(HttpRequest request, LivePost post)
    {
        if (!RequestActor.MayRead(request))
            Idempotency.ReplayAs(request.HttpContext, RedactPost(post, article: null).Value!);
    }

    private static bool IsPublic(ArticleState? state) => state?.State == ArticleStates.Published;

    private static Article HideArticle(ArticleState state) =>
        new()
        {
            Id = state.Article.Id,
            Version = state.Article.Version,
            Status = state.Article.Status,
            Language = "und",
            Section = [],
            Headline = "",
            Body = "",
            FirstPublished = state.Stored,
            Updated = state.Stored,
            Source = new Source { Name = "" },
            // The page's own path has the headline in it.
            Path = "/articles/" + state.Article.Id,
        };
}
