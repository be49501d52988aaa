using System.Net;
using System.Net.Security;
using Broadsheet.Formats.Archives;
using Broadsheet.Gateway;
using Broadsheet.Gateway.Tls;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway;

/// <summary>TLS in the gateway, with a certificate from files.</summary>
public sealed class ServerCertificateTests(GatewayFixture edge) : IClassFixture<GatewayFixture>
{
    [Theory]
    [InlineData("1.1")]
    [InlineData("2.0")]
    public async Task Pages_over_TLS_are_cached_and_sent_with_HSTS(string version)
    {
        using var reader = CreateClient(_ => { });
        // Three times on the same connection: the first renders the page, the others find it in the cache.
        foreach (var state in new[] { "miss", "hit", "hit" })
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, "/secure-" + version)
            {
                Version = Version.Parse(version),
                VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            };
            using var answer = await reader.SendAsync(request);
            Assert.Equal((HttpStatusCode.OK, version), (answer.StatusCode, answer.Version.ToString()));
            Assert.Equal(state, Assert.Single(answer.Headers.GetValues("X-Cache")));
            Assert.Equal("max-age=31536000", Assert.Single(answer.Headers.GetValues("Strict-Transport-Security")));
            Assert.Contains("page /secure-", await answer.Content.ReadAsStringAsync());
        }
    }

    [Fact]
    public async Task A_renewed_certificate_is_used_for_new_connections_and_an_invalid_one_is_ignored()
    {
        var certificate = edge.Services.GetRequiredService<ServerCertificate>();
        var renewed = edge.ReplaceCertificate();
        Assert.NotEqual(renewed, await GetServedThumbprintAsync());
        certificate.ReloadIfChanged();
        Assert.Equal(renewed, await GetServedThumbprintAsync());

        var last = await File.ReadAllTextAsync(edge.CertificateFile + ".key");
        edge.ReplaceCertificate();
        // The old key does not fit the new certificate.
        await File.WriteAllTextAsync(edge.CertificateFile + ".key", last);
        certificate.ReloadIfChanged();
        Assert.Equal(renewed, await GetServedThumbprintAsync());
        await File.WriteAllTextAsync(edge.CertificateFile, "no certificate");
        certificate.ReloadIfChanged();
        Assert.Equal(renewed, await GetServedThumbprintAsync());
        var next = edge.ReplaceCertificate();
        certificate.ReloadIfChanged();
        Assert.Equal(next, await GetServedThumbprintAsync());
    }

    [Fact(Timeout = 60_000)]
    public async Task Certificate_files_are_checked_periodically()
    {
        var file = Path.Combine(AppContext.BaseDirectory, $"clock-{Guid.NewGuid():N}.pem");
        GatewayFixture.WriteCertificate(file);
        var time = new FakeTimeProvider();
        var certificate = new ServerCertificate(
            Options.Create(new GatewayOptions { CertificateFile = file, CertificateKeyFile = file + ".key" }),
            NullLogger<ServerCertificate>.Instance
        );
        using var runner = new JobRunner([certificate], null!, time, NullLogger<JobRunner>.Instance);
        await runner.StartedAsync(CancellationToken.None);
        var renewed = GatewayFixture.WriteCertificate(file);
        await TestWait.UntilAsync(() =>
        {
            time.Advance(TimeSpan.FromSeconds(10));
            return certificate.Thumbprint == renewed;
        });
        await runner.StopAsync(CancellationToken.None);
    }

    [Fact]
    public void A_missing_certificate_stops_the_start_and_names_the_setting()
    {
        var missing = new GatewayOptions { CertificateFile = Path.Combine(AppContext.BaseDirectory, "no-such.pem") };
        var told = Assert.Throws<StartException>(() =>
            new ServerCertificate(Options.Create(missing), NullLogger<ServerCertificate>.Instance)
        );
        Assert.Contains("Gateway:CertificateFile", told.Message);
    }

    private async Task<string> GetServedThumbprintAsync()
    {
        var seen = "";
        using var reader = CreateClient(thumbprint => seen = thumbprint);
        using var answer = await reader.GetAsync("/secure");
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return seen;
    }

    private HttpClient CreateClient(Action<string> seen) =>
        new(
            new SocketsHttpHandler
            {
                UseProxy = false,
                SslOptions = new SslClientAuthenticationOptions
                {
                    RemoteCertificateValidationCallback = (_, certificate, _, _) =>
                    {
                        seen(certificate!.GetCertHashString());
                        return true;
                    },
                },
            }
        )
        {
            BaseAddress = new Uri($"https://127.0.0.1:{edge.SecurePort}"),
        };
}
