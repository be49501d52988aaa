using System.Diagnostics;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Recordings;

/// <summary>Makes and examines recordings with the ffmpeg on the PATH.</summary>
public static class TestFfmpeg
{
    /// <summary>The digits by which a search of the bytes finds <see cref="Location"/>.</summary>
    public const string Latitude = "48.1234";

    /// <summary>Arguments that give a file a location and a time of recording.</summary>
    public const string Location =
        $"-metadata location=+{Latitude}+011.5678/ -metadata creation_time=2026-01-02T03:04:05Z";

    public const string Tone = "-f lavfi -i sine=duration=1";

    public static bool IsInstalled { get; } =
        (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator)
            .Any(folder => File.Exists(Path.Combine(folder, "ffmpeg")));

    /// <summary>A site that converts recordings if this machine can.</summary>
    public static OneProcessSite CreateSite() => new() { Settings = { ["Transcoder__Enabled"] = "true" } };

    public static void Require() => Assert.SkipUnless(IsInstalled, "No ffmpeg on PATH: install it.");

    /// <summary>The inputs of a test picture with a tone, one second long.</summary>
    public static string Film(string size = "320x180") => $"-f lavfi -i testsrc2=size={size}:duration=1 {Tone}";

    /// <summary>Makes a file. Its name gives the container.</summary>
    public static async Task<byte[]> MakeAsync(string name, string arguments) =>
        await File.ReadAllBytesAsync(await SaveAsync(name, arguments));

    /// <summary>The same, but returns the file's path.</summary>
    public static async Task<string> SaveAsync(string name, string arguments)
    {
        var path = Path.Combine(TestEnvironment.CreateFolder("recordings"), name);
        await RunAsync("ffmpeg", [.. arguments.Split(' '), path]);
        return path;
    }

    /// <summary>Writes a text, such as subtitles, and returns its path.</summary>
    public static string SaveText(string name, string text)
    {
        var path = Path.Combine(TestEnvironment.CreateFolder("recordings"), name);
        File.WriteAllText(path, text);
        return path;
    }

    /// <summary>The input of subtitles with these cues, all within the first second.</summary>
    public static string Cues(params string[] cues) =>
        "-i "
        + SaveText(
            "cues.srt",
            string.Concat(cues.Select((cue, at) => $"{at + 1}\n00:00:00,{at}00 --> 00:00:00,{at + 1}00\n{cue}\n\n"))
        );

    /// <summary>The input of chapters with these titles, 300 ms each.</summary>
    public static string Chapters(params string?[] titles)
    {
        var chapters = titles.Select(
            (title, at) =>
                title is null ? "" : $"[CHAPTER]\nTIMEBASE=1/10\nSTART={3 * at}\nEND={3 * at + 3}\ntitle={title}\n"
        );
        return "-i " + SaveText("chapters.txt", ";FFMETADATA1\n" + string.Concat(chapters));
    }

    /// <summary>The loudness of each tenth of a second from 0 to 127. Like a player, this ignores times.</summary>
    public static async Task<int[]> ListenAsync(TestSite site, string url)
    {
        var samples = await MakeAsync("sound.raw", $"-i {new Uri(site.Address, url)} -ac 1 -ar 8000 -f u8");
        return [.. samples.Chunk(800).Select(part => part.Max() - 128)];
    }

    /// <summary>The streams and the format of a file.</summary>
    public static async Task<JsonNode> ProbeAsync(byte[] file)
    {
        var path = Path.Combine(TestEnvironment.CreateFolder("recordings"), "probed");
        await File.WriteAllBytesAsync(path, file);
        return JsonNode.Parse(
            await RunAsync("ffprobe", ["-of", "json", "-show_streams", "-show_format", "-show_chapters", path])
        )!;
    }

    /// <summary>Starts ffmpeg or ffprobe. The letter q on its input ends ffmpeg in an orderly way.</summary>
    public static Process Start(string program, string[] arguments)
    {
        Require();
        var start = new ProcessStartInfo(program, ["-v", "error", .. arguments])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        return Process.Start(start)!;
    }

    private static async Task<string> RunAsync(string program, string[] arguments)
    {
        using var process = Start(program, arguments);
        var output = await process.StandardOutput.ReadToEndAsync().WaitAsync(TestSite.DefaultTimeout);
        await process.WaitForExitAsync().WaitAsync(TestSite.DefaultTimeout);
        Assert.True(process.ExitCode == 0, $"{program} has failed with {string.Join(' ', arguments)}");
        return output;
    }
}
