using System.Diagnostics;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Search.Engines;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Web;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Broadsheet.Search.Queries;

/// <summary>
/// <c>GET /api/search</c> with the parameters of <see cref="SearchRequest"/> returns a <see cref="SearchResponse"/>, or
/// a problem that names the invalid parameter. <c>GET /api/search/related/{id}</c> returns the ids of related
/// articles.
/// </summary>
internal static class SearchApi
{
    private static readonly object[] SearchParameters =
    [
        new ApiParameter(
            "q",
            "The words to find, at most 400 characters. Quoted words match as a phrase, and a minus before a word or "
                + "phrase excludes it. Without words, all articles match."
        ),
        new ApiParameter("section", "A section's path, such as `news/local`; its subsections are included."),
        new ApiParameter(
            "from",
            "The earliest first publication, inclusive: a UTC date (`2026-05-03`) or an RFC 3339 time."
        ),
        new ApiParameter("to", "The latest first publication, written like `from`. A date includes its whole day."),
        new ApiParameter(
            "sort",
            "`relevance`, `newest` or `oldest`. The default is `relevance`, or `newest` without words."
        ),
        new ApiParameter(
            "page",
            $"The number of a page, 1 (the default) to {SearchRequest.LastPage}. `after` takes precedence.",
            IsInteger: true
        ),
        new ApiParameter(
            "correct",
            "By default, a word that occurs in no article is replaced by the most similar one. `no` turns that off; "
                + "the only other value is `yes`."
        ),
    ];

    /// <summary>Maps the routes.</summary>
    public static void Map(IEndpointRouteBuilder routes)
    {
        var api = routes.MapGroup("/api/search").ApplyConventions();
        api.MapGet("", FindAsync)
            .Paged(
                new StorePaging(SearchRequest.PageSize, MaxLimit: 50, SearchCursor.Pattern)
                {
                    HasNextField = false,
                    AcceptsAnyLimit = true,
                    Replaces = "page",
                }
            )
            .WithMetadata(SearchParameters)
            .WithSummary("Search the published articles")
            .WithDescription(
                $"All pages of a search give {SearchRequest.MaxHits} hits at most. An invalid or repeated parameter "
                    + "gets 400. By default each client may search five times a second. Articles must have all words, "
                    + "in any form or spelling; if too few do, partial matches follow. There are no wildcards, field "
                    + "prefixes or `AND` and `OR` operators. Search covers headline, standfirst, key points, body, "
                    + "live posts, bylines, dateline, topics, sections and captions. It ranks by BM25, with a bonus "
                    + "for recent articles. With OpenSearch, a query with more than 1,024 word forms gets 400."
            )
            .ProducesProblem(400);
        api.MapGet("/related/{id:length(16)}", FindRelatedAsync)
            .WithSummary("List the ids of related articles")
            .WithDescription(
                "It returns up to four articles in the same language, the most similar first. For an article that is "
                    + "not in the index, the list is empty and the response has the header `Not-Indexed: true`."
            );
    }

    private static async Task<Results<Ok<SearchResponse>, ProblemHttpResult>> FindAsync(
        HttpContext context,
        PageQuery page,
        ISearchEngine engine,
        IOptions<SiteOptions> site,
        TimeProvider time
    )
    {
        // Results change with every article.
        context.Response.Headers.CacheControl = "no-store";
        var request = SearchRequest.Parse(context.Request.Query);
        if (!request.Ok)
            return Reject(request.Problem);
        var after = page.After is null ? null : SearchCursor.Parse(page.After);
        var skipped = after?.Skipped ?? (request.Value.Page - 1) * page.Limit;
        if (skipped >= SearchRequest.MaxHits)
            return Reject(
                new Problem(
                    $"A search gives {SearchRequest.MaxHits:N0} hits at most. Narrow it by section, from or to."
                )
            );
        try
        {
            var start = Stopwatch.GetTimestamp();
            using var index = engine.OpenView(context.RequestAborted);
            var section = request.Value.Section is { } path
                ? TermAddress.ResolveSection(site.Value, Uri.UnescapeDataString(path).Trim('/'))
                : null;
            var asked = request.Value with
            {
                Section = section,
                Page = skipped / page.Limit + 1,
                Skipped = skipped,
                After = after,
            };
            var size = Math.Min(page.Limit, SearchRequest.MaxHits - skipped);
            var (response, next) = await index.FindPageAsync(asked, after?.Now ?? time.GetUtcNow(), size);
            page.LinkTo(next?.Format());
            SiteMetrics.SearchDuration.Record(
                Stopwatch.GetElapsedTime(start).TotalSeconds,
                new KeyValuePair<string, object?>("found", response.Total > 0 ? "some" : "none")
            );
            // The last page may be cut short, which changes neither the size of a page nor their number.
            var reachable = Math.Min(response.Total, SearchRequest.MaxHits);
            var pages = Math.Min((reachable + page.Limit - 1) / page.Limit, SearchRequest.LastPage);
            return TypedResults.Ok(response with { PageSize = page.Limit, Pages = pages });
        }
        catch (QueryTooLargeException exception)
        {
            return Reject(new Problem(exception.Message));
        }
    }

    private static async Task<Ok<IReadOnlyList<string>>> FindRelatedAsync(
        string id,
        RelatedQueue queue,
        HttpResponse response,
        CancellationToken cancellation
    )
    {
        var related = await queue.FindAsync(id, cancellation);
        if (related is null)
            response.Headers[PageHeaderNames.NotIndexed] = "true";
        return TypedResults.Ok(related ?? []);
    }

    private static ProblemHttpResult Reject(Problem problem) =>
        TypedResults.Problem(problem.Detail, statusCode: problem.Status, title: "Invalid search parameter");
}
