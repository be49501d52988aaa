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
        MapReads(api);
        MapChanges(api);
        MapPolling(api);
        MapOpml(api);
    }

    private static void MapReads(RouteGroupBuilder api)
    {
        api.MapGet("/sources", async (SourceService sources, CancellationToken cancellation) =>
                TypedResults.Ok(await sources.ListAsync(cancellation))
            )
            .Paged(new HostPaging())
            .WithSummary("List all sources with their status")
            .WithDescription("The list is sorted by name, and includes paused sources. Credentials are never shown.");
        api.MapGet("/sources/{id}", async (string id, SourceService sources, CancellationToken cancellation) =>
                Answer(await sources.FindAsync(id, cancellation))
            )
            .WithSummary("Read one source")
            .WithDescription(
                "It has the settings, the state of polling, and problems such as `dropped` and `conflicts`. "
                    + "Credentials are never shown."
            )
            .ProducesProblem(404);
        api.MapGet(
                "/sources/{id}/expiry",
                async (string id, int? days, ItemExpiry expiry, CancellationToken cancellation) =>
                    Answer(await expiry.PreviewAsync(id, days ?? 0, cancellation))
            )
            .WithSummary("Preview what a retention of some days would delete")
            .WithDescription(
                "It counts the old items that would expire and stay, and changes nothing. If `isComplete` is false, it "
                    + "had time for only the oldest part of the archive. To apply the retention, set the source's "
                    + "`retentionDays`."
            )
            .WithMetadata(
                new ApiParameter(
                    "days",
                    $"The retention in days after an item's last change, 1 to {FeedSource.MaxRetentionDays}. Without "
                        + "it the response is 400."
                )
            )
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(503);
    }

    private static void MapChanges(RouteGroupBuilder api)
    {
        api.MapPost("/sources", PostAsync)
            .Accepts<SourceSettings>("application/json")
            .Audit("source.added", (SourceReport source) => source.Name)
            .WithSummary("Add a feed; without a name, discover the feed of a site")
            .WithDescription(
                "The source is polled at once. Without a `name`, the first feed that is found gives its URL and title. "
                    + "A URL that is a source already gets 409. Credentials are sent only to the scheme, host and port "
                    + "of `address`. AP's key goes in `credentials.token`."
            )
            .ProducesProblem(400)
            .ProducesProblem(409);
        api.MapPost("/sources/find", FindAsync)
            .ChangesNothing()
            .Accepts<SourceSettings>("application/json")
            .WithSummary("Discover the feeds at a site's URL without adding them")
            .WithDescription(
                "The site fetches `address`, with the `credentials` if you give them. Send a result's `address` to "
                    + "`POST /api/sources` to add it."
            )
            .ProducesProblem(400);
        api.MapPut("/sources/{id}", PutAsync)
            .AllowDiskReserve()
            .Accepts<SourceSettings>("application/json")
            .Audit("source.changed", (SourceReport source) => source.Name)
            .WithSummary("Change a source")
            .WithDescription(
                "It replaces the settings, but `policy`, `profile` and `credentials` stay if you leave them out. The "
                    + "next poll is due at once, and reads all items again. If `address` gets another scheme, host or "
                    + "port, the stored credentials are deleted, and `note` says so."
            )
            .ProducesProblem(400)
            .ProducesProblem(404);
        api.MapDelete("/sources/{id}", DeleteAsync)
            .Audit("source.removed")
            .WithSummary("Remove a source; its articles stay")
            .WithDescription(
                "Polling stops, and a WebSub subscription ends with the hub's next delivery. To keep the settings, "
                    + "pause it instead."
            )
            .ProducesProblem(404);
    }

    private static void MapPolling(RouteGroupBuilder api)
    {
        api.MapPost("/sources/{id}/poll", async (string id, SourceService sources, CancellationToken cancellation) =>
                Answer(await sources.PollAsync(id, cancellation))
            )
            .AllowDiskReserve()
            .WithSummary("Poll a source now")
            .WithDescription(
                "The response comes when the poll has ended, and has its result. A paused source is polled too."
            )
            .ProducesProblem(404);
        api.MapPost("/sources/{id}/pause", async (string id, SourceService sources, CancellationToken cancellation) =>
                Answer(await sources.PauseAsync(id, cancellation))
            )
            .AllowDiskReserve()
            .Audit("source.paused", (SourceReport source) => source.Name)
            .WithSummary("Pause polling of a source")
            .WithDescription("It lasts until you resume the source. Its settings and articles stay.")
            .ProducesProblem(404);
        api.MapPost("/sources/{id}/resume", async (string id, SourceService sources, CancellationToken cancellation) =>
                Answer(await sources.ResumeAsync(id, cancellation))
            )
            .Audit("source.resumed", (SourceReport source) => source.Name)
            .WithSummary("Resume polling of a paused source")
            .WithDescription(
                "The source is polled at once, and its count of failures is reset. This also resumes one that the site "
                    + "paused because it failed too often."
            )
            .ProducesProblem(404);
    }

    private static void MapOpml(RouteGroupBuilder api)
    {
        api.MapGet("/sources.opml", ExportAsync)
            .WithSummary("Export all sources as OPML")
            .WithDescription("Other feed readers can import the file, and so can `POST` on this URL.")
            .Produces<string>(200, "text/x-opml");
        api.MapPost("/sources.opml", ImportAsync)
            .Accepts<string>("text/x-opml", "application/xml", "text/xml")
            .Audit("source.imported")
            .WithSummary("Import sources from an OPML file")
            .WithDescription(
                "Feeds that are sources already stay as they are. The response counts the added and the known ones, "
                    + "and gives the reason for each that was rejected."
            )
            .WithMetadata(
                new ApiParameter("policy", "The review policy of the new sources. Without it, all their items wait.")
            )
            .ProducesProblem(400)
            .ProducesProblem(413);
    }

    private static async Task<Results<Created<SourceReport>, ProblemHttpResult>> PostAsync(
        HttpRequest request,
        SourceService sources
    )
    {
        var settings = await RequestBody.ReadJsonAsync<SourceSettings>(request);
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
        var settings = await RequestBody.ReadJsonAsync<SourceSettings>(request);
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
        var settings = await RequestBody.ReadJsonAsync<SourceSettings>(request);
        return Answer(
            settings.Ok
                ? await sources.ChangeAsync(id, settings.Value, request.HttpContext.RequestAborted)
                : settings.Problem
        );
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteAsync(
        string id,
        HttpRequest request,
        SourceService sources,
        CancellationToken cancellation
    )
    {
        ApiAudit.NameSubject(request, (await sources.FindAsync(id, cancellation)).Value?.Name);
        return await sources.RemoveAsync(id, cancellation)
            ? TypedResults.NoContent()
            : SourceService.SourceNotFound(id).ToHttpResult();
    }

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
        string? policy,
        SourceService sources
    )
    {
        var document = await RequestBody.ReadBytesAsync(request);
        return Answer(
            document.Ok
                ? await sources.ImportAsync(document.Value, policy, request.HttpContext.RequestAborted)
                : document.Problem
        );
    }

    private static Results<Ok<T>, ProblemHttpResult> Answer<T>(Result<T> result)
        where T : class => result.Ok ? TypedResults.Ok(result.Value) : result.Problem.ToHttpResult();
}
