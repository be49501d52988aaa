using Broadsheet.Site;
using Broadsheet.Tool.Backup;
using Microsoft.Extensions.Options;

namespace Broadsheet.Admin.Backup;

/// <summary>
/// Runs the scheduled backups through this process's own API. So they need no gateway, public URL or API key.
/// </summary>
internal sealed partial class BackupScheduler(
    BackupLog backups,
    IOptions<BackupOptions> options,
    IOptions<SiteOptions> site,
    OwnApi self,
    IHostApplicationLifetime lifetime,
    TimeProvider time,
    ILogger<BackupScheduler> logger
) : BackgroundService
{
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ShortestPause = TimeSpan.FromSeconds(1);

    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var registration = lifetime.ApplicationStarted.Register(started.SetResult);
        await started.Task.WaitAsync(stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // The API closes before background services are stopped, which must not count as a failed run.
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping, lifetime.ApplicationStopping);
        while (!ending.IsCancellationRequested)
        {
            var pause = LongestPause;
            try
            {
                if (await backups.ClaimAsync(ending.Token) is { } due)
                    pause = due - time.GetUtcNow();
                else
                {
                    await RunAsync(ending.Token);
                    continue;
                }
            }
            catch (Exception exception)
            {
                // The store's outage has a log line of its own.
                Log.NoStore(logger, exception.Message);
            }
            pause = TimeSpan.FromTicks(Math.Clamp(pause.Ticks, ShortestPause.Ticks, LongestPause.Ticks));
            await Task.Delay(pause, time, ending.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task RunAsync(CancellationToken stopping)
    {
        var target = options.Value.Target!;
        var run = SiteBackup.RunAsync(
            self.GetAccess(),
            site.Value.Address,
            target,
            options.Value.Keep,
            text => Log.Warned(logger, text),
            stopping
        );
        while (await Task.WhenAny(run, Task.Delay(LongestPause, time, CancellationToken.None)) != run)
            await backups.RenewClaimAsync(stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        string? failure = null;
        try
        {
            var bytes = await run;
            Log.Finished(logger, target, bytes);
        }
        catch (Exception) when (stopping.IsCancellationRequested)
        {
            using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(2), time);
            await backups.ReleaseAsync(limit.Token);
            return;
        }
        catch (Exception exception)
        {
            failure = exception.Message.ReplaceLineEndings(" ");
            Log.Failed(logger, target, failure);
        }
        await backups.CompleteAsync(failure, stopping);
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Backed up to {Target}; {Bytes} bytes were new")]
        public static partial void Finished(ILogger logger, string target, long bytes);

        [LoggerMessage(
            Level = LogLevel.Error,
            Message = "The backup to {Target} failed and will be repeated: {Reason}"
        )]
        public static partial void Failed(ILogger logger, string target, string reason);

        [LoggerMessage(Level = LogLevel.Warning, Message = "Backup: {Warning}")]
        public static partial void Warned(ILogger logger, string warning);

        [LoggerMessage(Level = LogLevel.Debug, Message = "Could not read or write the state of backups: {Reason}")]
        public static partial void NoStore(ILogger logger, string reason);
    }
}
