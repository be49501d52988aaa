using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Ingestion.Access;
using Broadsheet.Ingestion.Admin.Processes;
using Broadsheet.Ingestion.Intake.Pictures;
using Broadsheet.Ingestion.Publication.Library;
using Broadsheet.Stores.Backup;

namespace Broadsheet.Ingestion.Admin.Backup;

/// <summary>
/// Endpoints through which <c>broadsheet backup</c> and <c>broadsheet restore</c> read and write a site's records.
/// Requests for the parts of Storage and Newsroom are forwarded to them.
/// </summary>
internal static class BackupApi
{
    private const string Newsroom = ServiceOptions.NewsroomName;
    private const int MaxTarget = 4096;

    /// <summary>Adds the client for Newsroom's parts. It does not retry, because bodies are streams.</summary>
    public static void AddBackupClient(this WebApplicationBuilder builder) =>
        builder
            .Services.AddHttpClient(nameof(BackupApi), client =>
            {
                client.ConfigureForService(builder.Configuration, Newsroom);
                client.Timeout = TimeSpan.FromSeconds(15);
            })
            .ConfigurePrimaryHttpMessageHandler(() =>
                new SocketsHttpHandler { ConnectTimeout = TimeSpan.FromSeconds(2), UseProxy = false }
            );

    /// <summary>The client for Newsroom's internal endpoints.</summary>
    public static HttpClient CreateNewsroomClient(this IHttpClientFactory clients) =>
        clients.CreateClient(nameof(BackupApi));

    public static void MapBackup(this RouteGroupBuilder api)
    {
        var backup = api.MapGroup("/backup").ExcludeFromDescription();
        backup.MapGet("", ListPartsAsync);
        backup.MapGet("/restore-log", async (IRestoreLogStore log, CancellationToken cancellation) =>
            Results.Text(await log.FindAsync(cancellation) ?? "{}", "application/json")
        );
        backup.MapPost("/restore-log", SetRestoreLogAsync).WithMetadata(BackupRoutes.BodyLimit);
        backup.MapPost("/runs", RecordRunAsync);
        backup.MapGet("/archive.tar", async (HttpContext context, BackupDownload download) =>
            (await download.SendAsync(context))?.ToHttpResult() ?? Results.Empty
        );
        backup.MapDelete("/{part}", HandlePartAsync);
        backup.MapGet("/{part}", HandlePartAsync);
        backup.MapPost("/{part}", HandlePartAsync).WithMetadata(BackupRoutes.BodyLimit);
        backup.MapGet("/pictures/{id}", ForwardPictureAsync);
        backup.MapPut("/pictures/{id}", ForwardPictureAsync).WithMetadata(BackupRoutes.BodyLimit);
    }

    // Newsroom's parts are read first, so that a backup has the pictures and the published version of each draft.
    private static async Task<IResult> ListPartsAsync(
        IEnumerable<BackupPart> parts,
        IHttpClientFactory clients,
        IConfiguration configuration,
        ProcessRegistry processes,
        CancellationToken cancellation
    )
    {
        var storage = await clients
            .CreateClient(MediaClient.Client)
            .GetFromJsonAsync<BackupContents>("/backup", cancellation);
        var own = parts.Describe(IngestionBackup.Service, storage!.Empty);
        BackupContents? newsroom;
        try
        {
            newsroom = configuration.HasNewsroom()
                ? await clients
                    .CreateClient(nameof(BackupApi))
                    .GetFromJsonAsync<BackupContents>(BackupRoutes.NewsroomPath, cancellation)
                : null;
        }
        catch (Exception exception) when (IsOutage(exception, cancellation))
        {
            return DescribeOutage(Newsroom);
        }
        return Results.Ok(
            own with
            {
                Parts = [.. AddPrefix(newsroom?.Parts), .. own.Parts, .. storage.Parts],
                Removable = [.. AddPrefix(newsroom?.Removable), .. own.Removable!],
                HasMixedReleases = processes.List().Any(process => process.Version != ProductVersion.Current),
            }
        );

        static IEnumerable<string> AddPrefix(IEnumerable<string>? names) =>
            names?.Select(name => BackupPartNames.NewsroomPrefix + name) ?? [];
    }

    private static async Task HandlePartAsync(
        string part,
        HttpContext context,
        IEnumerable<BackupPart> parts,
        IConfiguration configuration
    )
    {
        if (BackupPartNames.IsNewsroom(part) && configuration.HasNewsroom())
        {
            var name = Uri.EscapeDataString(part[BackupPartNames.NewsroomPrefix.Length..]);
            await ForwardAsync(context, Newsroom, $"{BackupRoutes.NewsroomPath}/{name}");
        }
        else if (parts.Find(IngestionBackup.Service, part) is { } own)
            await HandleOwnPartAsync(own, context);
        else
            await ForwardAsync(context, "storage", "/backup/" + Uri.EscapeDataString(part));
    }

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

    private static Task SetRestoreLogAsync(JsonElement json, IRestoreLogStore log, CancellationToken cancellation) =>
        log.SetAsync(json.GetRawText(), cancellation);

    private static Task ForwardPictureAsync(string id, HttpContext context) =>
        ForwardAsync(context, "storage", "/backup/pictures/" + Uri.EscapeDataString(id));

    private static async Task ForwardAsync(HttpContext context, string service, string path)
    {
        var (method, cancellation) = (new HttpMethod(context.Request.Method), context.RequestAborted);
        using var request = new HttpRequestMessage(method, path + context.Request.QueryString);
        if (method == HttpMethod.Post || method == HttpMethod.Put)
        {
            request.Content = new StreamContent(context.Request.Body);
            await context.RequestServices.GetRequiredService<CatalogBackfill>().PostponeAsync(cancellation);
        }
        using var client = context
            .RequestServices.GetRequiredService<IHttpClientFactory>()
            .CreateClient(service == Newsroom ? nameof(BackupApi) : MediaClient.Client);
        // The answer may take minutes. The gateway closes connections that are idle.
        client.Timeout = Timeout.InfiniteTimeSpan;
        try
        {
            using var response = await client.SendAsync(
                request,
                HttpCompletionOption.ResponseHeadersRead,
                cancellation
            );
            context.Response.StatusCode = (int)response.StatusCode;
            context.Response.ContentType = response.Content.Headers.ContentType?.ToString();
            await response.Content.CopyToAsync(context.Response.Body, cancellation);
        }
        // After the start, the exception breaks the connection, so that half a part cannot pass for a whole one.
        catch (Exception exception) when (IsOutage(exception, cancellation) && !context.Response.HasStarted)
        {
            await DescribeOutage(service).ExecuteAsync(context);
        }
    }

    private static bool IsOutage(Exception exception, CancellationToken cancellation) =>
        exception is HttpRequestException or OperationCanceledException && !cancellation.IsCancellationRequested;

    private static IResult DescribeOutage(string service) =>
        Results.Problem(
            $"The service {service} is not responding, and a backup or restore is incomplete without it. "
                + "Start it, then run the command again.",
            statusCode: StatusCodes.Status503ServiceUnavailable
        );

    internal sealed record FinishedRun(string? Target);
}
