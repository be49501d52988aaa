using Broadsheet.Gateway.Hosts;
using Broadsheet.Gateway.Tls;
using Broadsheet.Site;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Hosting.Internal;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway;

/// <summary>Plain HTTP requests to a site whose main address is https.</summary>
public sealed class HttpsRedirectTests(MirroredGatewayFixture edge) : IClassFixture<MirroredGatewayFixture>
{
    [Theory]
    [InlineData("GET", "news.example", "/world?page=2", "https://news.example/world?page=2")]
    [InlineData("HEAD", "NEWS.example:80", "/%D8%A7", "https://news.example/%D8%A7")]
    [InlineData("GET", "secure.example", "/world", "https://secure.example:8443/world")]
    [InlineData("GET", "news.example", "/ops/sign-in", "https://news.example/ops/sign-in")]
    [InlineData("GET", "news.example", "//evil.example/", "https://news.example//evil.example/")]
    public async Task HTTP_page_requests_are_redirected_to_HTTPS(
        string method,
        string host,
        string target,
        string location
    )
    {
        foreach (
            var answer in await SendOnBothPathsAsync(
                $"{method} {target} HTTP/1.1\r\nHost: {host}\r\n\r\n",
                hasBody: method == "GET"
            )
        )
        {
            Assert.StartsWith("HTTP/1.1 308 ", answer, StringComparison.Ordinal);
            Assert.Contains($"\r\nLocation: {location}\r\n", answer, StringComparison.Ordinal);
            Assert.Contains("\r\nCache-Control: private, no-store\r\n", answer, StringComparison.Ordinal);
            Assert.DoesNotContain("Strict-Transport-Security", answer, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("POST /api/articles", "Authorization: Bearer key\r\nContent-Length: 0\r\n")]
    [InlineData("POST /api/articles", "Content-Length: 0\r\n")]
    [InlineData("GET /api/search?q=x", "")]
    [InlineData("GET /API/nothing", "")]
    [InlineData("GET /world", "Authorization: Basic eDp5\r\n")]
    [InlineData("POST /ops/sign-in", "Content-Length: 0\r\n")]
    [InlineData("POST /websub/invented", "Content-Length: 0\r\n")]
    public async Task API_requests_credentials_and_forms_over_HTTP_get_403(string line, string headers)
    {
        foreach (var answer in await SendOnBothPathsAsync($"{line} HTTP/1.1\r\nHost: news.example\r\n{headers}\r\n"))
        {
            Assert.StartsWith("HTTP/1.1 403 ", answer, StringComparison.Ordinal);
            Assert.Contains("application/problem+json", answer, StringComparison.Ordinal);
            Assert.Contains("https://news.example", answer, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("news.example", "/health/live", "", "200")]
    [InlineData("news.example", "/health/ready", "", "200")]
    [InlineData("news.example", "/.well-known/broadsheet?challenge=0123456789abcdef", "", "200")]
    [InlineData("news.example", "/world", "X-Forwarded-Proto: https\r\n", "200")]
    [InlineData("news.example", "/api/sources", "X-Forwarded-Proto: https\r\n", "401")]
    [InlineData("plain.example", "/world", "", "200")]
    [InlineData("plain.example", "/api/sources", "", "401")]
    [InlineData("other.example", "/world", "", "421")]
    public async Task Health_checks_trusted_proxies_and_HTTP_mirrors_are_not_redirected_to_HTTPS(
        string host,
        string target,
        string headers,
        string status
    )
    {
        foreach (var answer in await SendOnBothPathsAsync($"GET {target} HTTP/1.1\r\nHost: {host}\r\n{headers}\r\n"))
            Assert.StartsWith($"HTTP/1.1 {status} ", answer, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("unknown")]
    [InlineData("1.2.3.4:99999")]
    [InlineData("203.0.113.7, unknown")]
    [InlineData("")]
    [InlineData("203.0.113.7")]
    public async Task X_Forwarded_Proto_of_a_trusted_proxy_counts_even_with_an_invalid_X_Forwarded_For(string client)
    {
        foreach (
            var answer in await SendOnBothPathsAsync(
                $"GET /world HTTP/1.1\r\nHost: news.example\r\nX-Forwarded-For: {client}\r\n"
                    + "X-Forwarded-Proto: https\r\n\r\n"
            )
        )
        {
            Assert.StartsWith("HTTP/1.1 200 ", answer, StringComparison.Ordinal);
            Assert.Contains("Strict-Transport-Security: ", answer, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task X_Forwarded_Proto_of_an_untrusted_client_is_ignored()
    {
        foreach (
            var answer in await SendOnBothPathsAsync(
                "GET /world HTTP/1.1\r\nHost: news.example\r\nX-Forwarded-Proto: https\r\n\r\n",
                from: "127.0.0.9"
            )
        )
            Assert.StartsWith("HTTP/1.1 308 ", answer, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, false, true)]
    [InlineData(false, true, true)]
    [InlineData(false, false, false)]
    public void HTTPS_is_required_only_if_the_site_can_be_reached_over_it(
        bool listens,
        bool proxySaysHttp,
        bool isRequired
    )
    {
        var life = new ApplicationLifetime(NullLogger<ApplicationLifetime>.Instance);
        var rule = new HttpsPolicy();
        rule.DetectHttpsEndpoint(
            new FakeServer(listens ? ["http://[::]:8080", "https://[::]:8443"] : ["http://[::]:8080"]),
            life
        );
        life.NotifyStarted();
        var host = new HostTable(
            new SiteOptions { Address = "https://news.example" },
            addressIsSet: true,
            null
        ).FindHost("news.example");
        Assert.Equal(isRequired, rule.RequiresHttps(host, isSecure: false, proxySaysHttp));
        Assert.False(rule.RequiresHttps(host, isSecure: true, proxySaysHttp));
        Assert.False(rule.RequiresHttps(new SiteHost(HostKind.Mirror), isSecure: false, proxySaysHttp));
    }

    // Sends the request first on its connection and again later, when the page is cached.
    private async Task<string[]> SendOnBothPathsAsync(string request, bool hasBody = true, string from = "127.0.0.1")
    {
        edge.EnableMirrors();
        using (var kept = await RawHttpConnection.OpenAsync(edge.Port))
        {
            await kept.SendAsync("GET /world HTTP/1.1\r\nHost: plain.example\r\n\r\n");
            Assert.StartsWith("HTTP/1.1 200 ", await kept.ReadResponseAsync(), StringComparison.Ordinal);
        }
        using var first = await RawHttpConnection.OpenAsync(edge.Port, from);
        await first.SendAsync(request);
        using var later = await RawHttpConnection.OpenAsync(edge.Port, from);
        await later.SendAsync("GET /world HTTP/1.1\r\nHost: plain.example\r\n\r\n");
        Assert.StartsWith("HTTP/1.1 200 ", await later.ReadResponseAsync(), StringComparison.Ordinal);
        await later.SendAsync(request);
        return [await first.ReadResponseAsync(hasBody), await later.ReadResponseAsync(hasBody)];
    }

    private sealed class FakeServer : IServer, IServerAddressesFeature
    {
        public FakeServer(string[] addresses)
        {
            Addresses = addresses;
            Features.Set<IServerAddressesFeature>(this);
        }

        public IFeatureCollection Features { get; } = new FeatureCollection();

        public ICollection<string> Addresses { get; }

        public bool PreferHostingUrls { get; set; }

        public Task StartAsync<TContext>(IHttpApplication<TContext> application, CancellationToken cancellationToken)
            where TContext : notnull => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public void Dispose() { }
    }
}
