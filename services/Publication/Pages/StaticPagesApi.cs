using Broadsheet.Api;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Hosting.Disk;
using Broadsheet.Web;

namespace Broadsheet.Publication.Pages;

/// <summary>Endpoints of static pages.</summary>
internal static class StaticPagesApi
{
    public static void AddStaticPages(this IServiceCollection services) =>
        services.AddSingleton<PageCleaner>().AddSingleton<PageImporter>().AddSingleton<StaticPageEditor>();

    public static void MapStaticPages(this RouteGroupBuilder api)
    {
        var pages = api.MapGroup("/site/pages");
        pages
            .MapGet("", async (HttpRequest request, StaticPageEditor editor, CancellationToken cancellation) =>
                TypedResults.Ok(await editor.ListAsync(RequestActor.GetSections(request), cancellation))
            )
            .Paged(new HostPaging("pages"))
            .WithSummary("List all static pages in the order of the footer")
            .WithDescription(
                "Pages from Markdown files come first. Unpublished pages are included, and the entries have no body. A "
                    + "key with a section limit gets only the pages below its sections."
            );
        pages
            .MapPost("", (HttpRequest request, StaticPageEditor editor) => SaveAsync(null, request, editor))
            .Audit("page.saved", (StaticPageReport page) => page.Id)
            .WithSummary("Add a static page")
            .WithDescription(
                "It is public at once, unless you set `isDraft`; a page cannot be scheduled or restricted. Without a "
                    + "`path`, the title gives one. A path that another page or the site itself uses gets 409."
            )
            .Accepts<PageRequest>("application/json")
            .SendsETag()
            .Produces<StaticPageReport>(201)
            .ProducesProblem(400)
            .ProducesProblem(409);
        pages
            .MapPut("/order", OrderAsync)
            .Declare(SectionReach.Site)
            .Audit("page.ordered")
            .WithSummary("Order the static pages in the footer")
            .WithDescription(
                "The pages in `ids` come first, and the others follow in their present order. An unknown id gets 409. "
                    + "So does that of a Markdown file, because those always lead."
            )
            .Accepts<PageOrder>("application/json")
            .Produces(204)
            .ProducesProblem(400)
            .ProducesProblem(409);
        var one = pages.MapGroup("/{id}").ProducesProblem(404).ProducesProblem(409);
        MapPage(one);
    }

    private static void MapPage(RouteGroupBuilder one)
    {
        one.MapGet(
                "",
                async (string id, HttpRequest request, StaticPageEditor editor, CancellationToken cancellation) =>
                    Respond(await editor.FindAsync(id, RequestActor.GetSections(request), cancellation))
            )
            .WithSummary("Read a static page")
            .WithDescription(
                "Unlike the list, it has `body` and `pictures`. A page that comes from a Markdown file gets 409."
            )
            .SendsETag()
            .Produces<StaticPageReport>();
        one.MapPatch("", (string id, HttpRequest request, StaticPageEditor editor) => SaveAsync(id, request, editor))
            .AllowDiskReserve()
            .Audit("page.saved", (StaticPageReport page) => page.Id)
            .WithSummary("Change, rename, hide, publish or unpublish a static page")
            .WithDescription(
                "Fields that you leave out stay. A new `path` gives the page a new id, and the old URL of a published "
                    + "page redirects. A path that is taken gets 409, and so does a page that comes from a Markdown "
                    + "file."
            )
            .WithMetadata(ApiParameter.IfMatch)
            .Accepts<PageRequest>("application/json", "application/merge-patch+json")
            .SendsETag()
            .Produces<StaticPageReport>()
            .ProducesProblem(400);
        one.MapPost("/merge", MergeAsync)
            .Audit("page.merged")
            .WithSummary("Delete a static page and redirect its URL to another")
            .WithDescription(
                "The target in `into` must be another published page, or the response is 409. It keeps its own text, "
                    + "and the response shows it."
            )
            .WithMetadata(ApiParameter.IfMatch)
            .Accepts<PageMerge>("application/json")
            .SendsETag()
            .Produces<StaticPageReport>()
            .ProducesProblem(400);
        one.MapDelete("", DeleteAsync)
            .Audit("page.deleted")
            .WithSummary("Delete a static page")
            .WithDescription(
                "This cannot be undone, and leaves no redirect. To keep the URL working, merge the page into another."
            )
            .WithMetadata(ApiParameter.IfMatch)
            .Produces(204);
    }

    private static Task<IResult> SaveAsync(string? id, HttpRequest request, StaticPageEditor editor) =>
        ChangeAsync<PageRequest>(request, id is null, async (sent, version, sections) =>
        {
            var cancellation = request.HttpContext.RequestAborted;
            if (ImpliedRestriction.FindProblem(sent.Visibility) is { } unknown)
                return unknown;
            if (ImpliedRestriction.Find(sent.Visibility, sent.IsAccessibleForFree) is not { } implied)
                return await editor.SaveAsync(id, sent, version, sections, cancellation);
            var change =
                $"{implied.Field}: a static page cannot be restricted, so it is unpublished. "
                + "To show it to everybody, leave this field out and set isDraft to false.";
            var saved = await editor.SaveAsync(id, sent with { IsDraft = true }, version, sections, cancellation);
            return saved.Then<StaticPageReport>(page => page with { Changes = [change, .. page.Changes ?? []] });
        });

    private static Task<IResult> MergeAsync(string id, HttpRequest request, StaticPageEditor editor) =>
        ChangeAsync<PageMerge>(request, isNew: false, (sent, version, sections) =>
            editor.MergeAsync(id, sent.Into ?? "", version, sections, request.HttpContext.RequestAborted)
        );

    private static async Task<IResult> ChangeAsync<T>(
        HttpRequest request,
        bool isNew,
        Func<T, int?, string?, Task<Result<StaticPageReport>>> change
    )
        where T : class
    {
        if (EntityVersion.Parse(request.Headers.IfMatch) is not { } version)
            return EntityVersion.Unreadable.ToHttpResult();
        var sent = await RequestBody.ReadJsonAsync<T>(request);
        var changed = sent.Ok
            ? await change(sent.Value, version > 0 ? version : null, RequestActor.GetSections(request))
            : sent.Problem;
        return Respond(changed, isNew);
    }

    private static async Task<IResult> DeleteAsync(
        string id,
        HttpRequest request,
        StaticPageEditor editor,
        CancellationToken cancellation
    ) =>
        Respond(
            EntityVersion.Parse(request.Headers.IfMatch) is { } version
                ? await editor.DeleteAsync(
                    id,
                    version > 0 ? version : null,
                    RequestActor.GetSections(request),
                    cancellation
                )
                : EntityVersion.Unreadable
        );

    private static async Task<IResult> OrderAsync(HttpRequest request, StaticPageEditor editor)
    {
        var sent = await RequestBody.ReadJsonAsync<PageOrder>(request);
        return Respond(
            sent.Value?.Ids is { } ids
                ? await editor.OrderAsync(ids, request.HttpContext.RequestAborted)
                : sent.Problem ?? new Problem("ids: give the ids of the pages in their new order.")
        );
    }

    private static IResult Respond(Problem? problem) =>
        problem is null ? TypedResults.NoContent() : problem.ToHttpResult();

    private static IResult Respond(Result<StaticPageReport> result, bool isNew = false)
    {
        if (!result.Ok)
            return result.Problem.ToHttpResult();

        return isNew
            ? TypedResults.Created($"/api/site/pages/{Uri.EscapeDataString(result.Value.Id)}", result.Value)
            : TypedResults.Ok(result.Value);
    }
}
