using System.Globalization;
using Broadsheet.Api;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Site.Terms;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// Endpoints that Storage answers: lists, versions, differences, planned changes, proposals, posts and the export.
/// Ingestion checks the key and forwards the request.
/// </summary>
internal static class ArticleReadApi
{
    private static readonly object[] ListParameters =
    [
        new ApiParameter("order", "`oldest` (the default) or `newest` change first."),
        new ApiParameter(
            "state",
            "`published`, `embargoed`, `withdrawn` or `killed`. `scheduled` is under embargo or with a scheduled "
                + "change. `review` and `rejected` list the review queue instead, by default 100 items a page. "
                + "Without it, all stored articles are listed."
        ),
        new ApiParameter(
            "has",
            "`proposals`, `plans` (stopped ones too), `pin`, or `originalChange` for outdated translations and free "
                + "ones of restricted originals. `desk` leaves out wire items that no editor has edited or released."
        ),
        new ApiParameter("ids", $"Up to {ArticleFilter.MaxIds} ids of articles, with commas between them."),
        new ApiParameter("translationOf", "The id of an original, for its translations."),
        new ApiParameter("story", "The exact name of a story, for its near copies and translations."),
        new ApiParameter(
            "publishedSince",
            "Only articles first published at or after this date (`2026-05-03`) or time (RFC 3339)."
        ),
        new ApiParameter(
            "publishedBefore",
            "Only articles first published before this date (`2026-05-03`) or time (RFC 3339)."
        ),
        new ApiParameter(
            "section",
            "A section with its subsections, as a path (`news/local`) or as names (`News / Local`)."
        ),
        new ApiParameter("author", "A whole name in the bylines, in any case."),
        new ApiParameter("topic", "The whole name of a topic, in any case."),
        new ApiParameter("kind", "`Opinion`, `Analysis` or `Live`, in any case."),
        new ApiParameter("language", "A BCP 47 tag; `en` includes `en-GB`."),
        new ApiParameter(
            "by",
            "The whole name of the key, person or source that made the current version, in any case."
        ),
        new ApiParameter("source", "The whole name of a source, in any case."),
        new ApiParameter("text", "A text that the headline or the body's HTML contains, in any case."),
        ApiParameter.Since,
    ];

    public static void MapArticleReads(this RouteGroupBuilder api)
    {
        api.Forward(HttpMethods.Get, "/articles", "/articles/list")
            .Declare(SectionReach.Handler)
            .AddEndpointFilter(
                async (context, next) =>
                    ReviewApi.IsQueueRequest(context.HttpContext.Request)
                        ? await ReviewApi.ListAsync(context.HttpContext.Request)
                        : await next(context)
            )
            .WithSummary("List articles in the order of their last change")
            .WithDescription(
                "With the oldest first, an article that changes while you page is listed again later, and never left "
                    + "out. A request examines about 10,000 articles at most, so a page can be short or empty. To find "
                    + "words in the whole archive, use `GET /api/search`."
            )
            .WithMetadata(ListParameters)
            .Paged(new StorePaging(DefaultLimit: 50, MaxLimit: 500))
            .Produces<ArticleListPage>();
        MapVersions(api);
        MapPendingChanges(api);
        MapPosts(api);
        MapExport(api);
    }

    private static void MapVersions(RouteGroupBuilder api)
    {
        api.Forward(HttpMethods.Get, "/articles/{id}/versions", "/articles/{0}/versions")
            .WithSummary("List the version history of an article: time, author and reason")
            .WithDescription(
                "The oldest comes first, and the current version last. The entries have the headline but not the text."
            )
            .WithMetadata(new ApiParameter("after", "Only versions with a higher number than this.", IsInteger: true))
            // Storage sets the link.
            .Paged(new StorePaging(DefaultLimit: null, MaxLimit: 500, StorePaging.Number) { HasNextField = false })
            .Produces<ListedVersion[]>();
        api.Forward(HttpMethods.Get, "/articles/{id}/versions/{item}", "/articles/{0}/versions/{1}")
            .WithSummary("Read one version of an article")
            .WithDescription("To restore it, send its `article` to `PUT /api/articles/{id}`.")
            .SendsETag(ArticlesApi.VersionField)
            .Produces<ArticleState>();
        api.Forward(HttpMethods.Get, "/articles/{id}/diff", "/articles/{0}/diff")
            .WithSummary("Compare two versions, from and to; as HTML with Accept: text/html")
            .WithDescription(
                "It compares words, links and fields. A rewritten passage of over 5,000 words may be shown as replaced "
                    + "entirely, with `isCoarse`. A version that the article does not have gets 404."
            )
            .WithMetadata(
                new ApiParameter(
                    "from",
                    "The number of the earlier version, from 1.",
                    IsInteger: true,
                    IsRequired: true
                ),
                new ApiParameter("to", "The number of the later version.", IsInteger: true, IsRequired: true)
            )
            .Produces<VersionDifference>();
    }

    private static void MapPendingChanges(RouteGroupBuilder api)
    {
        api.Forward(HttpMethods.Get, "/articles/{id}/plans", "/articles/{0}/plans")
            .WithSummary("List scheduled changes")
            .WithDescription(
                "Each entry names the fields that it will set. Stopped changes are included, with the reason in "
                    + "`problem`."
            )
            .Paged(new HostPaging())
            .Produces<ListedPlan[]>();
        api.Forward(HttpMethods.Delete, "/articles/{id}/plans/{plan}", "/articles/{0}/plans/{1}")
            .Audit("article.planCancelled")
            .WithSummary("Cancel a scheduled change")
            .WithDescription("The article stays as it is. If the change came from a proposal, that does not come back.")
            .WithMetadata(ApiParameter.IfMatch)
            .Produces(204);
        api.Forward(HttpMethods.Get, "/articles/{id}/proposals", "/articles/{0}/proposals")
            .WithSummary("List proposals: updates from sources that await an editor's review")
            .WithDescription(
                "After an editor changes an article, updates from its source wait here until you take or ignore them. "
                    + "The source's takedowns and embargoes apply at once. A source can only postpone a time that an "
                    + "editor has set. Its later usable version brings back an article that it had withdrawn, unless "
                    + "an editor has also taken that down."
            )
            .Paged(new HostPaging())
            .Produces<ListedProposal[]>();
        api.MapChange("proposals", "item")
            .WithSummary("Read the article as a proposal would make it, and the difference")
            .WithDescription(
                "It changes nothing. The article has the fields that the source changed, and its present ones "
                    + "otherwise."
            );
        api.MapChange("plans", "plan")
            .WithSummary("Read the article as a scheduled change would make it, and the difference")
            .WithDescription("It changes nothing, and serves to check the change before its time.");
        api.Forward(
                HttpMethods.Post,
                "/articles/{id}/proposals/{item}/ignore",
                "/articles/{0}/proposals/{1}",
                HttpMethod.Delete
            )
            .Audit("proposal.rejected")
            .WithSummary("Discard a proposal and leave the article unchanged")
            .WithDescription(
                "Each proposed text has its own id, and an outdated one gets 412. A later text from the source becomes "
                    + "a new proposal."
            )
            .WithMetadata(ApiParameter.IfMatch)
            .Produces(204);
    }

    private static void MapPosts(RouteGroupBuilder api)
    {
        api.Forward(HttpMethods.Get, "/articles/{id}/posts", "/articles/{0}/posts")
            .WithSummary("List the posts of a live blog, the newest first, withdrawn ones included")
            .WithDescription("Posts are ordered by `published`, not by their last change.")
            .Paged(new StorePaging(DefaultLimit: 50, MaxLimit: 500))
            .Produces<PostListPage>();
        api.Forward(HttpMethods.Get, "/articles/{id}/posts/{post}", "/articles/{0}/posts/{1}")
            .WithSummary("Read one post of a live blog")
            .WithDescription("The `ETag` is the post's `revision`, not the version of the article.")
            .SendsETag(field: null)
            .Produces<LivePost>();
    }

    private static void MapExport(RouteGroupBuilder api)
    {
        api.Forward(HttpMethods.Get, "/export", "/articles/export")
            .Declare(SectionReach.Handler)
            .WithSummary("Export all published articles as NDJSON; since limits it to later changes")
            .WithDescription(
                "Each line has one article, the oldest change first, and the posts of live blogs follow at the end. An "
                    + "article that was taken down is a deletion mark with the status `Withdrawn` and no text. The "
                    + "header `As-Of` gives the time at which the export began; later changes may be missing. Articles "
                    + "under embargo are left out."
            )
            .WithMetadata(ApiParameter.Since)
            .Produces<ArticlePublished>(200, "application/x-ndjson");
    }

    private static RouteHandlerBuilder MapChange(this RouteGroupBuilder api, string kind, string parameter) =>
        api.MapGet($"/articles/{{id}}/{kind}/{{{parameter}}}", (string id, HttpRequest request) =>
                ReadChangeAsync(id, kind, (string)request.RouteValues[parameter]!, request.HttpContext)
            )
            .Produces<PendingChange>()
            .ProducesProblem(404);

    private static RouteHandlerBuilder Forward(
        this RouteGroupBuilder api,
        string method,
        string pattern,
        string target,
        HttpMethod? sentAs = null
    ) =>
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
                var query = HttpMethods.IsGet(method) ? request.QueryString.Add("redact", "true") : QueryString.Empty;
                return await ForwardAsync(context, sentAs ?? new HttpMethod(method), path, query);
            })
            .ProducesProblem(404);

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
