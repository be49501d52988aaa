using System.Diagnostics;
using Broadsheet.Tests.EndToEnd.Recordings;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Tests.Browser;

/// <summary>A live HLS stream that ffmpeg produces, on a web server of its own.</summary>
internal sealed class TestStream(Process encoder, LocalWebServer server) : IAsyncDisposable
{
    public string Url => $"http://127.0.0.1:{server.Port}/live.m3u8";

    /// <summary>Starts a stream that tests recognise by its width, and waits until a player can join it.</summary>
    public static async Task<TestStream> StartAsync(int width)
    {
        var folder = TestEnvironment.CreateFolder("stream");
        var arguments =
            $"-re -f lavfi -i testsrc2=size={width}x90:rate=10 -t 600 -c:v libx264 -preset ultrafast "
            + "-tune zerolatency -g 10 -hls_time 1 -hls_list_size 30 -hls_flags temp_file";
        var encoder = TestFfmpeg.Start("ffmpeg", [.. arguments.Split(' '), Path.Combine(folder, "live.m3u8")]);
        var stream = new TestStream(encoder, await LocalWebServer.StartAsync(context => RespondAsync(context, folder)));
        await Poll.UntilAsync("four segments", () => Task.FromResult(File.Exists(Path.Combine(folder, "live3.ts"))));
        return stream;
    }

    /// <summary>Ends the broadcast as its operator would: the playlist gets an end.</summary>
    public async Task EndAsync()
    {
        await encoder.StandardInput.WriteAsync('q');
        await encoder.WaitForExitAsync().WaitAsync(TestSite.DefaultTimeout);
    }

    public async ValueTask DisposeAsync()
    {
        encoder.Kill();
        encoder.Dispose();
        await server.DisposeAsync();
    }

    private static async Task RespondAsync(HttpContext context, string folder)
    {
        var name = Path.GetFileName(context.Request.Path.Value)!;
        context.Response.Headers.AccessControlAllowOrigin = "*";
        context.Response.Headers.CacheControl = "no-store";
        var file = await File.ReadAllBytesAsync(Path.Combine(folder, name));
        var type = Path.GetExtension(name) == ".ts" ? "video/mp2t" : "application/vnd.apple.mpegurl";
        context.Response.ContentType = type;
        context.Response.ContentLength = file.Length;
        await context.Response.Body.WriteAsync(file);
    }
}
