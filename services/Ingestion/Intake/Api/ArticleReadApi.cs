using System.Globalization;
using Broadsheet.Api;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Site;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// Endpoints that Storage answers: lists, versions, differences, planned changes, proposals, posts and the export.
/// Ingestion checks the key and forwards the request.
/// </summary>
internal static class ArticleReadApi
{
    public static void MapArticleReads(this RouteGroupBuilder api)
    {
        Forward(HttpMethods.Get, "/articles", "/articles/list")
            .Declare(SectionReach.Handler)
            .AddEndpointFilter(
                async (context, next) =>
                    ReviewApi.IsQueueRequest(context.HttpContext.Request)
                        ? await ReviewApi.ListAsync(context.HttpContext.Request)
                        : await next(context)
            )
            .WithSummary("List articles in the order of their last change")
            .WithMetadata(
                new ApiParameter("order", "oldest (the default) or newest first."),
                new ApiParameter("state", "published, embargoed, scheduled, withdrawn, killed; or review, rejected."),
                new ApiParameter("has", "One of proposals, plans, pin, originalChange."),
                new ApiParameter("ids", $"Up to {ArticleFilter.MaxIds} ids of articles, with commas between them."),
                new ApiParameter("translationOf", "Id of an article, for its translations."),
                new ApiParameter("story", "Name of a story, for its near copies and translations."),
                new ApiParameter("publishedSince", "The earliest time of first publication: a date, or RFC 3339."),
                new ApiParameter("publishedBefore", "A date or a time before which articles were first published."),
                new ApiParameter("section", "A section with its subsections: news/local or News / Local."),
                new ApiParameter("author", "A name in the bylines."),
                new ApiParameter("topic", "Name of a topic."),
                new ApiParameter("kind", "One of Opinion, Analysis, Live."),
                new ApiParameter("language", "A BCP 47 tag; en includes en-GB."),
                new ApiParameter("by", "The key, person or source that made the current version."),
                new ApiParameter("source", "Name of a source."),
                new ApiParameter("text", "Text that headline or body contains."),
                ApiParameter.Since
            )
            .Paged(new StorePaging(DefaultLimit: 50, MaxLimit: 500))
            .Produces<ArticleListPage>();
        Forward(HttpMethods.Get, "/articles/{id}/versions", "/articles/{0}/versions")
            .WithSummary("List the version history of an article: time, author and reason")
            .WithMetadata(new ApiParameter("after", "Only later versions than this one.", IsInteger: true))
            // Storage sets the link.
            .Paged(new StorePaging(DefaultLimit: null, MaxLimit: 500, StorePaging.Number) { HasNextField = false })
            .Produces<ListedVersion[]>();
        Forward(HttpMethods.Get, "/articles/{id}/versions/{item}", "/articles/{0}/versions/{1}")
            .WithSummary("Read one version of an article")
            .SendsETag(ArticlesApi.VersionField)
            .Produces<ArticleState>();
        Forward(HttpMethods.Get, "/articles/{id}/diff", "/articles/{0}/diff")
            .WithSummary("Compare two versions, from and to; as HTML with Accept: text/html")
            .WithMetadata(
                new ApiParameter("from", "The earlier version.", IsInteger: true, IsRequired: true),
                new ApiParameter("to", "The later version.", IsInteger: true, IsRequired: true)
            )
            .Produces<VersionDifference>();
        Forward(HttpMethods.Get, "/articles/{id}/plans", "/articles/{0}/plans")
            .WithSummary("List scheduled changes")
            .Paged(new HostPaging())
            .Produces<ListedPlan[]>();
        Forward(HttpMethods.Delete, "/articles/{id}/plans/{plan}", "/articles/{0}/plans/{1}")
            .WithSummary("Cancel a scheduled change")
            .WithMetadata(ApiParameter.IfMatch)
            .Produces(204);
        Forward(HttpMethods.Get, "/articles/{id}/proposals", "/articles/{0}/proposals")
            .WithSummary("List proposals: updates from sources that await an editor's review")
            .Paged(new HostPaging())
            .Produces<ListedProposal[]>();
        MapChange("proposals", "item").WithSummary("Read the article as a proposal would make it, and the difference");
        MapChange("plans", "plan")
            .WithSummary("Read the article as a scheduled change would make it, and the difference");
        Forward(
                HttpMethods.Post,
                "/articles/{id}/proposals/{item}/ignore",
                "/articles/{0}/proposals/{1}",
                HttpMethod.Delete
            )
            .WithSummary("Discard a proposal and leave the article unchanged")
            .WithMetadata(ApiParameter.IfMatch)
            .Produces(204);
        Forward(HttpMethods.Get, "/articles/{id}/posts", "/articles/{0}/posts")
            .WithSummary("List the posts of a live blog, the newest first, withdrawn ones included")
            .Paged(new StorePaging(DefaultLimit: 50, MaxLimit: 500))
            .Produces<PostListPage>();
        Forward(HttpMethods.Get, "/articles/{id}/posts/{post}", "/articles/{0}/posts/{1}")
            .WithSummary("Read one post of a live blog")
            .SendsETag(field: null)
            .Produces<LivePost>();
        Forward(HttpMethods.Get, "/export", "/articles/export")
            .Declare(SectionReach.Handler)
            .WithSummary("Export all published articles as NDJSON; since limits it to later changes")
            .WithMetadata(ApiParameter.Since)
            .Produces<ArticlePublished>(200, "application/x-ndjson");

        RouteHandlerBuilder MapChange(string kind, string parameter) =>
            api.MapGet($"/articles/{{id}}/{kind}/{{{parameter}}}", (string id, HttpRequest request) =>
                    ReadChangeAsync(id, kind, (string)request.RouteValues[parameter]!, request.HttpContext)
                )
                .Produces<PendingChange>()
                .ProducesProblem(404);

        RouteHandlerBuilder Forward(string method, string pattern, string target, HttpMethod? sentAs = null) =>
            api.MapMethods(pattern, [method], async (HttpRequest request) =>
                {
                    var context = request.HttpContext;
                    var path = string.Format(
                        CultureInfo.InvariantCulture,
                        target,
                        Uri.EscapeDataString(context.GetRouteValue("id")?.ToString() ?? ""),
                        Uri.EscapeDataString(
                            request.RouteValues.SingleOrDefault(value => value.Key != "id").Value?.ToString() ?? ""
                        )
                    );
                    // Storage keeps the words of withdrawn articles out of a redacted export.
                    var query = HttpMethods.IsGet(method)
                        ? request.QueryString.Add("redact", "true")
                        : QueryString.Empty;
                    return await ForwardAsync(context, sentAs ?? new HttpMethod(method), path, query);
                })
                .ProducesProblem(404);
    }

    private static async Task<IResult> ReadChangeAsync(string id, string kind, string change, HttpContext context)
    {
        await context
            .RequestServices.GetRequiredService<PendingWrites>()
            .WaitForArticleAsync(id, context.RequestAborted);
        var storage = context.RequestServices.GetRequiredService<StorageClient>();
        var preview = await storage.PreviewChangeAsync(id, kind, change, context.RequestAborted);
        return preview.Ok
            ? TypedResults.Ok(
                new PendingChange(ArticleDocument.FromArticle(preview.Value.Article), preview.Value.Difference!)
            )
            : preview.Problem.ToHttpResult();
    }

    /// <summary>Forwards a request with its sender and <c>If-Match</c>, after the writes that came before it.</summary>
    public static async Task<IResult> ForwardAsync(
        HttpContext context,
        HttpMethod method,
        string path,
        QueryString query
    )
    {
        var pending = context.RequestServices.GetRequiredService<PendingWrites>();
        var isSettled = context.GetRouteValue("id") is string id
            ? await pending.WaitForArticleAsync(id, context.RequestAborted)
            : await pending.WaitForRecentAsync(context.RequestAborted);
        if (method != HttpMethod.Get)
        {
            if (EntityVersion.Parse(context.Request.Headers.IfMatch) is not { } expected)
                return EntityVersion.Unreadable.ToHttpResult();
            if (!isSettled)
                return IIntake.Late.ToHttpResult();
            query = query.Add("by", RequestActor.GetName(context.Request));
            if (expected > 0)
                query = query.Add("version", expected.ToString(CultureInfo.InvariantCulture));
        }
        await context
            .RequestServices.GetRequiredService<StorageClient>()
            .ForwardAsync(context, method, path + query, RequestActor.GetSections(context.Request), outdated =>
                ResponseRedactor.RedactProblem(context.Request, outdated).ToHttpResult()
            );
        return Results.Empty;
    }
}
