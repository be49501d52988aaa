using System.Text.Json;
using Broadsheet.Admin.Processes;
using Broadsheet.Api;
using Broadsheet.Clients;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Modules;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Admin.Backup;

/// <summary>
/// Endpoints through which <c>broadsheet backup</c> and <c>broadsheet restore</c> read and write a site's records.
/// Requests for the parts of other services are forwarded to them.
/// </summary>
internal static class BackupApi
{
    private const string Own = ServiceOptions.IngestionName;
    private const int MaxTarget = 4096;

    public static void MapBackup(this RouteGroupBuilder api)
    {
        var backup = api.MapGroup("/backup").ExcludeFromDescription();
        backup.MapGet("", ListPartsAsync);
        backup.MapGet("/restore-log", async (IRestoreLogStore log, CancellationToken cancellation) =>
            Results.Text(await log.FindAsync(cancellation) ?? "{}", "application/json")
        );
        backup.MapPost("/restore-log", SetRestoreLogAsync).WithMetadata(BackupRoutes.BodyLimit);
        backup.MapPost("/runs", RecordRunAsync).AllowDiskReserve();
        backup.MapGet("/archive.tar", async (HttpContext context, BackupDownload download) =>
            (await download.SendAsync(context))?.ToHttpResult() ?? Results.Empty
        );
        backup.MapDelete("/{part}", HandlePartAsync);
        backup.MapGet("/{part}", HandlePartAsync);
        backup.MapPost("/{part}", HandlePartAsync).WithMetadata(BackupRoutes.BodyLimit);
        backup.MapPost("/pictures/used", FindUsedAsync).AllowDiskReserve();
        backup.MapGet("/pictures/{id}", ForwardPictureAsync);
        backup.MapPut("/pictures/{id}", ForwardPictureAsync).WithMetadata(BackupRoutes.BodyLimit);
    }

    // The parts of Storage are read last, so that a backup has the articles and pictures that the others refer to.
    private static async Task<IResult> ListPartsAsync(
        IEnumerable<BackupPart> parts,
        ModuleCatalog modules,
        ModuleClient client,
        ProcessRegistry processes,
        IOptions<SiteOptions> site,
        CancellationToken cancellation
    )
    {
        List<(string Prefix, BackupContents Contents)> all = [("", parts.Describe(Own, isEmpty: true))];
        var owners = all[0].Contents.Parts.ToDictionary(part => part, _ => Own);
        foreach (var service in ListServices(modules))
        {
            if (await client.ListPartsAsync(service, cancellation).OrNullIfUnavailableAsync() is not { } contents)
                return DescribeOutage(service.Name);
            foreach (var part in contents.Parts)
                owners[service.BackupPrefix + part] = service.Name;
            all.Insert(service.BackupPrefix.Length > 0 ? 0 : all.Count, (service.BackupPrefix, contents));
        }
        return Results.Ok(
            new BackupContents(
                all.All(one => one.Contents.Empty),
                ListNames(contents => contents.Parts),
                ListNames(contents => contents.Removable)
            )
            {
                Address = site.Value.GetAddresses().Report,
                Services = owners,
                Permanent = ListNames(contents => contents.Permanent),
                HasMixedReleases = processes.List().Any(process => process.Version != ProductVersion.Current),
            }
        );

        List<string> ListNames(Func<BackupContents, IEnumerable<string>?> select) =>
            [.. all.SelectMany(one => select(one.Contents) ?? [], (one, name) => one.Prefix + name)];
    }

    private static Task HandlePartAsync(string part, HttpContext context, IEnumerable<BackupPart> parts) =>
        parts.Find(Own, part) is { } own ? HandleOwnPartAsync(own, context) : ForwardAsync(context, part);

    // Containers mount the publication read-only. The tool passes the reason on to the operator.
    private static async Task HandleOwnPartAsync(BackupPart part, HttpContext context)
    {
        try
        {
            await part.HandleRequestAsync(context);
        }
        catch (Exception exception)
            when (!HttpMethods.IsGet(context.Request.Method)
                && exception
                    is InvalidDataException
                        or UnauthorizedAccessException
                        or (IOException and not BadHttpRequestException)
            )
        {
            await Results.Problem(exception.Message, statusCode: StatusCodes.Status409Conflict).ExecuteAsync(context);
        }
    }

    private static async Task<IResult> RecordRunAsync(FinishedRun run, BackupLog log, CancellationToken cancellation)
    {
        if (run.Target is not { Length: > 0 and <= MaxTarget } || run.Target.Any(char.IsControl))
            return Results.Problem($"target: give one line of 1 to {MaxTarget} characters.", statusCode: 400);
        await log.RecordFinishedAsync(run.Target, cancellation);
        return Results.NoContent();
    }

    // An erasure of no article changes nothing, and names the pictures that drafts, fronts and terms use.
    private static async Task<IResult> FindUsedAsync(HttpRequest request, ErasureCleanup modules)
    {
        var ids = await RequestBody.ReadJsonAsync<string[]>(request);
        return ids.Ok
            ? Results.Ok(await modules.DeleteRecordsAsync([], ids.Value, request.HttpContext.RequestAborted))
            : ids.Problem.ToHttpResult();
    }

    private static Task SetRestoreLogAsync(JsonElement json, IRestoreLogStore log, CancellationToken cancellation) =>
        log.SetAsync(json.GetRawText(), cancellation);

    private static Task ForwardPictureAsync(string id, HttpContext context) =>
        ForwardAsync(context, BackupPartNames.Pictures, "/" + Uri.EscapeDataString(id));

    private static async Task ForwardAsync(HttpContext context, string part, string below = "")
    {
        var services = context.RequestServices;
        var modules = services.GetRequiredService<ModuleCatalog>();
        var service = ListServices(modules)
            .Where(one => part.StartsWith(one.BackupPrefix, StringComparison.Ordinal))
            .MaxBy(one => one.BackupPrefix.Length)!;
        if (HttpMethods.IsPost(context.Request.Method) || HttpMethods.IsPut(context.Request.Method))
            foreach (var module in modules.ListHosted(Own))
                await module.NoteRestoreAsync(services, context.RequestAborted);
        var path = Uri.EscapeDataString(part[service.BackupPrefix.Length..]) + below;
        if (!await services.GetRequiredService<ModuleClient>().TryForwardPartAsync(context, service, path))
            await DescribeOutage(service.Name).ExecuteAsync(context);
    }

    private static IEnumerable<ModuleManifest> ListServices(ModuleCatalog modules) =>
        modules.ListServicesExcept(Own).Where(service => service.BackupPath is not null);

    private static IResult DescribeOutage(string service) =>
        Results.Problem(
            $"The service {service} is not responding, and a backup or restore is incomplete without it. "
                + "Start it, then run the command again.",
            statusCode: StatusCodes.Status503ServiceUnavailable
        );

    internal sealed record FinishedRun(string? Target);
}
