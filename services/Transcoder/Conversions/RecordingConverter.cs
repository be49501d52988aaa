using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Transcoder.Plans;
using Broadsheet.Transcoder.Programs;

namespace Broadsheet.Transcoder.Conversions;

/// <summary>
/// Does the work of one claim: fetches the source, runs the plan, checks the results and stores them.
/// </summary>
internal sealed class RecordingConverter(
    ConversionClaim claim,
    RecordingTransfer transfer,
    Ffmpeg ffmpeg,
    FfmpegAbilities abilities,
    ScratchFolder scratch,
    Action<int> reportPercent
)
{
    /// <exception cref="ConversionException">The conversion has failed.</exception>
    /// <exception cref="OperationCanceledException">The work must be left to a later attempt.</exception>
    public async Task<ConversionOutcome> ConvertAsync(CancellationToken cancellation)
    {
        var file = await transfer.DownloadAsync(scratch, cancellation);
        var plan = Plan(await ffmpeg.ProbeAsync(file, cancellation));
        if (claim.IsForLightCopy)
        {
            var light = await MakeAsync(file, plan, plan.ListLightArguments(), cancellation);
            await transfer.UploadAsync(ConversionOutput.Light, light, cancellation);
            return new();
        }

        try
        {
            plan = await new SourceExaminer(ffmpeg, scratch, file, Plan).ExamineAsync(plan, cancellation);
            if (!claim.IsConverted)
                await PublishAsync(file, plan, cancellation);
        }
        catch (ConversionException exception) when (exception.Fault == RecordingFault.Interrupted)
        {
            if (await ffmpeg.IsDamagedAsync(file, plan, cancellation))
                throw new ConversionException(RecordingFault.Damaged, exception.Message);
            throw;
        }
        return new()
        {
            NeedsLightCopy = plan.NeedsLightCopy,
            Contents = SourceInventory.Describe(plan),
            SubtitleTexts = [.. plan.Probe.Streams.Select(stream => stream.Text).OfType<string>()],
        };
    }

    private ConversionPlan Plan(Probe probe)
    {
        var plan = new ConversionPlan(probe, claim, abilities);
        if (plan.FindFault() is not { } fault)
            return plan;
        var missing = plan.FindMissingAbility();
        throw new ConversionException(fault, RecordingFaults.Describe(fault, missing)) { MissingAbility = missing };
    }

    private async Task PublishAsync(string file, ConversionPlan plan, CancellationToken cancellation)
    {
        var needsMain = !(claim.IsStreamable && plan.CopiesAll);
        if (needsMain)
        {
            file = await MakeAsync(file, plan, plan.ListMainArguments(), cancellation);
            plan = await CheckResultAsync(file, plan, cancellation);
        }
        // Before the main file, so that readers never get the video without it.
        if (plan.Video is not null)
        {
            var poster = await MakePosterAsync(file, plan, cancellation);
            await transfer.UploadAsync(ConversionOutput.Poster, poster, cancellation);
        }
        if (needsMain)
            await transfer.UploadAsync(ConversionOutput.Main, file, cancellation);
    }

    // Returns the plan for the result, from which the poster is made.
    private async Task<ConversionPlan> CheckResultAsync(
        string file,
        ConversionPlan plan,
        CancellationToken cancellation
    )
    {
        ConversionPlan result;
        try
        {
            result = new(await ffmpeg.ProbeAsync(file, cancellation), claim with { Sounds = null }, abilities);
        }
        catch (ConversionException exception) when (exception.Fault == RecordingFault.Damaged)
        {
            // The damaged file is ours.
            throw new ConversionException(RecordingFault.Interrupted, exception.Message);
        }
        if (result.FindFault() is not null || (plan.Video is not null && result.Video is null))
            throw new ConversionException(RecordingFault.Interrupted, "The result lacks a stream.");
        if (plan.IsCutShort(result.Duration))
            throw new ConversionException(
                RecordingFault.Damaged,
                $"It has {result.Duration} of {plan.Duration} seconds."
            );
        return result;
    }

    private async Task<string> MakeAsync(
        string source,
        ConversionPlan plan,
        string[] arguments,
        CancellationToken cancellation
    )
    {
        await File.WriteAllTextAsync(scratch.GetPath(ChapterList.FileName), plan.Chapters.ToFile(), cancellation);
        var result = scratch.GetPath("result.mp4");
        var maxBytes = Math.Clamp(scratch.MeasureRoom(), 1, Recording.MaxBytes);
        await ffmpeg.ConvertAsync(
            source,
            plan,
            [.. arguments, "-fs", maxBytes.ToString(CultureInfo.InvariantCulture)],
            result,
            seconds => reportPercent((int)Math.Clamp(100 * seconds / plan.Duration ?? 0, 0, 99)),
            cancellation
        );
        // At that size ffmpeg ends the file as if it were complete.
        if (new FileInfo(result).Length < maxBytes)
            return result;
        var fault = maxBytes == Recording.MaxBytes ? RecordingFault.TooLarge : RecordingFault.NoSpace;
        throw new ConversionException(fault, $"The result needs more than {maxBytes} bytes.");
    }

    private async Task<string> MakePosterAsync(string video, ConversionPlan plan, CancellationToken cancellation)
    {
        var poster = scratch.GetPath("poster.jpg");
        try
        {
            await RunAsync(skipsDarkFrames: true);
        }
        catch (ConversionException exception) when (exception.Fault == RecordingFault.Interrupted)
        {
            // Some versions fail if no frame is bright enough. A real fault repeats below.
        }
        if (!File.Exists(poster))
            await RunAsync(skipsDarkFrames: false);
        return File.Exists(poster)
            ? poster
            : throw new ConversionException(RecordingFault.Interrupted, "It has no frame.");

        Task RunAsync(bool skipsDarkFrames) =>
            ffmpeg.ConvertAsync(video, plan, plan.ListPosterArguments(skipsDarkFrames), poster, _ => { }, cancellation);
    }
}
