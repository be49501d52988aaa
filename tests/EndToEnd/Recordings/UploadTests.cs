using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Recordings;

/// <summary>Recordings and exports that are sent in parts.</summary>
public sealed class UploadTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private const int Mebibyte = 1 << 20;

    /// <summary>An MP3 file with frames of 417 bytes, each filled with its number.</summary>
    public static byte[] CreateMp3(int frames) =>
        [
            .. Enumerable
                .Range(0, frames)
                .SelectMany(frame => new byte[] { 0xFF, 0xFB, 0x90, 0 }.Concat(Enumerable.Repeat((byte)frame, 413))),
        ];

    [Fact, Trait("level", "quick")]
    public async Task A_recording_in_parts_survives_a_restart_and_is_served_whole()
    {
        var file = CreateMp3(6_000);
        var key = await CreateKeyAsync(site, new { scopes = "write".Split(), sections = "Sport".Split() });
        var id = (await SendAsync(site, $"POST /api/uploads?size={file.Length}", null, key))["id"];
        await SendAsync(site, $"PATCH /api/uploads/{id}?offset=0", file[..Mebibyte], key);
        Assert.Equal(409, (await SendAsync(site, $"POST /api/recordings?upload={id}", null, key)).Status);

        await site.Server.StopAsync();
        await site.RestartAsync();
        Assert.Equal($"{Mebibyte}", (await SendAsync(site, $"GET /api/uploads/{id}", null, key))["offset"]);
        await SendAsync(site, $"PATCH /api/uploads/{id}?offset={Mebibyte}", file[Mebibyte..], key);
        var recording = await SendAsync(site, $"POST /api/recordings?upload={id}&name=talk.mp3", null, key);

        Assert.Equal(file, await site.Reader.GetByteArrayAsync(recording["url"]));
        Assert.Equal(recording["id"], (await SendAsync(site, "GET /api/media?q=talk"))["items.0.id"]);
        Assert.Equal(recording["id"], (await SendAsync(site, $"POST /api/recordings?upload={id}"))["id"]);
        Assert.Equal(404, (await SendAsync(site, $"DELETE /api/uploads/{id}")).Status);
    }

    [Theory]
    [InlineData(0, Mebibyte, 409)]
    [InlineData(2 * Mebibyte, Mebibyte, 409)]
    [InlineData(Mebibyte, 1_000, 400)]
    public async Task A_part_that_does_not_fit_is_rejected_and_changes_nothing(int offset, int length, int status)
    {
        var url = "/api/uploads/" + (await SendAsync(site, $"POST /api/uploads?size={3 * Mebibyte}"))["id"];
        await SendAsync(site, $"PATCH {url}?offset=0", new byte[Mebibyte]);
        Assert.Equal(status, (await SendAsync(site, $"PATCH {url}?offset={offset}", new byte[length])).Status);
        Assert.Equal($"{Mebibyte}", (await SendAsync(site, "GET " + url))["offset"]);
    }

    [Fact]
    public async Task Sizes_and_formats_are_checked_as_for_a_single_request()
    {
        Assert.Equal(400, (await SendAsync(site, "POST /api/uploads")).Status);
        Assert.Equal(413, (await SendAsync(site, $"POST /api/uploads?size={(8L << 30) + 1}")).Status);
        var id = (await SendAsync(site, "POST /api/uploads?size=5"))["id"];
        Assert.Equal(400, (await SendAsync(site, $"PATCH /api/uploads/{id}?offset=0", "Letters"u8.ToArray())).Status);
        Assert.Equal(409, (await SendAsync(site, $"POST /api/imports?upload={id}")).Status);
        await SendAsync(site, $"PATCH /api/uploads/{id}?offset=0", "Words"u8.ToArray());
        Assert.Equal(400, (await SendAsync(site, $"POST /api/imports?upload={id}")).Status);
        Assert.Equal(415, (await SendAsync(site, $"POST /api/recordings?upload={id}")).Status);
        Assert.Equal(404, (await SendAsync(site, $"GET /api/uploads/{id}")).Status);
    }

    [Fact]
    public async Task A_cancelled_or_abandoned_upload_leaves_no_bytes()
    {
        var ids = new List<string>();
        for (var count = 0; count < 2; count++)
        {
            ids.Add((await SendAsync(site, "POST /api/uploads?size=5"))["id"]!);
            await SendAsync(site, $"PATCH /api/uploads/{ids[^1]}?offset=0", "Words"u8.ToArray());
        }
        Assert.Equal(204, (await SendAsync(site, "DELETE /api/uploads/" + ids[0])).Status);
        Assert.Equal([false, true], ids.Select(HasChunks));
        await site.AdvanceAsync(TimeSpan.FromHours(26));
        Assert.Equal([false, false], ids.Select(HasChunks));
    }

    [Fact]
    public async Task The_command_sends_a_large_export_in_parts_through_a_proxy_that_limits_and_loses_requests()
    {
        var export = new TestExport("https://old.example");
        var path = Path.Combine(site.Folder, "large.xml");
        await File.WriteAllTextAsync(
            path,
            export.WordPress(export.Post(1, "First"), new string(' ', 9 * Mebibyte), export.Post(2, "Last"))
        );
        var parts = new List<string>();
        await using var proxy = await LocalWebServer.StartAsync(async context =>
        {
            var request = context.Request;
            if (request.ContentLength > 8 * Mebibyte)
            {
                context.Response.StatusCode = 413;
                return;
            }
            using var body = new MemoryStream();
            await request.Body.CopyToAsync(body);
            var reply = await SendAsync(
                site,
                $"{request.Method} {request.Path}{request.QueryString}",
                body.Length > 0 ? body.ToArray() : null
            );
            if (request.Method == "PATCH")
                parts.Add(reply["id"]!);
            context.Response.StatusCode = request.Method == "PATCH" && parts.Count == 1 ? 502 : reply.Status;
            await context.Response.WriteAsync(reply.Text);
        });

        var (code, output) = await CommandLine.RunAsync(site, "import", path, "--to", $"http://127.0.0.1:{proxy.Port}");

        Assert.True(code == 0, output);
        Assert.Equal(2, parts.Count);
        Assert.Equal(301, await GetStatusAsync(site, export.GetPermalink(2)));
        Assert.False(HasChunks(parts[0]));
    }

    private bool HasChunks(string id) =>
        Directory.EnumerateFiles(site.Data, "*", SearchOption.AllDirectories).Any(path => path.Contains(id));
}
