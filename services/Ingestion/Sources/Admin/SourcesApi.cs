using System.Text;
using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Sources.Retention;
using Broadsheet.Site;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>
/// Endpoints for sources: find, list, add, change, pause, remove and poll them, and read or write OPML.
/// </summary>
internal static class SourcesApi
{
    public static void MapSources(this RouteGroupBuilder api)
    {
        api.MapGet("/sources", async (SourceService sources, CancellationToken cancellation) =>
                TypedResults.Ok(await sources.ListAsync(cancellation))
            )
            .Paged(new HostPaging())
            .WithSummary("List all sources with their status");
        api.MapGet("/sources/{id}", async (string id, SourceService sources, CancellationToken cancellation) =>
                Answer(await sources.FindAsync(id, cancellation))
            )
            .WithSummary("Read one source")
            .ProducesProblem(404);
        api.MapGet(
                "/sources/{id}/expiry",
                async (string id, int? days, ItemExpiry expiry, CancellationToken cancellation) =>
                    Answer(await expiry.PreviewAsync(id, days ?? 0, cancellation))
            )
            .WithSummary("Preview what a retention of some days would delete")
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(503);
        api.MapPost("/sources", PostAsync)
            .Accepts<SourceSettings>("application/json")
            .WithSummary("Add a feed; without a name, discover the feed of a site")
            .ProducesProblem(400)
            .ProducesProblem(409);
        api.MapPost("/sources/find", FindAsync)
            .ChangesNothing()
            .Accepts<SourceSettings>("application/json")
            .WithSummary("Discover the feeds at a site's URL without adding them")
            .ProducesProblem(400);
        api.MapPut("/sources/{id}", PutAsync)
            .AllowDiskReserve()
            .Accepts<SourceSettings>("application/json")
            .WithSummary("Change a source")
            .ProducesProblem(400)
            .ProducesProblem(404);
        api.MapDelete("/sources/{id}", DeleteAsync)
            .WithSummary("Remove a source; its articles stay")
            .ProducesProblem(404);
        api.MapPost("/sources/{id}/poll", async (string id, SourceService sources, CancellationToken cancellation) =>
                Answer(await sources.PollAsync(id, cancellation))
            )
            .AllowDiskReserve()
            .WithSummary("Poll a source now")
            .ProducesProblem(404);
        api.MapPost("/sources/{id}/pause", async (string id, SourceService sources, CancellationToken cancellation) =>
                Answer(await sources.PauseAsync(id, cancellation))
            )
            .AllowDiskReserve()
            .WithSummary("Pause polling of a source")
            .ProducesProblem(404);
        api.MapPost("/sources/{id}/resume", async (string id, SourceService sources, CancellationToken cancellation) =>
                Answer(await sources.ResumeAsync(id, cancellation))
            )
            .WithSummary("Resume polling of a paused source")
            .ProducesProblem(404);
        api.MapGet("/sources.opml", ExportAsync)
            .WithSummary("Export all sources as OPML")
            .Produces<string>(200, "text/x-opml");
        api.MapPost("/sources.opml", ImportAsync)
            .Accepts<string>("text/x-opml", "application/xml", "text/xml")
            .WithSummary("Import sources from an OPML file")
            .ProducesProblem(400)
            .ProducesProblem(413);
    }

    private static async Task<Results<Created<SourceReport>, ProblemHttpResult>> PostAsync(
        HttpRequest request,
        SourceService sources
    )
    {
        var settings = await RequestBody.ReadJsonAsync<SourceSettings>(request, isContent: false);
        var added = settings.Ok
            ? await sources.AddAsync(settings.Value, request.HttpContext.RequestAborted)
            : settings.Problem;
        return added.Ok
            ? TypedResults.Created($"/api/sources/{added.Value.Id}", added.Value)
            : added.Problem.ToHttpResult();
    }

    private static async Task<Results<Ok<IReadOnlyList<FeedCandidate>>, ProblemHttpResult>> FindAsync(
        HttpRequest request,
        Discovery discovery
    )
    {
        var settings = await RequestBody.ReadJsonAsync<SourceSettings>(request, isContent: false);
        return Answer(
            settings.Ok
                ? await discovery.FindAsync(
                    settings.Value.Address,
                    settings.Value.Credentials,
                    request.HttpContext.RequestAborted
                )
                : settings.Problem
        );
    }

    private static async Task<Results<Ok<SourceReport>, ProblemHttpResult>> PutAsync(
        string id,
        HttpRequest request,
        SourceService sources
    )
    {
        var settings = await RequestBody.ReadJsonAsync<SourceSettings>(request, isContent: false);
        return Answer(
            settings.Ok
                ? await sources.ChangeAsync(id, settings.Value, request.HttpContext.RequestAborted)
                : settings.Problem
        );
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteAsync(
        string id,
        SourceService sources,
        CancellationToken cancellation
    ) =>
        await sources.RemoveAsync(id, cancellation)
            ? TypedResults.NoContent()
            : SourceService.SourceNotFound(id).ToHttpResult();

    private static async Task<ContentHttpResult> ExportAsync(
        SourceService sources,
        IOptions<SiteOptions> site,
        CancellationToken cancellation
    ) =>
        TypedResults.Text(
            await sources.ExportAsync($"Sources of {site.Value.Name}", cancellation),
            "text/x-opml",
            Encoding.UTF8
        );

    private static async Task<Results<Ok<ImportReport>, ProblemHttpResult>> ImportAsync(
        HttpRequest request,
        SourceService sources
    )
    {
        var document = await RequestBody.ReadBytesAsync(request);
        return Answer(
            document.Ok
                ? await sources.ImportAsync(document.Value, request.HttpContext.RequestAborted)
                : document.Problem
        );
    }

    private static Results<Ok<T>, ProblemHttpResult> Answer<T>(Result<T> result)
        where T : class => result.Ok ? TypedResults.Ok(result.Value) : result.Problem.ToHttpResult();
}
