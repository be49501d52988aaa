using System.IO.Compression;
using System.Net.Sockets;
using System.Text;
using Broadsheet.Contracts;
using Xunit;

namespace Broadsheet.Tests.Unit.Fetching;

/// <summary>Ways from an address to its document that browsers follow, and documents that are sent unusually.</summary>
public sealed class FetcherRedirectTests : IDisposable
{
    private const string Feed = "<rss>tide tables</rss>";

    private readonly FetcherFixture net = new(TimeProvider.System);
    private readonly Dictionary<string, Func<NetworkStream, CancellationToken, Task>> responses = new()
    {
        ["/feed"] = RawHttpServer.Response("200 OK\r\nContent-Type: text/xml", Encoding.UTF8.GetBytes(Feed)),
    };
    private readonly RawHttpServer server;

    public FetcherRedirectTests()
    {
        server = new RawHttpServer(FetcherFixture.PublicAddress, responses);
        foreach (var host in new[] { "news.example", "other.example" })
            net.DnsAnswers[host] = new([
                [FetcherFixture.PublicAddress],
            ]);
    }

    public void Dispose()
    {
        server.Dispose();
        net.Dispose();
    }

    [Fact]
    public async Task A_cookie_that_a_redirect_sets_is_sent_back()
    {
        responses["/"] = (stream, ending) =>
            (
                server.Requests.Last().Contains("Cookie: visitor=7", StringComparison.Ordinal)
                    ? responses["/feed"]
                    : RawHttpServer.Response("302 Found\r\nLocation: /check")
            )(stream, ending);
        responses["/check"] = RawHttpServer.Response(
            "302 Found\r\nLocation: /\r\nSet-Cookie: visitor=7; Path=/; HttpOnly\r\n"
                + "Set-Cookie: broken; Domain=else.example"
        );
        Assert.Equal(Feed, await ReadAsync("/"));
        // The next fetch knows nothing of it.
        await ReadAsync("/feed");
        Assert.DoesNotContain("Cookie", server.Requests.Last());
    }

    [Fact]
    public async Task A_cookie_is_not_sent_to_another_host()
    {
        responses["/"] = RawHttpServer.Response(
            $"302 Found\r\nLocation: http://other.example:{server.Port}/feed\r\nSet-Cookie: visitor=7"
        );
        Assert.Equal(Feed, await ReadAsync("/"));
        Assert.DoesNotContain("Cookie", server.Requests.Last());
    }

    [Theory]
    [InlineData("<meta http-equiv=\"refresh\" content=\"0; url=/feed\">")]
    [InlineData("<META CONTENT='0;URL=\"feed\"' HTTP-EQUIV=Refresh>")]
    [InlineData("<meta http-equiv='refresh' content=\"1, '/feed?a=1&amp;b=2'\">")]
    public async Task A_page_that_leads_on_at_once_is_a_redirect(string tag)
    {
        responses["/feed?a=1&b=2"] = responses["/feed"];
        responses["/"] = CreatePage($"<html><head><title>Moved</title>{tag}</head></html>");
        Assert.Equal(Feed, await ReadAsync("/"));
    }

    [Fact]
    public async Task A_refresh_header_is_a_redirect()
    {
        responses["/"] = RawHttpServer.Response("200 OK\r\nContent-Type: text/html\r\nRefresh: 0;url=/feed");
        Assert.Equal(Feed, await ReadAsync("/"));
    }

    [Theory]
    [InlineData("<meta http-equiv=\"refresh\" content=\"300; url=/feed\">")]
    [InlineData("<meta http-equiv=\"refresh\" content=\"0\">")]
    [InlineData("<meta http-equiv=\"refresh\" content=\"0; url=/\">")]
    [InlineData("<meta http-equiv=\"refresh\" content=\"0; url=javascript:alert(1)\">")]
    [InlineData("<noscript><meta http-equiv=\"refresh\" content=\"0; url=/feed\"></noscript>")]
    [InlineData("<!-- <meta http-equiv=\"refresh\" content=\"0; url=/feed\"> -->")]
    public async Task A_page_that_only_reloads_itself_is_read(string tag)
    {
        responses["/"] = CreatePage($"<html><head>{tag}</head><body>High water</body></html>");
        Assert.Contains("High water", await ReadAsync("/"));
    }

    [Theory]
    [InlineData("203 Non-Authoritative Information")]
    [InlineData("300 Multiple Choices\r\nLocation: /feed")]
    public async Task Rare_forms_of_success_count(string head)
    {
        responses["/"] = RawHttpServer.Response(head, Encoding.UTF8.GetBytes(Feed));
        Assert.Equal(Feed, await ReadAsync("/"));
    }

    [Fact]
    public async Task A_gzip_file_without_a_Content_Encoding_is_decompressed()
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest, leaveOpen: true))
            gzip.Write(Encoding.UTF8.GetBytes(Feed));
        responses["/"] = RawHttpServer.Response("200 OK\r\nContent-Type: application/gzip", packed.ToArray());
        Assert.Equal(Feed, await ReadAsync("/"));
    }

    [Fact]
    public async Task A_feed_is_also_asked_for_from_servers_that_insist_on_HTML()
    {
        await ReadAsync("/feed");
        Assert.Contains("text/html", server.Requests.Last());
    }

    private static Func<NetworkStream, CancellationToken, Task> CreatePage(string html) =>
        RawHttpServer.Response("200 OK\r\nContent-Type: text/html; charset=utf-8", Encoding.UTF8.GetBytes(html));

    private async Task<string> ReadAsync(string path)
    {
        var fetched = await net.Fetcher.GetAsync(
            new Uri($"http://news.example:{server.Port}{path}"),
            null,
            null,
            TestContext.Current.CancellationToken
        );
        Assert.True(fetched.Ok, fetched.Problem?.Detail);
        return Encoding.UTF8.GetString(fetched.Value.Content);
    }
}
