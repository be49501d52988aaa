using Broadsheet.Api;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Terms;

/// <summary>Endpoints for sections, topics and authors.</summary>
internal static class TermsApi
{
    private const int DefaultLimit = 100;
    private const int MaxLimit = 500;
    private const int MaxText = 500;

    public static void AddTerms(this WebApplicationBuilder builder)
    {
        builder.Services.AddDocuments(ServiceOptions.IngestionName, TermMove.Schema);
        builder.Services.AddSingleton<TermCatalog>().AddSingleton<TermEditor>().AddSingleton<TermMover>();
        builder.Services.AddSingleton<TermImporter>().AddJob<TermMoveWorker>();
    }

    public static void MapTerms(this RouteGroupBuilder api)
    {
        MapKind(api, TermKind.Section, "sections", "a section");
        MapKind(api, TermKind.Topic, "topics", "a topic");
        MapKind(api, TermKind.Author, "authors", "an author");
    }

    private static void MapPhoto(RouteGroupBuilder api, TermKind kind, string path, string one)
    {
        var shape = kind == TermKind.Author ? "a square" : "16:9";
        api.MapPut(path, (string id, HttpRequest request, TermEditor editor) =>
                PutPhotoAsync(kind, id, request, editor)
            )
            .Accepts<byte[]>("image/jpeg", "image/png", "image/webp", "image/avif", "image/gif", "image/*")
            .Audit("term.saved", (TermReport term) => term.Name)
            .DescribeChange($"Give {one} a photograph, which is cropped to {shape}")
            .WithDescription(
                $"Send the picture as the body, with at most {TermPhoto.MaxBytes / (1024 * 1024)} MB. It replaces the "
                    + "earlier one."
            )
            .ProducesProblem(413)
            .ProducesProblem(415);
        api.MapDelete(path, (string id, HttpRequest request, TermEditor editor) =>
                ChangeAsync(request, kind, id, (key, version, limit) =>
                    editor.SetPhotoAsync(kind, key, [], version, limit)
                )
            )
            .Audit("term.saved", (TermReport term) => term.Name)
            .DescribeChange($"Remove the photograph of {one}")
            .WithDescription("All other fields stay. The request also succeeds if there is no photograph.");
    }

    private static void MapKind(RouteGroupBuilder api, TermKind kind, string plural, string one)
    {
        var path = "/site/" + plural;
        MapPhoto(api, kind, path + "/{id}/photo", one);
        api.MapGet(path, (string? text, PageQuery page, TermCatalog catalog, CancellationToken cancellation) =>
                ListAsync(catalog, kind, text, page, cancellation)
            )
            .RequireScope(KeyScope.Read)
            .Paged(
                new StorePaging(DefaultLimit, MaxLimit, $"{StorePaging.Number}|{NeighbourCursor.Pattern}")
                {
                    HasNextField = false,
                }
            )
            .WithMetadata(new ApiParameter("text", $"A part of the name, in any case; at most {MaxText} characters."))
            .WithSummary($"List {plural} with their numbers of articles, and the renames and merges under way")
            .WithDescription(
                "It has those that published articles use, and those that somebody has created. `moves` shows the "
                    + "progress of renames and merges. The response is 503 while Rendering, which counts the articles, "
                    + "is down."
            )
            .Produces<TermListPage>()
            .ProducesProblem(400)
            .ProducesProblem(503);
        api.MapGet(path + "/{id}", async (string id, HttpContext context, TermCatalog catalog) =>
                Respond(await catalog.FindAsync(kind, ParseKey(kind, id), context.RequestAborted))
            )
            .RequireScope(KeyScope.Read)
            .WithSummary($"Read {one}")
            .WithDescription(
                "Its version is 1 until somebody changes it. After a rename or a merge, the earlier id gets 404."
            )
            .SendsETag()
            .Produces<TermReport>()
            .ProducesProblem(404)
            .ProducesProblem(503);
        MapChanges(api, kind, path, one);
    }

    private static void MapChanges(RouteGroupBuilder api, TermKind kind, string path, string one)
    {
        api.MapPost(path, async (HttpRequest request, TermEditor editor) =>
            {
                var change = await RequestBody.ReadJsonAsync<TermChange>(request);
                var created = change.Ok
                    ? await editor.CreateAsync(kind, change.Value, RequestActor.GetSections(request))
                    : change.Problem;

                return created.Ok
                    ? Results.Created($"/api{path}/{Uri.EscapeDataString(created.Value.Id)}", created.Value)
                    : created.Problem.ToHttpResult();
            })
            .RequireScope(KeyScope.Write)
            .Accepts<TermChange>("application/json")
            .Audit("term.created", (TermReport term) => term.Name)
            .WithSummary($"Create {one}")
            .WithDescription(
                "You need this only to describe one before it has articles. A name that exists already gets 409."
            )
            .SendsETag()
            .Produces<TermReport>(201)
            .ProducesProblem(400)
            .ProducesProblem(409)
            .ProducesProblem(503);
        api.MapPatch(path + "/{id}", (string id, HttpRequest request, TermEditor editor) =>
                ChangeAsync(request, kind, id, async (key, version, limit) =>
                    await RequestBody.ReadJsonAsync<TermChange>(request) is var change && change.Ok
                        ? await editor.ChangeAsync(kind, key, change.Value, version, limit)
                        : change.Problem
                )
            )
            .Accepts<TermChange>("application/json")
            .Audit("term.saved", (TermReport term) => term.Name)
            .DescribeChange($"Rename, describe, order or hide {one}")
            .WithDescription(
                "Fields that you leave out stay, and an empty string clears one. After a rename, the id follows the "
                    + "name, the old URL redirects, and the articles move in the background. A name that exists "
                    + "already gets 409: merge the two instead."
            );
        api.MapPost(path + "/{id}/merge", (string id, HttpRequest request, TermEditor editor) =>
                ChangeAsync(request, kind, id, async (key, version, limit) =>
                    await RequestBody.ReadJsonAsync<TermMerge>(request) is var merge && merge.Ok
                        ? await editor.MergeAsync(kind, key, ParseKey(kind, merge.Value.Into ?? ""), version, limit)
                        : merge.Problem
                )
            )
            .Accepts<TermMerge>("application/json")
            .Audit("term.merged")
            .DescribeChange($"Merge {one} into another, which the response shows")
            .WithDescription(
                "Its URL redirects, and its articles move in the background. `moves` in the list shows the progress."
            );
        api.MapDelete(path + "/{id}", async (string id, HttpRequest request, TermEditor editor) =>
                (
                    EntityVersion.Parse(request.Headers.IfMatch) is { } version
                        ? await editor.DeleteAsync(kind, ParseKey(kind, id), version, RequestActor.GetSections(request))
                        : EntityVersion.Unreadable
                )?.ToHttpResult() ?? Results.NoContent()
            )
            .RequireScope(KeyScope.Write)
            .WithMetadata(ApiParameter.IfMatch)
            .Audit("term.deleted")
            .WithSummary($"Delete {one} without articles")
            .WithDescription(
                "The response is 409 if it has published articles or subsections, or stands in `publication.json`. "
                    + "Merge or hide it instead."
            )
            .Produces(204)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(412);
    }

    private static RouteHandlerBuilder DescribeChange(this RouteHandlerBuilder endpoint, string summary) =>
        endpoint
            .RequireScope(KeyScope.Write)
            .WithMetadata(ApiParameter.IfMatch)
            .WithSummary(summary)
            .SendsETag()
            .Produces<TermReport>()
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(412)
            .ProducesProblem(503);

    private static string ParseKey(TermKind kind, string id) => id.Length > MaxText ? "" : TermSet.ParseKey(kind, id);

    private static async Task<IResult> ListAsync(
        TermCatalog catalog,
        TermKind kind,
        string? text,
        PageQuery query,
        CancellationToken cancellation
    )
    {
        if (text?.Length > MaxText)
            return new Problem($"text: give at most {MaxText} characters.")
                .WithCode("tooLong", ("count", MaxText))
                .At("text")
                .ToHttpResult();
        var page = await catalog.ListAsync(kind, text ?? "", query, cancellation);
        return page.Ok ? TypedResults.Ok(page.Value) : page.Problem.ToHttpResult();
    }

    private static Task<IResult> PutPhotoAsync(TermKind kind, string id, HttpRequest request, TermEditor editor) =>
        ChangeAsync(request, kind, id, async (key, version, limit) =>
        {
            var file = await LimitedBody.ReadAsync(request, TermPhoto.MaxBytes, "Choose a smaller photograph.");
            var photo = file.Then(content => TermPhoto.Create(content, kind));
            return photo.Ok ? await editor.SetPhotoAsync(kind, key, photo.Value, version, limit) : photo.Problem;
        });

    private static async Task<IResult> ChangeAsync(
        HttpRequest request,
        TermKind kind,
        string id,
        Func<string, int, string?, Task<Result<TermReport>>> change
    ) =>
        Respond(
            EntityVersion.Parse(request.Headers.IfMatch) is { } version
                ? await change(ParseKey(kind, id), version, RequestActor.GetSections(request))
                : EntityVersion.Unreadable
        );

    private static IResult Respond(Result<TermReport> term) =>
        term.Ok ? TypedResults.Ok(term.Value) : term.Problem.ToHttpResult();
}
