using Broadsheet.Contracts;
using Broadsheet.Hosting.Metrics;
using Broadsheet.S3;
using Microsoft.AspNetCore.Diagnostics;

namespace Broadsheet.Storage.Media;

/// <summary>
/// Checks S3 for the gauge, the process report and the log, and answers requests that it failed with 503. The process
/// stays ready, because articles need no S3.
/// </summary>
internal sealed partial class MediaStoreMonitor(S3MediaStore store, ILogger<MediaStoreMonitor> logger)
    : IExceptionHandler
{
    private const string ForReaders = "This file cannot be loaded just now. Please try again later.";

    private volatile string? problem;

    /// <summary>The reason why pictures cannot be read, or null. Anyone may see it.</summary>
    public string? Problem => problem;

    public async ValueTask<bool> TryHandleAsync(
        HttpContext context,
        Exception exception,
        CancellationToken cancellation
    )
    {
        if (exception is not S3Exception failure)
            return false;
        // The check has logged an outage already. A single lost object is seen only here.
        if (problem is null)
            Log.RequestFailed(logger, failure.Message);
        context.Response.Headers.RetryAfter = "5";
        context.Response.Headers.CacheControl = "no-store";
        var detail = context.Request.Path.StartsWithSegments("/media") ? ForReaders : failure.Summary;
        await TypedResults.Problem(detail, statusCode: StatusCodes.Status503ServiceUnavailable).ExecuteAsync(context);
        return true;
    }

    public async Task CheckAsync(CancellationToken stopping)
    {
        try
        {
            await CheckTwiceAsync(stopping);
            if (problem is not null)
                Log.Usable(logger);
            problem = null;
        }
        catch (S3Exception exception)
        {
            if (problem != exception.Summary)
                Log.Unusable(logger, exception.Message);
            problem = exception.Summary;
        }
        catch (Exception) when (!stopping.IsCancellationRequested)
        {
            // The database is down, which has a gauge and a log line of its own.
        }
        SiteMetrics.MediaStoreUp.Record(problem is null ? 1 : 0);
    }

    // One late answer is no outage. The first request of a process on a busy machine often is late.
    private async Task CheckTwiceAsync(CancellationToken stopping)
    {
        try
        {
            await store.CheckAsync(stopping);
        }
        catch (S3Exception) when (problem is null)
        {
            await store.CheckAsync(stopping);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error, Message = "Requests for pictures in S3 get 503. {Reason}")]
        public static partial void Unusable(ILogger logger, string reason);

        [LoggerMessage(Level = LogLevel.Warning, Message = "A request for a picture got 503. {Reason}")]
        public static partial void RequestFailed(ILogger logger, string reason);

        [LoggerMessage(Level = LogLevel.Information, Message = "Pictures in S3 can be read again")]
        public static partial void Usable(ILogger logger);
    }
}
