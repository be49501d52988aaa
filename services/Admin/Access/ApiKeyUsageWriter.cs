using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Admin.Access;

/// <summary>Stores once a minute which keys were used, so that no request waits for it.</summary>
internal sealed partial class ApiKeyUsageWriter(
    ApiKeyVerifier keys,
    IApiKeyStore store,
    TimeProvider time,
    ILogger<ApiKeyUsageWriter> logger
) : BackgroundService
{
    private static readonly TimeSpan WriteInterval = TimeSpan.FromMinutes(1);

    /// <inheritdoc />
    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        if (!cancellationToken.IsCancellationRequested)
            await WriteUsageAsync(cancellationToken);
    }

    /// <summary>Stores the times of the keys that were used since the last call.</summary>
    internal async Task WriteUsageAsync(CancellationToken cancellation)
    {
        try
        {
            foreach (var (hash, at) in keys.DrainUsage())
                await store.SetLastUsedAsync(hash, at, cancellation);
        }
        catch (Exception exception) when (!cancellation.IsCancellationRequested)
        {
            // Only operators see these times, so a lost one does not matter.
            Log.NotWritten(logger, exception.Message);
        }
    }

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(WriteInterval, time);
        try
        {
            while (await timer.WaitForNextTickAsync(stoppingToken))
                await WriteUsageAsync(stoppingToken);
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // Stores the last times before the process ends.
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not store when keys were last used ({Reason})")]
        public static partial void NotWritten(ILogger logger, string reason);
    }
}
