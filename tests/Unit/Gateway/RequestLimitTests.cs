using System.Net;
using System.Net.Sockets;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway;

public sealed class RequestLimitTests(RequestLimitTests.SlowRefill edge) : IClassFixture<RequestLimitTests.SlowRefill>
{
    [Fact]
    public async Task A_body_within_the_size_limit_reaches_the_service()
    {
        using var answer = await edge.Client.PostAsync(
            "/api/articles",
            new ByteArrayContent(new byte[16 * 1024 * 1024])
        );
        Assert.Equal(HttpStatusCode.Accepted, answer.StatusCode);
        Assert.Equal("16777216", await answer.Content.ReadAsStringAsync());
    }

    [Theory]
    [InlineData(true, "/api/articles")]
    [InlineData(false, "/api/articles")]
    [InlineData(true, "/")]
    public async Task A_client_whose_body_is_too_large_can_read_the_error_response(bool chunked, string path)
    {
        for (var time = 0; time < 5; time++)
        {
            using var client = edge.CreateClient();
            using var request = new HttpRequestMessage(HttpMethod.Post, path)
            {
                Content = new ByteArrayContent(new byte[20_000_000]),
            };
            request.Headers.TransferEncodingChunked = chunked;
            using var answer = await client.SendAsync(request);
            if (path == "/")
                Assert.Contains((int)answer.StatusCode, new[] { 405, 413 });
            else
                await GatewayFixture.AssertProblemAsync(answer, 413);
        }
    }

    [Theory]
    [InlineData("/api/documents/early")]
    [InlineData("/api/documents/limited")]
    public async Task An_early_413_from_a_service_reaches_the_client(string path)
    {
        for (var time = 0; time < 20; time++)
        {
            using var client = edge.CreateClient();
            using var answer = await client.PostAsync(path, new ByteArrayContent(new byte[5_500_000]));
            Assert.True(
                answer.StatusCode == HttpStatusCode.RequestEntityTooLarge,
                $"{time}: {await answer.Content.ReadAsStringAsync()}"
            );
        }
    }

    [Fact]
    public async Task A_client_that_sends_the_whole_body_before_reading_still_gets_413()
    {
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, edge.Port);
        await using var stream = client.GetStream();
        await stream.WriteAsync(
            Encoding.ASCII.GetBytes(
                "POST /api/articles HTTP/1.1\r\nHost: example.org\r\nContent-Length: 20000000\r\n\r\n"
            )
        );
        for (var sent = 0; sent < 20_000_000; sent += 100_000)
            await stream.WriteAsync(new byte[100_000]);
        var buffer = new byte[12];
        await stream.ReadExactlyAsync(buffer);
        Assert.Equal("HTTP/1.1 413", Encoding.ASCII.GetString(buffer));
    }

    [Fact]
    public async Task Oversized_request_lines_and_headers_are_refused()
    {
        Assert.StartsWith(
            "HTTP/1.1 414 ",
            await edge.SendRawAsync("/" + new string('a', 9_000)),
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "HTTP/1.1 431 ",
            await edge.SendRawAsync("/", headers: $"X-Long: {new string('a', 17_000)}\r\n"),
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "HTTP/1.1 431 ",
            await edge.SendRawAsync("/", headers: string.Concat(Enumerable.Range(0, 70).Select(i => $"X-{i}: a\r\n"))),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("/api/search?q=x", 50, "203.0.113.1")]
    [InlineData("/search?q=x", 50, "203.0.113.2")]
    [InlineData("/fa/search?q=x", 50, "203.0.113.3")]
    public async Task Searches_are_rate_limited_per_client(string path, int most, string client)
    {
        // This machine is a trusted proxy, so X-Forwarded-For names the client. Requests of the machine itself are
        // unlimited.
        var answers = new List<HttpStatusCode>();
        for (var time = 0; time < 20 * most && !answers.Contains(HttpStatusCode.TooManyRequests); time++)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, path + time);
            request.Headers.Add("X-Forwarded-For", client);
            using var answer = await edge.Client.SendAsync(request);
            answers.Add(answer.StatusCode);
            if (answer.StatusCode == HttpStatusCode.TooManyRequests)
                Assert.NotNull(answer.Headers.RetryAfter);
        }
        Assert.DoesNotContain(HttpStatusCode.TooManyRequests, answers.Take(most));
        Assert.Contains(HttpStatusCode.TooManyRequests, answers);
        using var others = await edge.Client.GetAsync(path);
        Assert.NotEqual(HttpStatusCode.TooManyRequests, others.StatusCode);
    }

    [Fact]
    public async Task Cached_pages_are_not_rate_limited_but_uncached_pages_are()
    {
        using (await edge.Client.GetAsync("/kept-and-much-read")) { }
        var refused = 0;
        for (var time = 0; time < 700; time++)
        {
            using var request = new HttpRequestMessage(
                HttpMethod.Get,
                time % 100 == 0 ? "/kept-and-much-read" : $"/cold/{time}"
            );
            request.Headers.Add("X-Forwarded-For", "203.0.113.4");
            using var answer = await edge.Client.SendAsync(request);
            refused += answer.StatusCode == HttpStatusCode.TooManyRequests ? 1 : 0;
            if (time % 100 == 0)
                Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        }
        // Of 693 uncached pages, a burst of 50 always passes.
        Assert.InRange(refused, 1, 693 - 50);
    }

    /// <summary>A busy machine sends hardly faster than the default limit refills.</summary>
    public sealed class SlowRefill : GatewayFixture
    {
        protected override void Configure(WebApplicationBuilder builder) =>
            builder.Configuration["Gateway:ColdPagesPerSecond"] = "5";
    }
}
