using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Transcoder.Plans;
using CsCheck;
using Xunit;

namespace Broadsheet.Tests.Unit.Transcoder;

/// <summary>Compares the report with the arguments for ffmpeg, over invented lists of streams.</summary>
public sealed class SourceInventoryTests
{
    private static readonly Gen<ProbedStream> Streams =
        from type in Pick("video", "audio", "audio", "audio", "subtitle", "data", "attachment", "smell", null)
        from codec in Pick("h264", "aac", "pcm_s24le", "pcm_s24le", "apple_apac", null)
        from channels in Pick(0, 1, 1, 1, 2, 3, 6, 10, 64)
        from layout in Pick("unknown", "hexadecagonal", "5.1(side)", null)
        from language in Pick("eng", "eng", "fas")
        from flags in Gen.Int[0, 3].Array[4]
        select new ProbedStream
        {
            CodecType = type,
            CodecName = codec,
            Profile = "LC",
            Width = 640,
            Height = 360,
            Channels = channels,
            ChannelLayout = layout,
            Tags = new() { ["language"] = language },
            Disposition = new() { ["default"] = flags[0], ["attached_pic"] = flags[1] },
            IsSilent = flags[2] == 0,
            Text = type == "subtitle" && flags[3] > 0 ? "WEBVTT" : null,
        };

    private static readonly Gen<ConversionPlan> Plans =
        from streams in Streams.Array[1, 9]
        from starts in Gen.Int[0, 12].Array[0, 4]
        from sounds in Gen.Int[1, 4].Array[0, 2]
        from isAudio in Gen.Bool
        select new ConversionPlan(
            new([.. streams.Select((stream, index) => stream with { Index = index })], new("matroska", 10))
            {
                Chapters =
                [
                    .. starts.Select(
                        (start, at) => new Probe.ProbedChapter(start) { Tags = { ["title"] = $"Part {at}" } }
                    ),
                ],
            },
            new("id", "holder", 1) { IsAudio = isAudio, Sounds = sounds.Length == 0 ? null : sounds },
            ConversionPlanTests.Abilities
        );

    [Fact]
    public void Every_stream_channel_and_chapter_is_in_the_output_or_in_the_report()
    {
        for (var number = 0; number < 3_000; number++)
            Plans
                .Where(plan => plan.FindFault() is null)
                .Sample(Check, seed: new PCG(1, (ulong)number).ToString(), iter: 1, threads: 1, print: plan =>
                    string.Join('\n', plan.Probe.Streams)
                );
    }

    private static Gen<T> Pick<T>(params T[] values) => Gen.Int[0, values.Length - 1].Select(at => values[at]);

    private static void Check(ConversionPlan plan)
    {
        var arguments = string.Join(' ', plan.ListMainArguments());
        var report = SourceInventory.Describe(plan);
        var leftOut = new List<int?>();
        foreach (var stream in plan.Probe.Streams)
        {
            var mapping = Regex.Match(arguments, $@"(-map |\[)0:{stream.Index}\b[^;]*");
            if (!mapping.Success)
                leftOut.Add(plan.Probe.GetNumber(stream));
            else if (stream.CodecType != "audio")
                Assert.Equal("video", stream.CodecType);
            else if (!Regex.IsMatch(mapping.Value, "-c:a copy|lfe_mix_level=1"))
                Assert.All(Enumerable.Range(0, stream.Channels), channel =>
                    Assert.Matches($@"[=*]c{channel}\b", mapping.Value)
                );
        }
        Assert.Equal(leftOut, report.Omissions.Select(part => part.Track).Where(track => track is not null));

        var written = arguments.Contains("-map_chapters 1", StringComparison.Ordinal) ? plan.Chapters.ToFile() : "";
        Assert.Equal(
            plan.Probe.Chapters.Any(chapter => !written.Contains(chapter.Tags["title"], StringComparison.Ordinal)),
            report.Omissions.Contains(new Omission(OmissionKind.Chapters))
        );
    }
}
