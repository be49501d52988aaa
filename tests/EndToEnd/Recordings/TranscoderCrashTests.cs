using System.Diagnostics;
using System.Globalization;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Recordings;

/// <summary>Two Transcoder processes on RabbitMQ and MongoDB.</summary>
/// <remarks>ffmpeg has the lowest priority, so a test beside this one would leave it no processor time.</remarks>
[Collection("whole machine")]
[Trait("duration", "long")]
public sealed class TranscoderCrashTests
{
    [Fact]
    public async Task A_Transcoder_that_is_killed_in_a_conversion_leaves_no_ffmpeg_and_the_other_finishes()
    {
        var file = await TestFfmpeg.MakeAsync(
            "long.mpg",
            "-f lavfi -i testsrc2=size=1280x720:duration=20 -c:v mpeg2video"
        );
        await using var site = new DistributedSite
        {
            TranscoderProcesses = 2,
            HostedServices = DistributedSite.RequiredServices,
        };
        await site.InitializeAsync();
        var recording = await TestRecording.UploadAsync(site, file);
        var id = await site.PostArticleAsync(
            new { headline = "Long", videos = new[] { new { address = recording.Url } } }
        );
        var transcoders = site.GetRunning("transcoder");

        var victim = await Poll.ForAsync("a conversion", () =>
            Task.FromResult(transcoders.Find(one => FindEncoder(one) is not null))
        );
        var encoder = FindEncoder(victim)!;
        // A stopped ffmpeg cannot end by finishing its work.
        using (var signal = Process.Start("kill", ["-STOP", encoder]))
            await signal
                .WaitForExitAsync(TestContext.Current.CancellationToken)
                .WaitAsync(TestSite.DefaultTimeout, TestContext.Current.CancellationToken);
        await victim.KillAsync();

        await Poll.UntilAsync("the end of ffmpeg", () => Task.FromResult(!Directory.Exists($"/proc/{encoder}")));
        var item = await recording.WaitForConversionAsync();
        Assert.Equal(20, double.Parse(item["playback.duration"]!, CultureInfo.InvariantCulture), tolerance: 0.2);
        await site.ExpectAsync("the light copy on the page", async () =>
            (await site.GetArticlePageAsync(id))?.Contains(item["playback.lightPath"]!, StringComparison.Ordinal)
            == true
        );
    }

    // ffmpeg is the child of the shell that the Transcoder starts.
    private static string? FindEncoder(ServerProcess transcoder)
    {
        try
        {
            return ListChildren(transcoder.Id.ToString(CultureInfo.InvariantCulture))
                .SelectMany(ListChildren)
                .FirstOrDefault(id =>
                    File.ReadAllText($"/proc/{id}/comm") == "ffmpeg\n"
                    && File.ReadAllText($"/proc/{id}/cmdline").Contains("libx264", StringComparison.Ordinal)
                );
        }
        catch (IOException)
        {
            // A process has ended meanwhile.
            return null;
        }
    }

    private static IEnumerable<string> ListChildren(string id) =>
        Directory
            .GetDirectories($"/proc/{id}/task")
            .SelectMany(thread =>
                File.ReadAllText($"{thread}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries)
            );
}
