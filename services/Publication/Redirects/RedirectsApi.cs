using Broadsheet.Api;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Site;

namespace Broadsheet.Publication.Redirects;

/// <summary>Endpoints of the redirect table.</summary>
internal static class RedirectsApi
{
    private const string Csv = "text/csv";
    private const int MaxFileBytes = 16_000_000;
    private const int DefaultLimit = 50;
    private const int MaxLimit = 500;

    public static void AddRedirects(this IServiceCollection services) =>
        services
            .AddSingleton<RenderingProbe>()
            .AddSingleton<RedirectTable>()
            .AddSingleton<RedirectImporter>()
            .AddSingleton<RedirectExporter>();

    public static void MapRedirects(this RouteGroupBuilder operators)
    {
        var redirects = operators.MapGroup("/site/redirects");
        redirects
            .MapGet("", ListAsync)
            .WithSummary("List redirects by their old URLs; q finds a text in either URL")
            .WithDescription(
                "Patterns follow all exact rules. A search reads for eight seconds at most, so follow the next page "
                    + "even if one is empty. The `formerUrls` of articles are not in this list."
            )
            .WithMetadata(new ApiParameter("q", "A text that the old URL or the target contains, in any case."))
            .Paged(new StorePaging(DefaultLimit, MaxLimit))
            .Produces<RedirectListPage>()
            .ProducesProblem(400);
        redirects
            .MapPost("", (HttpRequest request, RedirectTable table) => SaveAsync(null, request, table))
            .Audit<ListedRedirect>("redirect.saved", Describe)
            .WithSummary("Add a redirect")
            .WithDescription(
                "A rule applies only where the site has no page, or only a withdrawn article; otherwise it has "
                    + "`isShadowed`. An old URL that has a rule already gets 409, and so does a redirect loop."
            )
            .Accepts<RedirectRequest>("application/json")
            .SendsETag()
            .Produces<ListedRedirect>(201)
            .ProducesProblem(400)
            .ProducesProblem(409);
        MapFiles(redirects);
        MapRule(redirects);
    }

    private static void MapFiles(RouteGroupBuilder redirects)
    {
        redirects
            .MapGet("/csv", ExportAsync)
            .WithSummary("Export all redirects as CSV")
            .WithDescription("The file has exact rules and patterns, and `POST` on this URL reads it again.")
            .Produces<string>(200, Csv);
        redirects
            .MapPost("/csv", ImportAsync)
            .Audit("redirect.imported")
            .WithSummary("Add or replace redirects from CSV, or from Ghost's redirects.yaml or redirects.json")
            .WithDescription(
                $"The format is detected from the content. A file can have 50,000 rows and {MaxFileBytes / 1_000_000} "
                    + "MB, and the response lists invalid rows. After 15 seconds it reports the unprocessed rows as "
                    + "`remaining`; send the same file again to continue."
            )
            .Accepts<string>(Csv, "*/*")
            .Produces<RedirectImportReport>()
            .ProducesProblem(400)
            .ProducesProblem(413);
    }

    private static void MapRule(RouteGroupBuilder redirects)
    {
        redirects
            .MapGet("/{id}", async (string id, HttpContext context, RedirectTable table) =>
                Respond(await table.FindAsync(id, context.RequestAborted))
            )
            .WithSummary("Read a redirect")
            .WithDescription(
                "A pattern is returned as a regular expression. `isShadowed` tells whether an existing page keeps the "
                    + "rule from applying."
            )
            .SendsETag()
            .Produces<ListedRedirect>()
            .ProducesProblem(404);
        redirects
            .MapPut("/{id}", (string id, HttpRequest request, RedirectTable table) => SaveAsync(id, request, table))
            .Audit<ListedRedirect>("redirect.saved", Describe)
            .WithSummary("Replace a redirect")
            .WithDescription(
                "Without `from` the old URL stays, and another `from` gives the rule a new id. An old URL that has "
                    + "another rule gets 409, and so does a redirect loop."
            )
            .WithMetadata(ApiParameter.IfMatch)
            .Accepts<RedirectRequest>("application/json")
            .SendsETag()
            .Produces<ListedRedirect>()
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409);
        redirects
            .MapDelete("/{id}", DeleteAsync)
            .Audit("redirect.deleted")
            .WithSummary("Delete a redirect")
            .WithDescription("Browsers that have followed a permanent redirect may go on remembering it.")
            .WithMetadata(ApiParameter.IfMatch)
            .Produces(204)
            .ProducesProblem(404);
    }

    private static async Task<IResult> ListAsync(
        string? q,
        PageQuery query,
        RedirectTable table,
        CancellationToken cancellation
    )
    {
        var page = await table.ListAsync(q, query.After, query.Limit, cancellation);
        return page.Ok ? TypedResults.Ok(page.Value) : page.Problem.ToHttpResult();
    }

    private static async Task<IResult> SaveAsync(string? id, HttpRequest request, RedirectTable table)
    {
        if (EntityVersion.Parse(request.Headers.IfMatch) is not { } version)
            return EntityVersion.Unreadable.ToHttpResult();
        var (context, sent) = (request.HttpContext, await RequestBody.ReadJsonAsync<RedirectRequest>(request));
        var saved = sent.Ok
            ? await table.SaveAsync(id, sent.Value, version > 0 ? version : null, context.RequestAborted)
            : sent.Problem;
        return Respond(saved, isNew: id is null);
    }

    private static async Task<IResult> DeleteAsync(string id, HttpContext context, RedirectTable table)
    {
        if ((await table.FindAsync(id, context.RequestAborted)).Value is { } rule)
            ApiAudit.NameSubject(context.Request, Describe(rule));
        var problem = EntityVersion.Parse(context.Request.Headers.IfMatch) is { } version
            ? await table.DeleteAsync(id, version > 0 ? version : null, context.RequestAborted)
            : EntityVersion.Unreadable;
        return problem is null ? TypedResults.NoContent() : problem.ToHttpResult();
    }

    private static Task ExportAsync(HttpResponse response, RedirectExporter exporter, CancellationToken cancellation)
    {
        response.ContentType = Csv + "; charset=utf-8";
        response.Headers.ContentDisposition = "attachment; filename=redirects.csv";
        return exporter.WriteAsync(response.Body, cancellation);
    }

    private static async Task<IResult> ImportAsync(HttpRequest request, RedirectImporter importer)
    {
        var rules = (await LimitedBody.ReadAsync(request, MaxFileBytes, "Split the file.")).Then(file =>
            RedirectFile.Read(DocumentDecoder.Decode(file, request.ContentType))
        );
        if (UnknownFields.NoteInHeader(request.HttpContext, rules.Value?.IgnoredColumns ?? []) is { } ignored)
            return ignored.ToHttpResult();
        return rules.Ok
            ? TypedResults.Ok(
                await importer.ReplaceAsync(rules.Value.Rules, request.HttpContext.RequestAborted) with
                {
                    IgnoredColumns = rules.Value.IgnoredColumns,
                    IsReadByPosition = rules.Value.IsReadByPosition,
                }
            )
            : rules.Problem.ToHttpResult();
    }

    private static string Describe(ListedRedirect rule) => $"{rule.From} → {rule.To}";

    private static IResult Respond(Result<ListedRedirect> result, bool isNew = false)
    {
        if (!result.Ok)
            return result.Problem.ToHttpResult();

        return isNew
            ? TypedResults.Created($"/api/site/redirects/{result.Value.Id}", result.Value)
            : TypedResults.Ok(result.Value);
    }
}
