using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Transcoder.Programs;

namespace Broadsheet.Transcoder.Conversions;

/// <summary>Claims one recording after another, and renews the lease of each with its progress.</summary>
internal sealed partial class ConversionWorker(
    ConversionClient storage,
    RecordingConverter converter,
    Ffmpeg ffmpeg,
    DataFolder data,
    IHostApplicationLifetime lifetime,
    TimeProvider time,
    ILogger<ConversionWorker> logger
) : Job(new("conversions", TimeSpan.FromSeconds(10)) { IsPolling = true, IsRoutine = true })
{
    private static readonly TimeSpan RenewalInterval = TimeSpan.FromSeconds(1);

    private volatile int percent;

    public override async Task RunAsync(CancellationToken stopping)
    {
        ScratchFolder.Delete(data);
        // The check of the outside service reports it. Uploads wait meanwhile, and use up no attempt.
        if (await ffmpeg.FindProblemAsync(stopping) is not null)
            return;
        // Jobs stop after the drain, but a supervisor's signal reaches ffmpeg at once.
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping, lifetime.ApplicationStopping);
        while (!ending.IsCancellationRequested && (await storage.ClaimAsync(stopping)).Value is { } claim)
        {
            var outcome = await WorkAsync(claim, ending.Token);
            // If this fails, the lease ends by itself, and the next attempt finds the stored results.
            await storage.FinishAsync(claim, outcome, CancellationToken.None);
        }
    }

    private async Task<ConversionOutcome> WorkAsync(ConversionClaim claim, CancellationToken stopping)
    {
        percent = 0;
        using var lease = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var renewal = RenewAsync(claim, lease);
        var started = time.GetTimestamp();
        try
        {
            var outcome = await converter.ConvertAsync(claim, done => percent = done, lease.Token);
            var seconds = time.GetElapsedTime(started).TotalSeconds;
            Log.Converted(logger, claim.Id, claim.IsForLightCopy ? "light copy" : "files", seconds);
            return outcome;
        }
        catch (ConversionException exception) when (!lease.IsCancellationRequested)
        {
            Log.Failed(logger, claim.Id, exception.Fault, exception.Message);
            return new() { Fault = exception.Fault };
        }
        catch (Exception exception) when (exception is OperationCanceledException or ConversionException)
        {
            Log.Released(logger, claim.Id, exception.Message);
            return new() { IsReleased = true };
        }
        finally
        {
            await lease.CancelAsync();
            await renewal.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    // An outage of Storage does not end the work: nobody else can claim the recording meanwhile.
    private async Task RenewAsync(ConversionClaim claim, CancellationTokenSource lease)
    {
        Problem? problem;
        do
        {
            await Task.Delay(RenewalInterval, time, lease.Token);
            problem = await storage.RenewAsync(claim, percent, lease.Token);
        } while (problem?.Status != StatusCodes.Status409Conflict);
        await lease.CancelAsync();
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "Made the {Result} of recording {Id} in {Seconds:0.0} s"
        )]
        public static partial void Converted(ILogger logger, string id, string result, double seconds);

        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not convert recording {Id} ({Fault}): {Details}")]
        public static partial void Failed(ILogger logger, string id, RecordingFault fault, string details);

        [LoggerMessage(Level = LogLevel.Information, Message = "Gave recording {Id} back: {Reason}")]
        public static partial void Released(ILogger logger, string id, string reason);
    }
}
