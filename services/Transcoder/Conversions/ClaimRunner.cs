using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Transcoder.Plans;
using Broadsheet.Transcoder.Programs;
using Microsoft.Extensions.Options;

namespace Broadsheet.Transcoder.Conversions;

/// <summary>Runs one conversion, and renews its lease with its progress, also while it is paused.</summary>
internal sealed partial class ClaimRunner(
    ConversionClient storage,
    FfmpegInstallation installation,
    DataFolder data,
    IOptions<TranscoderOptions> options,
    TimeProvider time,
    ILogger<ConversionWorker> logger
)
{
    private static readonly TimeSpan RenewalInterval = TimeSpan.FromSeconds(1);

    public async Task<ConversionOutcome> RunAsync(
        ConversionClaim claim,
        FfmpegAbilities abilities,
        PauseSwitch pause,
        CancellationToken stopping
    )
    {
        var percent = 0;
        using var lease = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var renewal = RenewAsync(claim, () => percent, lease);
        var started = time.GetTimestamp();
        try
        {
            using var scratch = new ScratchFolder(data, (long)options.Value.ScratchMegabytes << 20);
            var ffmpeg = new Ffmpeg(installation, options.Value, pause, time);
            var transfer = new RecordingTransfer(storage, claim, time);
            var converter = new RecordingConverter(claim, transfer, ffmpeg, abilities, scratch, done => percent = done);
            var outcome = await converter.ConvertAsync(lease.Token);
            var seconds = time.GetElapsedTime(started).TotalSeconds;
            Log.Converted(logger, claim.Id, claim.IsForLightCopy ? "light copy" : "files", seconds);
            return outcome;
        }
        catch (ConversionException exception) when (!lease.IsCancellationRequested)
        {
            Log.Failed(logger, claim.Id, exception.Fault, exception.Message);
            return new() { Fault = exception.Fault, MissingAbility = exception.MissingAbility };
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Log.Failed(logger, claim.Id, RecordingFault.NoSpace, exception.Message);
            return new() { Fault = RecordingFault.NoSpace };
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
    private async Task RenewAsync(ConversionClaim claim, Func<int> getPercent, CancellationTokenSource lease)
    {
        Problem? problem;
        do
        {
            await Task.Delay(RenewalInterval, time, lease.Token);
            problem = await storage.RenewAsync(claim, getPercent(), lease.Token).CatchOutageAsync();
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
