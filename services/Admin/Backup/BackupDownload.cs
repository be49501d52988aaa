using System.Globalization;
using Broadsheet.Commands.Backup;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Admin.Backup;

/// <summary>Sends a new, complete backup as a tar file. It is streamed, so it needs no room on a disk.</summary>
internal sealed partial class BackupDownload(
    OwnApi self,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<BackupDownload> logger
)
{
    /// <summary>Writes the response. Returns the problem if the backup failed before anything was sent.</summary>
    public async Task<Problem?> SendAsync(HttpContext context)
    {
        var response = context.Response;
        var name = string.Create(CultureInfo.InvariantCulture, $"broadsheet-backup-{time.GetUtcNow():yyyyMMdd-HHmmss}");
        response.ContentType = "application/x-tar";
        response.Headers.CacheControl = "no-store";
        response.Headers.ContentDisposition = $"attachment; filename={name}.tar";
        try
        {
            await SiteBackup.WriteTarAsync(
                self.GetAccess(),
                site.Value.Address,
                response.Body,
                name,
                context.RequestAborted
            );
        }
        catch (Exception exception) when (!context.RequestAborted.IsCancellationRequested)
        {
            Log.Failed(logger, exception);
            if (!response.HasStarted)
            {
                response.Headers.Remove("Content-Disposition");
                return new Problem(exception.Message, StatusCodes.Status503ServiceUnavailable);
            }
            // The browser then reports a failed download, so that half a backup cannot pass for a whole one.
            context.Abort();
        }
        return null;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "The download of a backup failed")]
        public static partial void Failed(ILogger logger, Exception exception);
    }
}
