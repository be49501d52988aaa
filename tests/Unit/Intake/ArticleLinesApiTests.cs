using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Formats;
using Broadsheet.Tests.Unit.Ingestion;
using Microsoft.Extensions.Logging;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>
/// Many articles in one request to the running service. Each line is answered, and the connection stays open.
/// </summary>
public sealed class ArticleLinesApiTests : IAsyncLifetime
{
    private IngestionFixture service = null!;
    private HttpClient client = null!;
    private int connections;

    public async ValueTask InitializeAsync()
    {
        service = await IngestionFixture.StartAsync(
            ("Logging:LogLevel:Microsoft.AspNetCore.Hosting.Diagnostics", "Information")
        );
        client = new HttpClient(new SocketsHttpHandler { ConnectCallback = ConnectAsync })
        {
            BaseAddress = service.Address,
            Timeout = TimeSpan.FromMinutes(2),
        };
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", IngestionFixture.ApiKey);
    }

    public async ValueTask DisposeAsync()
    {
        client.Dispose();
        await service.DisposeAsync();
    }

    [Theory]
    [InlineData("", "empty lines")]
    [InlineData("x", "bad lines")]
    public async Task A_request_with_too_many_lines_reports_where_to_resume(string line, string what)
    {
        // More than the server buffers of an unread body.
        var (counted, left) = (
            Enumerable.Repeat(line + "\n", 9_999),
            Enumerable.Repeat(line + new string(' ', 50) + "\n", 30_000)
        );
        var body = string.Concat(counted) + CreateArticleLine("the last that counts") + string.Concat(left);
        var answers = await PostAsync(body);
        Assert.True(answers.Count == (line.Length == 0 ? 2 : 10_001), what);
        Assert.Equal((10_000, 202), (GetNumber(answers[^2], "line"), GetNumber(answers[^2], "status")));
        Assert.Equal((10_001, 413), (GetNumber(answers[^1], "line"), GetNumber(answers[^1], "status")));
        Assert.Contains("10,000 lines", answers[^1]["detail"]!.GetValue<string>());
        await AssertStillWorksAsync();
    }

    [Fact]
    public async Task A_JSON_array_over_several_lines_is_named_and_none_of_it_is_accepted()
    {
        var answer = Assert.Single(await PostAsync($"[\n{CreateArticleLine("listed")}]\n"));
        Assert.Contains("JSON array", answer["detail"]!.GetValue<string>());
        await AssertStillWorksAsync();
    }

    [Fact]
    public async Task A_line_over_the_size_limit_is_refused_and_the_others_are_accepted()
    {
        var answers = await PostAsync(
            CreateArticleLine("before") + new string('x', 2 * ArticleFile.MaxBytes) + "\n" + CreateArticleLine("after")
        );
        Assert.Equal(
            [(1, 202), (2, 413), (3, 202)],
            answers.Select(answer => (GetNumber(answer, "line"), GetNumber(answer, "status")))
        );
        await AssertStillWorksAsync();
    }

    [Theory]
    [InlineData("/api/articles", "application/x-ndjson")]
    [InlineData("/api/articles", "application/json")]
    [InlineData("/api/documents", "text/plain")]
    [InlineData("/api/media", "image/jpeg")]
    public async Task An_interrupted_upload_leaves_the_service_working_and_logs_no_error(string path, string type)
    {
        using (var connection = await service.ConnectAsync())
        {
            await connection.WriteAsync(
                $"POST {path} HTTP/1.1\r\nHost: a.example\r\nAuthorization: Bearer {IngestionFixture.ApiKey}\r\n"
                    + $"Content-Type: {type}\r\nContent-Length: 100000\r\nExpect: 100-continue\r\n\r\n"
            );
            Assert.StartsWith("HTTP/1.1 100", await connection.ReadHeadAsync("A body that will break off"));
            await connection.WriteAsync(
                CreateArticleLine("one") + CreateArticleLine("two") + "{\"headline\":\"half of"
            );
        }
        await TestWait.UntilAsync(() =>
            service.Log.Entries.Any(line => line.Text.StartsWith("Request finished", StringComparison.Ordinal))
        );
        await AssertStillWorksAsync();
    }

    // The connection is still usable, and the log has no warning.
    private async Task AssertStillWorksAsync()
    {
        Assert.Equal(
            [(1, 202)],
            (await PostAsync(CreateArticleLine("another"))).Select(answer =>
                (GetNumber(answer, "line"), GetNumber(answer, "status"))
            )
        );
        Assert.Equal(1, connections);
        Assert.DoesNotContain(service.Log.Entries, line => line.Level >= LogLevel.Error);
    }

    private async Task<List<JsonNode>> PostAsync(string body)
    {
        using var answer = await client.PostAsync(
            "/api/articles",
            new StringContent(body, Encoding.UTF8, "application/x-ndjson")
        );
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return
        [
            .. (await answer.Content.ReadAsStringAsync())
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(line => JsonNode.Parse(line)!),
        ];
    }

    private static string CreateArticleLine(string headline) =>
        $$"""{"headline":"{{headline}}","section":"News","language":"en","body":"<p>Text.</p>"}""" + "\n";

    private static int GetNumber(JsonNode answer, string name) => answer[name]!.GetValue<int>();

    private async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellation)
    {
        Interlocked.Increment(ref connections);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(context.DnsEndPoint, cancellation);
        return new NetworkStream(socket, ownsSocket: true);
    }
}
