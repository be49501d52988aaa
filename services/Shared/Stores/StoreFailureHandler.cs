using Broadsheet.Hosting.Disk;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Stores;

/// <summary>Answers requests that failed because of a store with 503 or 507 instead of 500.</summary>
internal sealed class StoreFailureHandler(DiskSpaceMonitor disk, MongoMonitor? monitor = null) : IExceptionHandler
{
    /// <inheritdoc />
    public async ValueTask<bool> TryHandleAsync(
        HttpContext context,
        Exception exception,
        CancellationToken cancellation
    )
    {
        if (StoreFailure.FromException(exception) is not { } failure)
            return false;
        if (failure.IsFull && exception is not (DiskFullException or HttpRequestException))
            disk.ReportFullDisk(exception.Message);
        if (failure == StoreFailure.Unavailable && monitor?.IsRefusing == true)
            failure = StoreFailure.Refused;
        await failure.WriteAsync(context);
        return true;
    }
}
