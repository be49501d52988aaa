using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Recordings.TestFfmpeg;

namespace Broadsheet.Tests.EndToEnd.Recordings;

/// <summary>The version of the Transcoder's image, in conda-forge's build, which lacks zscale.</summary>
[Trait("level", "all")]
public sealed class Ffmpeg71Tests(Ffmpeg71Tests.CondaSite fixture)
    : KeptContentTests(fixture),
        IClassFixture<Ffmpeg71Tests.CondaSite>
{
    private static readonly string? Installation = Environment.GetEnvironmentVariable("BROADSHEET_TEST_FFMPEG");

    protected override OneProcessSite Site
    {
        get
        {
            Assert.SkipWhen(Installation is null, "No ffmpeg 7.1: install micromamba, or set BROADSHEET_TEST_FFMPEG.");
            return base.Site;
        }
    }

    [Fact]
    public async Task Editors_and_doctor_are_told_which_ability_HDR_video_needs()
    {
        var file = await MakeAsync("hdr.mp4", $"{Film()} -pix_fmt yuv420p10le -color_trc arib-std-b67");

        var item = await (await TestRecording.UploadAsync(Site, file)).WaitForConversionAsync();

        Assert.Contains("lacks the filter zscale", item["conversion.problem"]);
        Assert.Contains("lacks the filter zscale", (await CommandLine.RunAsync(Site, "doctor")).Output);
    }

    public sealed class CondaSite : OneProcessSite
    {
        public CondaSite()
        {
            if (Installation is null)
                return;
            Settings["Transcoder__Enabled"] = "true";
            Settings["Transcoder__Ffmpeg"] = Path.Combine(Installation, "bin/ffmpeg");
        }
    }
}
