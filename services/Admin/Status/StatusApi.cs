using Broadsheet.Admin.Processes;
using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Messaging;
using MassTransit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Admin.Status;

/// <summary>Endpoints for operators: the state of the site, its settings, and the rebuild of derived data.</summary>
internal static class StatusApi
{
    private static readonly TimeSpan PublishLimit = TimeSpan.FromSeconds(5);

    public static void MapStatus(this RouteGroupBuilder api)
    {
        api.MapGet("/status", async (SiteStatusReader reader, HttpContext context) =>
            {
                // Requests end soon while the database is away. This one says so instead; each part has a time limit.
                context.RequestAborted = CancellationToken.None;
                return TypedResults.Ok(await reader.ReadAsync(CancellationToken.None));
            })
            .WithSummary("Show the state of all services, queues and sources")
            .WithDescription(
                "It responds with 200 even while the database or a service is down, and leaves out what it could not "
                    + "read."
            );
        api.MapGet("/status/processes", async (ProcessRegistry processes, ProcessStateReader own) =>
                TypedResults.Ok(await processes.ListAsync(own))
            )
            .Paged(new HostPaging(Key: "process"))
            .WithSummary("List the processes of the site, with the progress of their rebuilds")
            .WithDescription(
                "The list is sorted by service. A process that stops reporting is shown as `silent`, and leaves the "
                    + "list after five minutes."
            );
        api.MapGet("/status/settings", (IConfiguration configuration) =>
                TypedResults.Ok(SettingsDump.Read(configuration))
            )
            .WithSummary("List the settings of this service without secrets")
            .WithDescription(
                "These are the configuration values of the responding process, by name. Keys, tokens and passwords "
                    + "appear as `(hidden)`. `GET /api/site/settings` has the publication's settings."
            );
        api.MapPost("/rebuild/{target}", RebuildAsync)
            .RequireSpareDisk()
            .WithSummary("Rebuild the search index or the pages from Storage")
            .WithDescription(
                "The rebuild runs in the background, and `GET /api/status/processes` shows its progress. The response "
                    + "is 503 while the message broker is down."
            )
            .ProducesProblem(404);
    }

    private static async Task<Results<Accepted<RebuildRequested>, ProblemHttpResult>> RebuildAsync(
        string target,
        IBus bus,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        if (target is not ("search" or "pages"))
            return new Problem(
                "There is nothing to rebuild with this name. Use search or pages.",
                StatusCodes.Status404NotFound
            ).ToHttpResult();
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(PublishLimit);
        var request = new RebuildRequested
        {
            Service = target == "pages" ? "rendering" : target,
            RequestedAt = time.Now(),
        };
        try
        {
            await bus.PublishCancellableAsync(request, limit.Token);
        }
        catch (Exception) when (!cancellation.IsCancellationRequested)
        {
            return new Problem(
                "The message broker does not answer. Ask for the rebuild again when it is back.",
                StatusCodes.Status503ServiceUnavailable
            ).ToHttpResult();
        }
        return TypedResults.Accepted((string?)null, request);
    }
}
