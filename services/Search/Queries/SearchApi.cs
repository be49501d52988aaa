using System.Diagnostics;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Search.Engines;
using Broadsheet.Site;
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
        routes.MapGet("/api/search", FindAsync);
        routes.MapGet("/api/search/related/{id:length(16)}", FindRelatedAsync);
    }

    private static async Task<Results<Ok<SearchResponse>, ProblemHttpResult>> FindAsync(
        HttpContext context,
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
        try
        {
            var start = Stopwatch.GetTimestamp();
            using var index = engine.OpenView(context.RequestAborted);
            var section = request.Value.Section is { } asked
                ? TermAddress.ResolveSection(site.Value, Uri.UnescapeDataString(asked).Trim('/'))
                : null;
            var response = await index.FindAsync(request.Value with { Section = section }, time.GetUtcNow());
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
