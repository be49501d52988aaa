using System.Globalization;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Transcoder.Plans;
using Broadsheet.Transcoder.Programs;
using Microsoft.Extensions.Options;

namespace Broadsheet.Transcoder.Conversions;

/// <summary>
/// Does the work of one claim: fetches the source, runs the plan, checks the results and stores them.
/// </summary>
internal sealed class RecordingConverter(
    ConversionClient storage,
    Ffmpeg ffmpeg,
    DataFolder data,
    IOptions<TranscoderOptions> options,
    TimeProvider time
)
{
    // Together they outlast a restart of Storage, so that it costs no conversion.
    private const int TransferAttempts = 24;
    private static readonly TimeSpan TransferPause = TimeSpan.FromSeconds(5);

    /// <exception cref="ConversionException">The conversion has failed.</exception>
    /// <exception cref="OperationCanceledException">The work must be left to a later attempt.</exception>
    public async Task<ConversionOutcome> ConvertAsync(
        ConversionClaim claim,
        Action<int> reportPercent,
        CancellationToken cancellation
    )
    {
        try
        {
            using var scratch = new ScratchFolder(data, (long)options.Value.ScratchMegabytes << 20);
            return await ConvertAsync(claim, scratch, reportPercent, cancellation);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new ConversionException(RecordingFault.NoSpace, exception.Message);
        }
    }

    private async Task<ConversionOutcome> ConvertAsync(
        ConversionClaim claim,
        ScratchFolder scratch,
        Action<int> reportPercent,
        CancellationToken cancellation
    )
    {
        var file = await DownloadAsync(claim, scratch, cancellation);
        var plan = await PlanWithSoundAsync(claim, file, scratch, cancellation);
        if (claim.IsForLightCopy)
        {
            var light = await MakeAsync(file, plan, plan.ListLightArguments(), scratch, reportPercent, cancellation);
            await UploadAsync(claim, ConversionOutput.Light, light, cancellation);
            return new();
        }
        var needsMain = !claim.IsConverted && !(claim.IsStreamable && plan.CopiesAll);
        if (needsMain)
        {
            file = await MakeAsync(file, plan, plan.ListMainArguments(), scratch, reportPercent, cancellation);
            var result = Plan(claim, await ffmpeg.ProbeAsync(file, cancellation));
            if (plan.IsCutShort(result.Duration))
                throw new ConversionException(
                    RecordingFault.Damaged,
                    $"It has {result.Duration} of {plan.Duration} seconds."
                );
            plan = result;
        }
        // Before the main file, so that readers never get the video without it.
        if (plan.HasVideo)
            await UploadAsync(
                claim,
                ConversionOutput.Poster,
                await MakePosterAsync(file, plan, scratch, cancellation),
                cancellation
            );
        if (needsMain)
            await UploadAsync(claim, ConversionOutput.Main, file, cancellation);
        return new() { NeedsLightCopy = plan.NeedsLightCopy };
    }

    // Some studios leave the first two tracks silent, and have the sound on the next two.
    private async Task<ConversionPlan> PlanWithSoundAsync(
        ConversionClaim claim,
        string file,
        ScratchFolder scratch,
        CancellationToken cancellation
    )
    {
        var probe = await ffmpeg.ProbeAsync(file, cancellation);
        var plan = Plan(claim, probe);
        while (plan.ReplaceableAudio is [_, ..] chosen && !await HasSoundAsync(chosen))
        {
            probe = probe with { Streams = [.. probe.Streams.Where(stream => !chosen.Contains(stream.Index))] };
            var next = CreatePlan(claim, probe);
            if (next.Fault is not null)
                break;
            plan = next;
        }
        return plan;

        async Task<bool> HasSoundAsync(IEnumerable<int> streams)
        {
            var sample = scratch.GetPath("sound.raw");
            foreach (var arguments in streams.Select(ConversionPlan.ListSoundTestArguments))
            {
                await ffmpeg.ConvertAsync(file, arguments, sample, GetTimeLimit(plan), _ => { }, cancellation);
                if (new FileInfo(sample) is { Exists: true, Length: > 0 })
                    return true;
            }
            return false;
        }
    }

    private ConversionPlan CreatePlan(ConversionClaim claim, Probe probe) =>
        new(probe, claim.IsAudio, ffmpeg.HasZscale) { IsTrimmed = claim.IsTrimmed };

    private ConversionPlan Plan(ConversionClaim claim, Probe probe)
    {
        var plan = CreatePlan(claim, probe);
        return plan.Fault is { } fault
            ? throw new ConversionException(fault, "Its streams cannot be converted.")
            : plan;
    }

    private async Task<string> MakeAsync(
        string source,
        ConversionPlan plan,
        string[] arguments,
        ScratchFolder scratch,
        Action<int> reportPercent,
        CancellationToken cancellation
    )
    {
        var result = scratch.GetPath("result.mp4");
        var maxBytes = Math.Clamp(scratch.MeasureRoom(), 1, Recording.MaxBytes);
        await ffmpeg.ConvertAsync(
            source,
            [.. arguments, "-fs", maxBytes.ToString(CultureInfo.InvariantCulture)],
            result,
            GetTimeLimit(plan),
            seconds => reportPercent((int)Math.Clamp(100 * seconds / plan.Duration ?? 0, 0, 99)),
            cancellation
        );
        // At that size ffmpeg ends the file as if it were complete.
        if (new FileInfo(result).Length < maxBytes)
            return result;
        var fault = maxBytes == Recording.MaxBytes ? RecordingFault.TooLarge : RecordingFault.NoSpace;
        throw new ConversionException(fault, $"The result needs more than {maxBytes} bytes.");
    }

    private async Task<string> MakePosterAsync(
        string video,
        ConversionPlan plan,
        ScratchFolder scratch,
        CancellationToken cancellation
    )
    {
        var poster = scratch.GetPath("poster.jpg");
        try
        {
            await RunAsync(skipsDarkFrames: true);
        }
        catch (ConversionException exception) when (exception.Fault == RecordingFault.Damaged)
        {
            // Some versions fail if no frame is bright enough. A real fault repeats below.
        }
        if (!File.Exists(poster))
            await RunAsync(skipsDarkFrames: false);
        return File.Exists(poster) ? poster : throw new ConversionException(RecordingFault.Damaged, "It has no frame.");

        Task RunAsync(bool skipsDarkFrames) =>
            ffmpeg.ConvertAsync(
                video,
                plan.ListPosterArguments(skipsDarkFrames),
                poster,
                GetTimeLimit(plan),
                _ => { },
                cancellation
            );
    }

    // One slow core needs about ten times the length for 4K with HDR, and gets only the time that readers leave.
    private static TimeSpan GetTimeLimit(ConversionPlan plan) =>
        TimeSpan.FromSeconds(Math.Min(600 + 30 * (plan.Duration ?? 3_600), TimeSpan.SecondsPerDay * 2));

    private async Task<string> DownloadAsync(
        ConversionClaim claim,
        ScratchFolder scratch,
        CancellationToken cancellation
    )
    {
        var room = scratch.MeasureRoom();
        if (claim.Size >= room)
            throw new ConversionException(RecordingFault.NoSpace, $"It has {claim.Size} bytes, and {room} are free.");
        // Without an extension, ffmpeg goes by the content alone.
        var path = scratch.GetPath("source");
        await TransferAsync(
            () => File.Create(path),
            file => storage.DownloadAsync(claim, file, cancellation),
            cancellation
        );
        return path;
    }

    private Task UploadAsync(
        ConversionClaim claim,
        ConversionOutput output,
        string path,
        CancellationToken cancellation
    ) =>
        TransferAsync(
            () => File.OpenRead(path),
            file => storage.UploadAsync(claim, output, file, cancellation),
            cancellation
        );

    private async Task TransferAsync(
        Func<Stream> open,
        Func<Stream, Task<Problem?>> transfer,
        CancellationToken cancellation
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            await using var file = open();
            switch (await transfer(file))
            {
                case null:
                    return;
                case { Status: StatusCodes.Status503ServiceUnavailable } when attempt < TransferAttempts:
                    await Task.Delay(TransferPause, time, cancellation);
                    break;
                case { Status: StatusCodes.Status409Conflict } lost:
                    throw new OperationCanceledException(lost.Detail);
                case { Status: StatusCodes.Status507InsufficientStorage } full:
                    throw new ConversionException(RecordingFault.NoSpace, full.Detail);
                case var other:
                    throw new ConversionException(RecordingFault.Interrupted, other.Detail);
            }
        }
    }
}
