using Broadsheet.Contracts;
using Broadsheet.Transcoder.Plans;
using Broadsheet.Transcoder.Programs;
using static System.FormattableString;

namespace Broadsheet.Transcoder.Conversions;

/// <summary>Finds what a source's headers do not tell: silent tracks, dropouts, and the text of subtitles.</summary>
internal sealed class SourceExaminer(
    Ffmpeg ffmpeg,
    ScratchFolder scratch,
    string file,
    Func<Probe, ConversionPlan> createPlan
)
{
    // For all tracks of a file, which Storage keeps in one record. That is about forty hours of speech.
    private const int MaxSubtitleBytes = 4_000_000;

    /// <summary>The plan for a source with these findings.</summary>
    public async Task<ConversionPlan> ExamineAsync(ConversionPlan plan, CancellationToken cancellation)
    {
        plan = createPlan(await FindSilenceAsync(plan, cancellation));
        plan = createPlan(await FindDropoutsAsync(plan, cancellation));
        return createPlan(await ReadSubtitlesAsync(plan, cancellation));
    }

    // Studios deliver a fixed number of tracks, and leave the unused ones silent.
    private async Task<Probe> FindSilenceAsync(ConversionPlan plan, CancellationToken cancellation)
    {
        const string FirstSound = "-af silenceremove=start_periods=1:start_threshold=-60dB -t 0.1 -f s16le";
        var probe = plan.Probe;
        var channels = plan.Sound.Offered.Where(stream => stream.IsStudioChannel).ToList();
        foreach (var stream in channels.Count > 2 ? channels : [])
        {
            var sample = await ExtractAsync(plan, stream, FirstSound, cancellation);
            probe = probe.Replace(stream with { IsSilent = sample is not { Exists: true, Length: > 0 } });
        }
        return probe;
    }

    // Encoding fills gaps by itself, except for the long ones of a broadcast.
    private async Task<Probe> FindDropoutsAsync(ConversionPlan plan, CancellationToken cancellation)
    {
        var probe = plan.Probe;
        var isBroadcast = probe.Format.FormatName is "mpegts" or "mpeg";
        if (!isBroadcast && !plan.Sound.CanCopy)
            return probe;
        foreach (var stream in isBroadcast ? plan.Streams : plan.Sound.Chosen)
        {
            var dropouts = await ffmpeg.MeasureDropoutsAsync(file, plan, stream.Index, cancellation);
            probe = probe.Replace(stream with { Dropouts = dropouts });
        }
        return probe;
    }

    private async Task<Probe> ReadSubtitlesAsync(ConversionPlan plan, CancellationToken cancellation)
    {
        var probe = plan.Probe;
        long room = MaxSubtitleBytes;
        foreach (var stream in plan.Probe.Streams.Where(stream => stream.CodecType == "subtitle"))
        {
            if (await ExtractSubtitlesAsync(plan, stream, cancellation) is not { Exists: true } extracted)
                continue;
            var text = await File.ReadAllTextAsync(extracted.FullName, cancellation);
            var cues = text.Split(" --> ")[1..];
            var tally = new CueTally();
            tally.Add(cues);
            // Positions must not outlive the original, or get into backups.
            if (tally.IsPositionLog)
                probe = probe.Replace(stream with { IsPositionLog = true });
            else if (cues.Length > 0 && extracted.Length < room)
            {
                probe = probe.Replace(stream with { Text = text });
                room -= extracted.Length;
            }
        }
        return probe;
    }

    private async Task<FileInfo?> ExtractSubtitlesAsync(
        ConversionPlan plan,
        ProbedStream stream,
        CancellationToken cancellation
    )
    {
        try
        {
            var arguments = Invariant($"-xerror -c:s webvtt -fs {MaxSubtitleBytes} -f webvtt");
            return await ExtractAsync(plan, stream, arguments, cancellation);
        }
        catch (ConversionException exception) when (exception.Fault == RecordingFault.Interrupted)
        {
            // They are pictures, or a cue cannot be read. The inventory reports them.
            return null;
        }
    }

    private async Task<FileInfo> ExtractAsync(
        ConversionPlan plan,
        ProbedStream stream,
        string arguments,
        CancellationToken cancellation
    )
    {
        var path = scratch.GetPath("stream");
        File.Delete(path);
        var output = ConversionPlan.Split(Invariant($"-map 0:{stream.Index} {arguments}"));
        await ffmpeg.ConvertAsync(file, plan, output, path, _ => { }, cancellation);
        return new(path);
    }
}
