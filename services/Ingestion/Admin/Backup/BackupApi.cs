using System.Text.Json;
using Broadsheet.Ingestion.Intake.Pictures;
using Broadsheet.Stores.Backup;

namespace Broadsheet.Ingestion.Admin.Backup;

/// <summary>
/// Endpoints through which <c>broadsheet backup</c> and <c>broadsheet restore</c> read and write a site's records.
/// Requests for the parts of Storage are forwarded to it.
/// </summary>
internal static class BackupApi
{
    private const long MaxBodyBytes = 200_000_000;

    public static void MapBackup(this RouteGroupBuilder api)
    {
        var backup = api.MapGroup("/backup").ExcludeFromDescription();
        backup.MapGet("", ListPartsAsync);
        backup.MapGet("/restore-log", async (IRestoreLogStore log, CancellationToken cancellation) =>
            Results.Text(await log.FindAsync(cancellation) ?? "{}", "application/json")
        );
        backup
            .MapPost("/restore-log", SetRestoreLogAsync)
            .WithMetadata(new Microsoft.AspNetCore.Mvc.RequestSizeLimitAttribute(MaxBodyBytes));
        backup.MapDelete("/{part}", RemoveRecordAsync);
        backup.MapGet("/{part}", ReadPartAsync);
        backup
            .MapPost("/{part}", RestorePartAsync)
            .WithMetadata(new Microsoft.AspNetCore.Mvc.RequestSizeLimitAttribute(MaxBodyBytes));
        backup.MapGet("/pictures/{id}", (string id, HttpContext context) =>
            ForwardAsync(context, $"pictures/{Uri.EscapeDataString(id)}")
        );
        backup
            .MapPut("/pictures/{id}", (string id, HttpContext context) =>
                ForwardAsync(context, $"pictures/{Uri.EscapeDataString(id)}{context.Request.QueryString}")
            )
            .WithMetadata(new Microsoft.AspNetCore.Mvc.RequestSizeLimitAttribute(MaxBodyBytes));
    }

    private static async Task<BackupContents> ListPartsAsync(
        IEnumerable<BackupPart> parts,
        IHttpClientFactory clients,
        CancellationToken cancellation
    )
    {
        var storage = await clients
            .CreateClient(MediaClient.Client)
            .GetFromJsonAsync<BackupContents>("/backup", cancellation);
        return new BackupContents(
            storage!.Empty,
            [
                .. parts.Where(part => part.Service == IngestionBackup.Service).Select(part => part.Name),
                .. storage.Parts,
            ],
            [.. parts.Where(part => part.Remove is not null).Select(part => part.Name)]
        );
    }

    private static async Task ReadPartAsync(string part, HttpContext context, IEnumerable<BackupPart> parts)
    {
        if (FindOwn(parts, part) is not { } own)
        {
            await ForwardAsync(context, Uri.EscapeDataString(part));
            return;
        }
        context.Response.ContentType = "application/x-ndjson";
        await own.WriteLinesAsync(context.Response.Body, context.RequestAborted);
    }

    private static async Task RestorePartAsync(string part, HttpContext context, IEnumerable<BackupPart> parts)
    {
        if (FindOwn(parts, part) is not { } own)
            await ForwardAsync(context, Uri.EscapeDataString(part));
        else
            await ChangeAsync(context, async () =>
                Results.Ok(await own.RestoreLinesAsync(context.Request.Body, context.RequestAborted))
            );
    }

    private static Task RemoveRecordAsync(string part, string id, HttpContext context, IEnumerable<BackupPart> parts) =>
        ChangeAsync(context, async () =>
        {
            if (FindOwn(parts, part)?.Remove is not { } remove)
                return Results.NotFound();
            await remove(id, context.RequestAborted);
            return Results.NoContent();
        });

    // Containers mount the publication read-only. The tool passes the reason on to the operator.
    private static async Task ChangeAsync(HttpContext context, Func<Task<IResult>> change)
    {
        IResult result;
        try
        {
            result = await change();
        }
        catch (Exception exception)
            when (exception
                    is InvalidDataException
                        or UnauthorizedAccessException
                        or (IOException and not BadHttpRequestException)
            )
        {
            result = Results.Problem(exception.Message, statusCode: StatusCodes.Status409Conflict);
        }
        await result.ExecuteAsync(context);
    }

    private static Task SetRestoreLogAsync(JsonElement json, IRestoreLogStore log, CancellationToken cancellation) =>
        log.SetAsync(json.GetRawText(), cancellation);

    private static BackupPart? FindOwn(IEnumerable<BackupPart> parts, string name) =>
        parts.FirstOrDefault(part => part.Service == IngestionBackup.Service && part.Name == name);

    private static async Task ForwardAsync(HttpContext context, string path)
    {
        using var request = new HttpRequestMessage(new HttpMethod(context.Request.Method), "/backup/" + path);
        if (!HttpMethods.IsGet(context.Request.Method))
            request.Content = new StreamContent(context.Request.Body);
        using var client = context
            .RequestServices.GetRequiredService<IHttpClientFactory>()
            .CreateClient(MediaClient.Client);
        // The answer may take minutes. The gateway closes connections that are idle.
        client.Timeout = Timeout.InfiniteTimeSpan;
        using var response = await client.SendAsync(
            request,
            HttpCompletionOption.ResponseHeadersRead,
            context.RequestAborted
        );
        context.Response.StatusCode = (int)response.StatusCode;
        context.Response.ContentType = response.Content.Headers.ContentType?.ToString();
        await response.Content.CopyToAsync(context.Response.Body, context.RequestAborted);
    }
}
