using Broadsheet.Api;
using Broadsheet.Clients;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Exports;

/// <summary>Endpoints for the export of the whole site as WXR.</summary>
internal static class ExportsApi
{
    /// <summary>The act in the audit log.</summary>
    public const string Act = "site.exported";

    public static void AddExports(this WebApplicationBuilder builder)
    {
        SiteExportClient.AddTo(builder);
        builder.AddAudienceClient();
        builder.Services.AddDocuments(ServiceOptions.IngestionName, LatestExport.Schema);
        builder.Services.AddSingleton<WaitingTexts>().AddSingleton<SiteExporter>().AddSingleton<ExportDownload>();
    }

    public static void MapExports(this RouteGroupBuilder api)
    {
        api.MapGet("/export/wxr.tar", DownloadAsync)
            .WithSummary("Export the site for WordPress: WXR files, media and CSV files in one tar file")
            .WithDescription(
                "The file is sent while it is written, and `GET /api/export/status` shows the progress. A failure "
                    + "after the response has begun closes the connection. The audit log records each download."
            )
            .WithMetadata(
                new ApiParameter(
                    "partSize",
                    $"The largest size of one WXR file in MB, 1 to {ExportDownload.MaxPartSize}; by default "
                        + $"{ExportDownload.DefaultPartSize}."
                )
            )
            .Produces<byte[]>(200, "application/x-tar")
            .ProducesProblem(400)
            .ProducesProblem(503);
        api.MapGet("/export/status", ReadStatusAsync)
            .WithSummary("Read the progress or the result of the latest export for WordPress")
            .WithDescription(
                "An export that has reported nothing for a minute gets an `error`. The response is 404 if the site has "
                    + "never been exported."
            )
            .Produces<SiteExportStatus>()
            .ProducesProblem(404);
    }

    private static async Task<IResult> DownloadAsync(string? partSize, HttpContext context, ExportDownload download)
    {
        if (ExportDownload.ParsePartSize(partSize) is not { } partBytes)
            return new Problem($"partSize: give 1 to {ExportDownload.MaxPartSize} MB.")
                .WithCode("range", ("minimum", 1), ("maximum", ExportDownload.MaxPartSize))
                .At("partSize")
                .ToHttpResult();
        // Before the first byte, because a download that is stopped has also taken readers' addresses.
        await ApiAudit.RecordAsync(context, Act);
        return (await download.SendAsync(context, partBytes))?.ToHttpResult() ?? Results.Empty;
    }

    private static async Task<IResult> ReadStatusAsync(ExportDownload download, CancellationToken cancellation) =>
        await download.FindStatusAsync(cancellation) is { } status
            ? Results.Ok(status)
            : new Problem("The site has not been exported yet.", StatusCodes.Status404NotFound).ToHttpResult();
}
