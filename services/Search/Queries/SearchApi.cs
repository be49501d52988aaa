using System.Diagnostics;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Search.Engines;
using Broadsheet.Site;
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
    /// <summary>Maps the routes.</summary>
    public static void Map(IEndpointRouteBuilder routes)
    {
        var api = routes.MapGroup("/api/search").ApplyConventions();
        api.MapGet("", FindAsync)
            .Paged(
                new StorePaging(SearchRequest.PageSize, MaxLimit: 50, StorePaging.Number)
                {
                    HasNextField = false,
                    AcceptsAnyLimit = true,
                    Replaces = "page",
                }
            )
            .WithMetadata(
                new ApiParameter("q", "The words to find."),
                new ApiParameter("section", "A section's path, such as news/local."),
                new ApiParameter("from", "The earliest date or time."),
                new ApiParameter("to", "The latest date or time."),
                new ApiParameter("sort", "relevance, newest or oldest."),
                new ApiParameter("page", "The number of a page, from 1.", IsInteger: true),
                new ApiParameter("correct", "yes or no.")
            )
            .WithSummary("Search the published articles")
            .ProducesProblem(400);
        api.MapGet("/related/{id:length(16)}", FindRelatedAsync).WithSummary("List the ids of related articles");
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
        var skipped = page.AfterNumber ?? (request.Value.Page - 1) * page.Limit;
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
            var asked = request.Value with { Section = section, Page = skipped / page.Limit + 1, Skipped = skipped };
            var size = Math.Min(page.Limit, SearchRequest.MaxHits - skipped);
            var response = await index.FindAsync(asked, time.GetUtcNow(), size);
            if (skipped + size < Math.Min(response.Total, SearchRequest.MaxHits))
                page.LinkTo($"{skipped + size}");
            SiteMetrics.SearchDuration.Record(
                Stopwatch.GetElapsedTime(start).TotalSeconds,
                new KeyValuePair<string, object?>("found", response.Total > 0 ? "some" : "none")
            );
            return TypedResults.Ok(response);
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
