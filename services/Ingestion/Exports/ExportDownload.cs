using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Exports;

/// <summary>Sends an export as a tar file while it is written, and records its progress.</summary>
internal sealed partial class ExportDownload(
    SiteExporter exporter,
    DocumentCollection<LatestExport> latest,
    DataFolder data,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<ExportDownload> logger
)
{
    /// <summary>The default size of a WXR file in MB, which is that of WP-CLI's export.</summary>
    public const int DefaultPartSize = 15;

    public const int MaxPartSize = 1_000;

    private const int ReportsBetweenKeepAlives = 10;

    private static readonly TimeSpan ReportInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LongestSilence = TimeSpan.FromMinutes(1);

    /// <summary>The size of a WXR file in bytes, from a number of MB; null if the text is no such number.</summary>
    public static long? ParsePartSize(string? megabytes)
    {
        if (string.IsNullOrEmpty(megabytes))
            return DefaultPartSize * 1_000_000L;
        var isNumber = int.TryParse(megabytes, CultureInfo.InvariantCulture, out var size);
        return isNumber && size is >= 1 and <= MaxPartSize ? size * 1_000_000L : null;
    }

    public async Task<SiteExportStatus?> FindStatusAsync(CancellationToken cancellation)
    {
        var status = (await latest.FindAsync(LatestExport.OnlyId, cancellation))?.Status;
        var isAbandoned = status is { IsComplete: false, Error: null } && time.Now() - status.Updated > LongestSilence;
        return isAbandoned ? status! with { Error = "The site stopped while it was running." } : status;
    }

    /// <summary>Writes the response. Returns the problem if the export failed before anything was sent.</summary>
    public async Task<Problem?> SendAsync(HttpContext context, long partBytes)
    {
        var response = context.Response;
        var status = new SiteExportStatus { Started = time.Now(), Updated = time.Now() };
        var name = string.Create(CultureInfo.InvariantCulture, $"broadsheet-export-{status.Started:yyyyMMdd-HHmmss}");
        response.ContentType = "application/x-tar";
        response.Headers.CacheControl = "no-store";
        response.Headers.ContentDisposition = $"attachment; filename={name}.tar";
        using var tar = new ExportTar(response.Body, name, data.Root, time);
        try
        {
            await using var output = new ExportOutput(tar, site.Value, partBytes, status);
            await WriteAsync(tar, output, context.RequestAborted);
            await SaveAsync(output.Status with { IsComplete = true });
            await tar.CompleteAsync();
            return null;
        }
        catch (Exception exception)
        {
            var isStopped = context.RequestAborted.IsCancellationRequested;
            if (!isStopped)
                Log.Failed(logger, exception);
            var problem = new Problem(
                isStopped ? "The download was stopped." : exception.Message,
                StatusCodes.Status503ServiceUnavailable
            );
            await SaveAsync(status with { Error = problem.Detail });
            if (response.HasStarted)
            {
                // The browser then reports a failed download.
                context.Abort();
                return null;
            }
            response.Headers.Remove("Content-Disposition");
            return problem;
        }
    }

    private async Task WriteAsync(ExportTar tar, ExportOutput output, CancellationToken cancellation)
    {
        await SaveAsync(output.Status);
        using var timer = new PeriodicTimer(ReportInterval, time);
        var reporting = ReportAsync();
        try
        {
            await exporter.WriteAsync(tar, output, cancellation);
        }
        finally
        {
            // Disposing the timer ends the loop.
            timer.Dispose();
            await reporting;
        }

        async Task ReportAsync()
        {
            for (var count = 1; await timer.WaitForNextTickAsync(cancellation); count++)
            {
                await SaveAsync(output.Status);
                if (count % ReportsBetweenKeepAlives == 0)
                    await tar.KeepAliveAsync(cancellation);
            }
        }
    }

    private Task SaveAsync(SiteExportStatus status) =>
        latest.SetAsync(new(status with { Updated = time.Now() }), CancellationToken.None);

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "The export of the site failed")]
        public static partial void Failed(ILogger logger, Exception exception);
    }
}
