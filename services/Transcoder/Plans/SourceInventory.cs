using Broadsheet.Contracts;

namespace Broadsheet.Transcoder.Plans;

/// <summary>Accounts for every part of a source. A part that the plan does not use is reported, known or not.</summary>
internal static class SourceInventory
{
    public static RecordingContents Describe(ConversionPlan plan)
    {
        var probe = plan.Probe;
        var omissions = new List<Omission>();
        foreach (var stream in probe.Streams)
            if (FindOmission(plan, stream) is { } kind)
                omissions.Add(new(kind) { Track = probe.GetNumber(stream), Language = stream.Language });
        if (plan.Video is { ClosedCaptions: 1 })
            omissions.Add(new(OmissionKind.UnreadSubtitles));
        if (plan.Chapters.LeavesSomeOut)
            omissions.Add(new(OmissionKind.Chapters));
        var tags = probe.Streams.SelectMany(stream => stream.Tags.Keys).Concat(probe.Format.Tags.Keys);
        if (tags.Any(name => !name.Equals("language", StringComparison.OrdinalIgnoreCase)))
            omissions.Add(new(OmissionKind.Tags));
        return new()
        {
            Sounds = [.. plan.Sound.Offered.Select(ToTrack)],
            Subtitles = [.. probe.Streams.Where(stream => stream.Text is not null).Select(ToTrack)],
            Omissions = omissions,
        };

        RecordingTrack ToTrack(ProbedStream stream) =>
            new(probe.GetNumber(stream))
            {
                Language = stream.Language,
                IsPublished = plan.Sound.Chosen.Contains(stream),
            };
    }

    private static OmissionKind? FindOmission(ConversionPlan plan, ProbedStream stream)
    {
        if (plan.Streams.Contains(stream))
            return null;
        if (plan.Sound.Offered.Contains(stream))
            return stream.IsSilent ? OmissionKind.SilentSound : OmissionKind.OtherSound;
        return stream switch
        {
            { IsPicture: true } or { CodecType: "attachment" } => OmissionKind.Attachment,
            { CodecType: "video" } => OmissionKind.OtherVideo,
            // QuickTime's track of chapters, which is written anew.
            { CodecType: "data", CodecTagString: "text" or "tx3g" } when plan.Chapters.Count > 0 => null,
            { CodecType: "data" } or { IsPositionLog: true } => OmissionKind.Data,
            { CodecType: "subtitle", Text: null } => OmissionKind.UnreadSubtitles,
            { CodecType: "subtitle" } => OmissionKind.Subtitles,
            _ => OmissionKind.Unknown,
        };
    }
}
