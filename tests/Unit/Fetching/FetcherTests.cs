using System.IO.Compression;
using System.Net.Sockets;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Fetching;

/// <summary>
/// Servers with endless responses or compression bombs. Each request ends with a reason, within its limits of size and
/// time.
/// </summary>
public sealed class FetcherTests
{
    private const int MaxBytes = 1024 * 1024;
    private const string OkHead = "HTTP/1.1 200 OK\r\nContent-Type: application/rss+xml\r\n";

    private static readonly byte[] Zeros = new byte[64 * 1024];
    private static readonly byte[] Chunk = [.. Encoding.ASCII.GetBytes("10000\r\n"), .. Zeros, .. "\r\n"u8];
    private static readonly byte[] Header = Encoding.ASCII.GetBytes(
        string.Concat(Enumerable.Range(0, 200).Select(number => $"X-Header-{number}: {new string('x', 200)}\r\n"))
    );

    [Fact]
    public async Task An_endless_body_is_refused_at_the_size_limit() =>
        await AssertRefusedAsync(RawHttpServer.EndlessResponse(OkHead + "\r\n", Zeros), "sends more than 1 MiB");

    [Fact]
    public async Task An_endless_chunked_body_is_refused_at_the_size_limit() =>
        await AssertRefusedAsync(
            RawHttpServer.EndlessResponse(OkHead + "Transfer-Encoding: chunked\r\n\r\n", Chunk),
            "sends more than 1 MiB"
        );

    [Fact]
    public async Task A_body_is_read_only_up_to_its_Content_Length() =>
        Assert.Equal(
            10,
            (
                await FetchAsync(
                    RawHttpServer.EndlessResponse(OkHead + "Content-Length: 10\r\n\r\n", Zeros),
                    TimeProvider.System
                )
            )
                .Value!
                .Content
                .Length
        );

    [Fact]
    public async Task A_feed_is_read_up_to_where_its_answer_breaks_off()
    {
        const string Answer = "HTTP/1.1 200 OK\r\nETag: \"1\"\r\nContent-Length: 10\r\n\r\nshort";
        var result = await FetchAsync(
            async (stream, ending) => await stream.WriteAsync(Encoding.Latin1.GetBytes(Answer), ending),
            TimeProvider.System
        );
        // The next request must not be answered with "unchanged".
        Assert.Equal(
            ("short", true, null),
            (Encoding.Latin1.GetString(result.Value!.Content), result.Value.IsIncomplete, result.Value.ETag)
        );
    }

    [Fact]
    public async Task Endless_headers_are_refused_at_the_header_limit() =>
        await AssertRefusedAsync(RawHttpServer.EndlessResponse(OkHead, Header), "sends more headers than the 64 KiB");

    [Fact]
    public async Task Endless_trailers_are_refused_at_the_header_limit() =>
        await AssertRefusedAsync(
            RawHttpServer.EndlessResponse(OkHead + "Transfer-Encoding: chunked\r\n\r\n1\r\nx\r\n0\r\n", Header),
            "sends more headers than the 64 KiB"
        );

    [Fact]
    public async Task An_endless_status_line_is_refused() =>
        await AssertRefusedAsync(
            RawHttpServer.EndlessResponse("HTTP/1.1 200 ", Encoding.ASCII.GetBytes(new string('O', 10_000))),
            "64 KiB"
        );

    [Theory]
    [InlineData("gzip")]
    [InlineData("br")]
    [InlineData("deflate")]
    public async Task A_compression_bomb_is_refused_at_the_size_limit(string encoding)
    {
        var bomb = Compress(encoding, 100 * 1024 * 1024);
        Assert.True(bomb.Length < MaxBytes);
        await AssertRefusedAsync(
            RawHttpServer.Response($"200 OK\r\nContent-Encoding: {encoding}\r\nContent-Length: {bomb.Length}", bomb),
            "sends more than 1 MiB"
        );
    }

    [Fact]
    public async Task A_doubly_compressed_body_is_decompressed_only_once()
    {
        var bomb = Compress("gzip", 100 * 1024 * 1024);
        using var twice = new MemoryStream();
        using (var gzip = new GZipStream(twice, CompressionLevel.Fastest, leaveOpen: true))
            gzip.Write(bomb);
        var fetched = await FetchAsync(
            RawHttpServer.Response(
                $"200 OK\r\nContent-Encoding: gzip\r\nContent-Length: {twice.Length}",
                twice.ToArray()
            ),
            TimeProvider.System
        );
        Assert.Equal(bomb.Length, fetched.Value!.Content.Length);
    }

    [Theory]
    [InlineData("x-gzip", "gzip")]
    [InlineData("GZIP", "gzip")]
    [InlineData("deflate, gzip", "deflate", "gzip")]
    [InlineData("gzip, identity, br", "gzip", "br")]
    [InlineData("gzip")]
    [InlineData("br")]
    [InlineData("deflate")]
    public async Task A_body_is_decompressed_by_all_codings_that_were_applied(string header, params string[] applied)
    {
        var body = "<rss>news</rss>"u8.ToArray();
        foreach (var coding in applied)
            body = Compress(coding, body);
        var fetched = await FetchAsync(
            RawHttpServer.Response($"200 OK\r\nContent-Encoding: {header}\r\nContent-Length: {body.Length}", body),
            TimeProvider.System
        );
        Assert.Equal("<rss>news</rss>", Encoding.UTF8.GetString(fetched.Value!.Content));
    }

    [Theory]
    [InlineData("br")]
    [InlineData("deflate")]
    public async Task A_damaged_body_is_refused(string encoding) =>
        await AssertRefusedAsync(
            RawHttpServer.Response(
                $"200 OK\r\nContent-Encoding: {encoding}\r\nContent-Length: 30",
                [.. Enumerable.Repeat((byte)0xF7, 30)]
            ),
            "could not be read"
        );

    [Theory]
    [InlineData("text/xml; charset=windows-1251")]
    [InlineData("text/xml; charset=windows-1251; charset=windows-1251")]
    [InlineData("text/xml charset=windows-1251;;")]
    public async Task A_malformed_Content_Type_still_names_the_encoding(string contentType)
    {
        var fetched = await FetchAsync(
            RawHttpServer.Response($"200 OK\r\nContent-Type: {contentType}\r\nContent-Length: 6", "<rss/>"u8.ToArray()),
            TimeProvider.System
        );
        Assert.Equal(contentType, fetched.Value!.ContentType);
    }

    [Theory]
    [InlineData("")]
    [InlineData("HTTP/1.1 ")]
    [InlineData("HTTP/1.1 200 OK\r\nContent-Type: ")]
    [InlineData("HTTP/1.1 200 OK\r\n\r\n<rss>")]
    [InlineData("HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n<rss>")]
    [InlineData("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\n<rss>\r\n")]
    [InlineData("HTTP/1.1 100 Continue\r\n\r\n")]
    public async Task A_response_that_stalls_times_out(string start)
    {
        var time = new FakeTimeProvider();
        var sent = new TaskCompletionSource();
        var getting = FetchAsync(RawHttpServer.StalledResponse(start, sent.SetResult), time);
        await sent.Task;
        Assert.False(getting.IsCompleted);
        time.Advance(TimeSpan.FromSeconds(20));
        var problem = (await getting).Problem;
        Assert.Equal(
            (504, true),
            (
                problem?.Status,
                problem?.Detail.Contains("did not finish its response within 20 seconds", StringComparison.Ordinal)
            )
        );
    }

    [Fact]
    public async Task A_response_that_trickles_in_times_out()
    {
        var time = new FakeTimeProvider();
        // The bytes are a second apart, on a fake clock.
        var getting = FetchAsync(
            async (stream, ending) =>
            {
                await stream.WriteAsync(Encoding.ASCII.GetBytes(OkHead + "\r\n"), ending);
                while (!ending.IsCancellationRequested)
                {
                    await stream.WriteAsync("<"u8.ToArray(), ending);
                    time.Advance(TimeSpan.FromSeconds(1));
                }
            },
            time
        );
        Assert.Contains("did not finish its response", (await getting).Problem?.Detail);
    }

    [Fact]
    public async Task Endless_interim_responses_time_out()
    {
        var time = new FakeTimeProvider();
        var getting = FetchAsync(
            async (stream, ending) =>
            {
                while (!ending.IsCancellationRequested)
                {
                    await stream.WriteAsync("HTTP/1.1 102 Processing\r\n\r\n"u8.ToArray(), ending);
                    time.Advance(TimeSpan.FromSeconds(0.1));
                }
            },
            time
        );
        Assert.Contains("did not finish its response", (await getting).Problem?.Detail);
    }

    [Theory]
    [InlineData("HTTP/9.9 200 OK\r\n\r\n")]
    [InlineData("SSH-2.0-OpenSSH_9.6\r\n")]
    [InlineData("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nFFFFFFFFFFFFFFFF\r\nx")]
    [InlineData("\0\0\0\0")]
    public async Task A_malformed_response_is_reported_in_plain_words(string answer) =>
        await AssertRefusedAsync(
            async (stream, ending) => await stream.WriteAsync(Encoding.Latin1.GetBytes(answer), ending),
            "Check that the URL opens in a browser"
        );

    private static async Task AssertRefusedAsync(Func<NetworkStream, CancellationToken, Task> answer, string words)
    {
        var result = await FetchAsync(answer, TimeProvider.System);
        Assert.False(result.Ok);
        Assert.Contains(words, result.Problem.Detail);
    }

    private static async Task<Result<FetchResponse>> FetchAsync(
        Func<NetworkStream, CancellationToken, Task> answer,
        TimeProvider time
    )
    {
        using var net = new FetcherFixture(time, MaxBytes);
        net.DnsAnswers["public.example"] = new([
            [FetcherFixture.PublicAddress],
        ]);
        using var peer = new RawHttpServer(FetcherFixture.PublicAddress, new() { ["/"] = answer });
        return await net.Fetcher.GetAsync(
            new Uri($"http://public.example:{peer.Port}/"),
            null,
            null,
            TestContext.Current.CancellationToken
        );
    }

    private static byte[] Compress(string encoding, int size) => Compress(encoding, new byte[size]);

    private static byte[] Compress(string encoding, byte[] content)
    {
        using var packed = new MemoryStream();
        using (
            Stream packer = encoding switch
            {
                "gzip" => new GZipStream(packed, CompressionLevel.Fastest, leaveOpen: true),
                "br" => new BrotliStream(packed, CompressionLevel.Fastest, leaveOpen: true),
                _ => new ZLibStream(packed, CompressionLevel.Fastest, leaveOpen: true),
            }
        )
            packer.Write(content);
        return packed.ToArray();
    }
}
