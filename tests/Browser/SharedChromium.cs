using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Microsoft.Playwright;
using Xunit;

[assembly: AssemblyFixture(typeof(Broadsheet.Tests.Browser.SharedChromium))]

namespace Broadsheet.Tests.Browser;

/// <summary>The one headless Chromium of a run. Tests are kept apart by its contexts.</summary>
public sealed class SharedChromium : IAsyncLifetime
{
    private static readonly float TimeoutMilliseconds = (float)TestSite.DefaultTimeout.TotalMilliseconds;
    private static IBrowser? chromium;
    private IPlaywright? playwright;

    /// <summary>The browser, or null. The headless shell is preferred: it needs half the processor time.</summary>
    public static string? Path { get; } =
        Environment.GetEnvironmentVariable("BROADSHEET_TEST_CHROMIUM") is { Length: > 0 } given
            ? given
            : InstalledProgram.Find("chromium-headless-shell")
                ?? InstalledProgram.Find("chromium")
                ?? InstalledProgram.Find("chromium-browser")
                ?? InstalledProgram.Find("google-chrome");

    /// <summary>The only self-signed certificate that the browser accepts.</summary>
    public static X509Certificate2 TrustedCertificate { get; } = CreateCertificate();

    public static X509Certificate2 CreateCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=127.0.0.1", key, HashAlgorithmName.SHA256);
        return request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
    }

    /// <summary>A new browser profile, whose waits are long enough for a busy machine.</summary>
    public static async Task<IBrowserContext> CreateContextAsync(BrowserNewContextOptions options)
    {
        var context = await chromium!.NewContextAsync(options);
        context.SetDefaultTimeout(TimeoutMilliseconds);
        return context;
    }

    /// <inheritdoc />
    public async ValueTask InitializeAsync()
    {
        if (Path is null)
            return;
        Assertions.SetDefaultExpectTimeout(TimeoutMilliseconds);
        var trustedKey = SHA256.HashData(TrustedCertificate.PublicKey.ExportSubjectPublicKeyInfo());
        playwright = await Playwright.CreateAsync();
        chromium = await playwright.Chromium.LaunchAsync(
            new BrowserTypeLaunchOptions
            {
                ExecutablePath = Path,
                Args =
                [
                    // A page that wrongly loads an embed must not reach its provider.
                    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE *.localhost, EXCLUDE 127.0.0.1",
                    "--ignore-certificate-errors-spki-list=" + Convert.ToBase64String(trustedKey),
                    "--no-proxy-server",
                    "--disable-gpu",
                    "--disable-quic",
                    "--no-first-run",
                    "--disable-background-networking",
                    "--disable-component-update",
                    "--disable-sync",
                ],
            }
        );
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        if (chromium is not null)
            await chromium.DisposeAsync();
        playwright?.Dispose();
    }
}
