using Broadsheet.Contracts;
using Broadsheet.Transcoder.Plans;
using Xunit;

namespace Broadsheet.Tests.Unit.Transcoder;

public sealed class ConversionPlanTests
{
    internal static readonly FfmpegAbilities Abilities = new(
        "decoder h264,decoder hevc,decoder aac,decoder pcm_s24le,filter zscale,filter bwdif".Split(',').ToHashSet()
    );

    private static readonly ProbedStream Web = new()
    {
        CodecType = "video",
        CodecName = "h264",
        PixFmt = "yuv420p",
        Width = 1_920,
        Height = 1_080,
        AvgFrameRate = "30/1",
        BitRate = 5e6,
    };

    private static readonly ProbedStream Aac = new()
    {
        Index = 1,
        CodecType = "audio",
        CodecName = "aac",
        Profile = "LC",
        Channels = 2,
    };

    private static readonly Dictionary<string, ProbedStream> Videos = new()
    {
        ["web"] = Web,
        ["portrait"] = Web with { SideDataList = [new(-90)] },
        ["hevc"] = Web with { CodecName = "hevc" },
        ["ten bits"] = Web with { PixFmt = "yuv420p10le" },
        ["phone's bit rate"] = Web with { BitRate = 17e6 },
        ["slow motion"] = Web with { AvgFrameRate = "240/1" },
        ["portrait 4K"] = Web with { Width = 3_840, Height = 2_160, SideDataList = [new(90)] },
        ["interlaced"] = Web with { FieldOrder = "tt" },
        ["anamorphic"] = Web with { Width = 1_440, SampleAspectRatio = "4:3" },
        ["small and odd"] = Web with { Width = 321, Height = 181 },
        ["HDR"] = Web with { ColorTransfer = "arib-std-b67" },
    };

    [Theory]
    [InlineData("web", "-c:v copy")]
    [InlineData("portrait", "-c:v copy")]
    [InlineData("hevc", "libx264")]
    [InlineData("ten bits", "libx264")]
    [InlineData("phone's bit rate", "-maxrate 8000000")]
    [InlineData("slow motion", "-fpsmax 60")]
    [InlineData("portrait 4K", "pad=1080:1920")]
    [InlineData("interlaced", "bwdif")]
    [InlineData("anamorphic", "setsar=1,pad=1920:1080")]
    [InlineData("small and odd", "pad=320:180")]
    [InlineData("HDR", "tonemap")]
    public void Video_is_copied_only_if_browsers_play_it_well(string name, string argument)
    {
        var arguments = ListArguments(Videos[name], Aac);

        Assert.Contains(argument, arguments);
        Assert.Contains("-c:a copy", arguments);
    }

    [Fact]
    public void Surround_sound_becomes_stereo_beside_a_copied_picture() =>
        Assert.Matches("-c:v copy -map 0:1 .* -c:a aac -ac 2", ListArguments(Web, Aac with { Channels = 6 }));

    [Theory]
    [InlineData("pcm_s24le", "eng", true)]
    [InlineData("pcm_s24le", "fas", false)]
    [InlineData("aac", "eng", false)]
    public void Two_mono_tracks_are_left_and_right_only_as_a_studio_stores_them(
        string codec,
        string language,
        bool areJoined
    )
    {
        var left = Aac with
        {
            CodecName = codec,
            Channels = 1,
            Tags = new() { ["language"] = "eng" },
        };
        var right = left with
        {
            Index = 2,
            Tags = new() { ["language"] = language },
        };

        Assert.Equal(areJoined, ListArguments(Web, left, right).Contains("amix=", StringComparison.Ordinal));
    }

    [Fact]
    public void Data_tracks_and_covers_are_left_out()
    {
        var cover = Web with
        {
            Index = 2,
            CodecName = "mjpeg",
            Disposition = new() { ["attached_pic"] = 1 },
        };
        var positions = new ProbedStream
        {
            Index = 3,
            CodecType = "data",
            CodecName = "bin_data",
        };

        Assert.StartsWith(
            "-map_chapters -1 -map 0:1 -c:a copy -map_metadata:g -1",
            ListArguments(Aac, cover, positions)
        );
    }

    [Theory]
    [InlineData(854, 480, false)]
    [InlineData(480, 854, false)]
    [InlineData(1_024, 576, true)]
    public void Video_above_480p_gets_a_light_copy(int width, int height, bool hasCopy) =>
        Assert.Equal(hasCopy, Plan(Web with { Width = width, Height = height }).NeedsLightCopy);

    [Fact]
    public void A_file_is_not_published_without_its_picture_or_its_sound()
    {
        Assert.Equal(RecordingFault.Unsupported, Plan(Web with { CodecName = null }, Aac).FindFault());
        Assert.Equal(RecordingFault.Unsupported, Plan(Web, Aac with { CodecName = null }).FindFault());
        Assert.Null(Plan(Web).FindFault());
    }

    [Fact]
    public void A_picture_above_8K_is_too_large() =>
        Assert.Equal(RecordingFault.TooLarge, Plan(Web with { Width = 16_000, Height = 9_000 }).FindFault());

    [Theory]
    [InlineData("hevc", "decoder hevc")]
    [InlineData("HDR", "filter zscale")]
    [InlineData("interlaced", "filter bwdif")]
    public void A_missing_ability_is_named_and_stops_only_the_files_that_need_it(string name, string ability)
    {
        var fewer = new FfmpegAbilities(Abilities.Names.Except([ability]).ToHashSet());

        Assert.Equal(ability, FindMissing(Videos[name]));
        Assert.Null(FindMissing(Web));
        Assert.Contains(ability, fewer.DescribeGaps());

        string? FindMissing(ProbedStream video) =>
            new ConversionPlan(new([video], new("mov")), new("id", "holder", 1), fewer).FindMissingAbility();
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(5, false)]
    public void Rounded_times_are_no_dropout_but_missing_packets_are(int missing, bool isCopied)
    {
        var packets = Enumerable.Range(0, 100_000).Except(Enumerable.Range(500, missing));
        var dropouts = Dropouts.Measure([.. packets.Select(packet => Math.Round(packet * 1_024 / 48_000.0, 3))]);

        Assert.Equal(isCopied, Plan(Web, Aac with { Dropouts = dropouts }).CopiesAll);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(15, false)]
    public void A_long_gap_stays_unless_the_clock_of_all_streams_has_jumped(double videoGap, bool stays)
    {
        var plan = Plan(
            Web with
            {
                Duration = 60,
                Dropouts = new(videoGap, videoGap),
            },
            Aac with
            {
                Dropouts = new(15, 15),
            }
        );

        Assert.Equal(stays, plan.ListInputArguments().Contains("-dts_delta_threshold"));
    }

    [Theory]
    [InlineData("fas", "fa")]
    [InlineData("per", "fa")]
    [InlineData("ENG", "en")]
    [InlineData("ckb", "ckb")]
    [InlineData("und", null)]
    [InlineData("<b>", null)]
    public void The_language_of_a_track_becomes_a_tag(string code, string? tag) =>
        Assert.Equal(tag, TrackLanguage.ToTag(code));

    private static ConversionPlan Plan(params ProbedStream[] streams) =>
        new(new(streams, new("mov,mp4", 10)), new("id", "holder", 1), Abilities);

    private static string ListArguments(params ProbedStream[] streams) =>
        string.Join(' ', Plan(streams).ListMainArguments());
}
