using Broadsheet.Commands.Backup;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Site;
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
) : Job(new("backups", LongestPause) { IsMonitor = true })
{
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ShortestPause = TimeSpan.FromSeconds(1);

    public override async Task RunAsync(CancellationToken stopping)
    {
        // Other services may stop at the same time, which must not count as a failed run.
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping, lifetime.ApplicationStopping);
        var due = await backups.ClaimAsync(ending.Token);
        if (due is null)
            await BackUpAsync(ending.Token);
        NextPause = TimeSpan.FromTicks(
            Math.Clamp((due - time.GetUtcNow())?.Ticks ?? 0, ShortestPause.Ticks, LongestPause.Ticks)
        );
    }

    // A stop can also come while the claim is written, or before the result is.
    public override Task ReleaseAsync(CancellationToken cancellation) => backups.ReleaseAsync(cancellation);

    private async Task BackUpAsync(CancellationToken stopping)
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
    }
}
