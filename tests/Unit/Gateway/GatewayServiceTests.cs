using System.IO.Compression;
using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Gateway.Cache;
using Broadsheet.Hosting.Messaging;
using MassTransit;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway;

public sealed class GatewayServiceTests(GatewayFixture edge) : IClassFixture<GatewayFixture>
{
    private const string Id = "abcdefgh23456777";

    [Fact]
    public void No_keys_of_data_protection_are_written_at_the_start()
    {
        var dataProtection = typeof(KeyManagementOptions).Assembly;
        Assert.DoesNotContain(edge.Services.GetServices<IHostedService>(), service =>
            service.GetType().Assembly == dataProtection
        );
    }

    [Fact]
    public async Task An_unknown_address_gets_the_sites_not_found_page()
    {
        using var answer = await edge.Client.GetAsync("/articles/nothing");
        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
        Assert.Contains("Rendering's own page", await answer.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task An_uncached_page_gets_a_503_page_while_rendering_fails()
    {
        using var answer = await edge.Client.GetAsync("/breaks");
        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
        Assert.NotNull(answer.Headers.RetryAfter);
        Assert.True(answer.Headers.CacheControl!.NoStore);
        var page = await answer.Content.ReadAsStringAsync();
        Assert.Contains("<h1>", page);
        // The page has the site's style sheet, which the policy allows by its hash.
        var style = page[
            (page.IndexOf("<style>", StringComparison.Ordinal) + 7)..page.IndexOf("</style>", StringComparison.Ordinal)
        ];
        Assert.Contains(
            "'sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(style))) + "'",
            answer.Headers.GetValues("Content-Security-Policy").Single()
        );
        Assert.DoesNotContain("style=", page);
        // Restores Rendering for the tests that follow.
        using var other = await edge.Client.GetAsync("/missing");
        Assert.Equal(HttpStatusCode.NotFound, other.StatusCode);
    }

    [Fact]
    public async Task An_article_permalink_is_served_and_not_cached()
    {
        using var answer = await edge.Client.GetAsync($"/articles/{Id}");
        Assert.Equal(HttpStatusCode.Found, answer.StatusCode);
        Assert.Equal("pass", Assert.Single(answer.Headers.GetValues("X-Cache")));
    }

    [Fact]
    public async Task Equivalent_addresses_share_one_cached_page()
    {
        using var first = await edge.Client.GetAsync("/%D8%A7%D9%84%D9%81/once?utm_source=x&page=2");
        using var second = await edge.Client.GetAsync("/%d8%a7%d9%84%d9%81/%6fnce?page=2&fbclid=y");
        Assert.Equal("miss", Assert.Single(first.Headers.GetValues("X-Cache")));
        Assert.Equal("hit", Assert.Single(second.Headers.GetValues("X-Cache")));
        Assert.True(second.Headers.Age >= TimeSpan.Zero);
        Assert.Single(edge.ServiceRequests, asked => asked.Target == "/%D8%A7%D9%84%D9%81/once?page=2");
        Assert.False(first.Headers.Contains("Cache-Tag"));
        Assert.Equal("public, must-revalidate, max-age=0", first.Headers.CacheControl!.ToString());
    }

    [Fact]
    public async Task Queries_that_may_name_a_former_page_add_no_cached_page()
    {
        foreach (var query in new[] { "", "?p=1", "?cat=2&utm_source=x", "?ref=3" })
            (await edge.Client.GetAsync("/queried" + query)).EnsureSuccessStatusCode().Dispose();
        Assert.Equal(
            ["/queried", "/_former?url=%2Fqueried%3Fp%3D1", "/_former?url=%2Fqueried%3Fcat%3D2"],
            edge.ServiceRequests.Select(asked => asked.Target)
                .Where(target => target.Contains("queried", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task A_superfluous_slash_redirects_only_within_the_site()
    {
        using var answer = await edge.Client.GetAsync("/news/?page=2");
        Assert.Equal(HttpStatusCode.MovedPermanently, answer.StatusCode);
        Assert.Equal("/news?page=2", answer.Headers.Location!.OriginalString);
        Assert.Matches("\r\nLocation: /evil.example\r\n", await edge.SendRawAsync("//evil.example/"));
        Assert.Matches("^HTTP/1.1 404 ", await edge.SendRawAsync("/%2fevil.example/"));
    }

    [Theory]
    [InlineData("/coded", "br", "br")]
    [InlineData("/coded", "gzip", "gzip")]
    [InlineData("/coded", "gzip, br;q=0.1", "gzip")]
    [InlineData("/coded", null, null)]
    [InlineData("/missing", "br", "br")]
    [InlineData("/missing", "gzip", "gzip")]
    public async Task Cached_and_uncached_pages_use_the_encoding_the_client_prefers(
        string path,
        string? accept,
        string? coding
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.TryAddWithoutValidation("Accept-Encoding", accept);
        using var answer = await edge.Client.SendAsync(request);
        Assert.Equal(coding is null ? [] : [coding], answer.Content.Headers.ContentEncoding);
        Assert.Equal("Accept-Encoding", Assert.Single(answer.Headers.Vary));
        var bytes = await answer.Content.ReadAsByteArrayAsync();
        Assert.Equal(bytes.Length, answer.Content.Headers.ContentLength);
        await using Stream plain = coding switch
        {
            "br" => new BrotliStream(new MemoryStream(bytes), CompressionMode.Decompress),
            "gzip" => new GZipStream(new MemoryStream(bytes), CompressionMode.Decompress),
            _ => new MemoryStream(bytes),
        };
        Assert.Contains("xxxxx", await new StreamReader(plain).ReadToEndAsync());
    }

    [Fact]
    public async Task A_client_that_refuses_every_encoding_gets_406()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/coded");
        request.Headers.TryAddWithoutValidation("Accept-Encoding", "*;q=0");
        using var answer = await edge.Client.SendAsync(request);
        await GatewayFixture.AssertProblemAsync(answer, 406);
    }

    [Fact]
    public async Task A_matching_ETag_gets_304_in_any_encoding()
    {
        using var first = await edge.Client.GetAsync("/conditional");
        using var request = new HttpRequestMessage(HttpMethod.Get, "/conditional");
        request.Headers.AcceptEncoding.ParseAdd("br");
        request.Headers.IfNoneMatch.Add(new EntityTagHeaderValue("\"other\""));
        request.Headers.IfNoneMatch.Add(first.Headers.ETag!);
        using var second = await edge.Client.SendAsync(request);
        Assert.Equal(HttpStatusCode.NotModified, second.StatusCode);
        Assert.Equal(first.Headers.ETag, second.Headers.ETag);
        Assert.Equal("Accept-Encoding", Assert.Single(second.Headers.Vary));
        Assert.Empty(await second.Content.ReadAsByteArrayAsync());
        Assert.Null(second.Content.Headers.ContentType);
    }

    [Fact]
    public async Task HEAD_returns_the_headers_of_the_cached_page_without_a_body()
    {
        using var get = await edge.Client.GetAsync("/head");
        using var head = await edge.Client.SendAsync(new HttpRequestMessage(HttpMethod.Head, "/head"));
        Assert.Equal("hit", Assert.Single(head.Headers.GetValues("X-Cache")));
        Assert.Equal(get.Content.Headers.ContentLength, head.Content.Headers.ContentLength);
        Assert.Equal(get.Headers.ETag, head.Headers.ETag);
        Assert.Empty(await head.Content.ReadAsByteArrayAsync());
    }

    [Fact]
    public async Task HEAD_works_for_every_address_of_the_API_that_has_GET()
    {
        using var head = await edge.Client.SendAsync(new HttpRequestMessage(HttpMethod.Head, "/api/articles/head"));
        Assert.Equal(HttpStatusCode.OK, head.StatusCode);
        Assert.Empty(await head.Content.ReadAsByteArrayAsync());
        using var closed = await edge.Client.SendAsync(new HttpRequestMessage(HttpMethod.Head, "/api/sources"));
        Assert.Equal(HttpStatusCode.Unauthorized, closed.StatusCode);
    }

    [Fact]
    public async Task Redirects_are_cached_with_their_location()
    {
        using var first = await edge.Client.GetAsync("/old");
        using var second = await edge.Client.GetAsync("/old");
        Assert.Equal(
            (HttpStatusCode.MovedPermanently, "/new", "hit"),
            (second.StatusCode, second.Headers.Location!.OriginalString, second.Headers.GetValues("X-Cache").Single())
        );
    }

    [Fact]
    public async Task A_PagesChanged_event_evicts_the_pages_with_its_tags()
    {
        using (await edge.Client.GetAsync("/evicted"))
        using (var kept = await edge.Client.GetAsync("/evicted"))
            Assert.Equal("hit", kept.Headers.GetValues("X-Cache").Single());
        await edge
            .Services.GetRequiredService<IBus>()
            .Publish(new PagesChanged { Tags = ["article:a"], ChangedAt = DateTimeOffset.UnixEpoch });
        await TestWait.UntilAsync(async () =>
        {
            using var answer = await edge.Client.GetAsync("/evicted");
            return answer.Headers.GetValues("X-Cache").Single() == "miss";
        });
    }

    [Fact]
    public async Task Losing_the_broker_shortens_page_lifetime_and_reconnecting_invalidates_cached_pages()
    {
        var cache = edge.Services.GetRequiredService<PageCache>();
        var bus = (IReceiveEndpointObserver)edge.Services.GetRequiredService<BusConnectionMonitor>();
        using (await edge.Client.GetAsync("/broker"))
        using (var kept = await edge.Client.GetAsync("/broker"))
            Assert.Equal("hit", kept.Headers.GetValues("X-Cache").Single());
        Assert.Equal(TimeSpan.FromMinutes(10), cache.TimeToLive);
        await bus.Faulted(new EndpointEvent());
        Assert.Equal(TimeSpan.FromSeconds(5), cache.TimeToLive);
        await bus.Ready(new EndpointEvent());
        Assert.Equal(TimeSpan.FromMinutes(10), cache.TimeToLive);
        using var answer = await edge.Client.GetAsync("/broker");
        Assert.Equal("miss", answer.Headers.GetValues("X-Cache").Single());
    }

    [Theory]
    [InlineData("POST", "/")]
    [InlineData("PUT", "/news")]
    [InlineData("OPTIONS", "/")]
    [InlineData("TRACE", "/")]
    [InlineData("BREW", "/coffee")]
    public async Task Pages_accept_only_GET_and_HEAD(string method, string path)
    {
        using var answer = await edge.Client.SendAsync(
            new HttpRequestMessage(new HttpMethod(method), path)
            {
                Content = method == "POST" ? new StringContent("x") : null,
            }
        );
        await GatewayFixture.AssertProblemAsync(answer, 405);
        Assert.Equal(["GET", "HEAD"], answer.Content.Headers.Allow);
    }

    [Theory]
    [InlineData("GET", "/api/nothing")]
    [InlineData("POST", "/api")]
    [InlineData("GET", "/api/articles%2fx")]
    [InlineData("GET", "/api/articles//x")]
    public async Task Unknown_API_addresses_get_404_with_problem_details(string method, string path)
    {
        var answer = await edge.SendRawAsync(path, method, "Content-Length: 0\r\n");
        Assert.StartsWith("HTTP/1.1 404 ", answer, StringComparison.Ordinal);
        Assert.Contains("application/problem+json", answer);
    }

    [Fact]
    public async Task API_requests_are_forwarded_with_client_address_and_trace()
    {
        using var request = new HttpRequestMessage(HttpMethod.Delete, $"/api/articles/{Id}?x=1");
        request.Headers.Add("traceparent", "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01");
        request.Headers.Add("X-Forwarded-For", "203.0.113.9, 10.1.2.3");
        request.Headers.Add("X-Forwarded-Proto", "https");
        using var answer = await edge.Client.SendAsync(request);
        Assert.Equal($"DELETE /api/articles/{Id}", await answer.Content.ReadAsStringAsync());
        var asked = edge.ServiceRequests.Single(asked => asked.Target == $"/api/articles/{Id}?x=1");
        Assert.Contains("0af7651916cd43dd8448eb211c80319c", asked.Headers.TraceParent.ToString());
        Assert.Equal("203.0.113.9", asked.Headers["X-Forwarded-For"]);
        Assert.Equal("https", asked.Headers["X-Forwarded-Proto"]);
        Assert.True(answer.Headers.Contains("Strict-Transport-Security"));
    }

    [Fact]
    public async Task An_untrusted_client_cannot_forge_X_Forwarded_For()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/articles/forged");
        request.Headers.Add("X-Forwarded-For", "203.0.113.9, 198.51.100.7");
        using var answer = await edge.Client.SendAsync(request);
        // The last hop is this machine, which is trusted. 198.51.100.7 is not, so addresses before it are ignored.
        Assert.Equal(
            "198.51.100.7",
            edge.ServiceRequests.Single(asked => asked.Target == "/api/articles/forged").Headers["X-Forwarded-For"]
        );
    }

    [Fact]
    public async Task An_API_whose_service_is_down_gets_503_with_Retry_After()
    {
        using var answer = await edge.Client.GetAsync("/api/search?q=x");
        await GatewayFixture.AssertProblemAsync(answer, 503);
        Assert.NotNull(answer.Headers.RetryAfter);
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/missing")]
    [InlineData("/server")]
    [InlineData("/news/")]
    [InlineData("/articles/export")]
    [InlineData("/api/nothing")]
    [InlineData("/api/sources")]
    [InlineData("/api/search")]
    [InlineData("/health/live")]
    public async Task Every_response_has_security_headers_and_none_that_reveal_internals(string path)
    {
        using var answer = await edge.Client.GetAsync(path);
        var policy = Assert.Single(answer.Headers.GetValues("Content-Security-Policy"));
        Assert.Contains("default-src 'none'", policy);
        Assert.DoesNotContain("unsafe", policy);
        Assert.Equal("nosniff", Assert.Single(answer.Headers.GetValues("X-Content-Type-Options")));
        Assert.Single(answer.Headers.GetValues("Referrer-Policy"));
        Assert.Single(answer.Headers.GetValues("Permissions-Policy"));
        Assert.Single(answer.Headers.GetValues("Cross-Origin-Opener-Policy"));
        foreach (var name in new[] { "Server", "Set-Cookie", "X-Powered-By", "Strict-Transport-Security" })
            Assert.False(answer.Headers.Contains(name));
    }

    private sealed class EndpointEvent : ReceiveEndpointFaulted, ReceiveEndpointReady
    {
        public Uri InputAddress { get; } = new("loopback://localhost/queue");

        public IReceiveEndpoint ReceiveEndpoint => null!;

        public Exception Exception => throw new NotSupportedException();

        public bool IsStarted => true;
    }
}
