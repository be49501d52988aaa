using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Deque.AxeCore.Commons;
using Microsoft.Playwright;
using Xunit;

[assembly: CollectionBehavior(DisableTestParallelization = true)]

namespace Broadsheet.Tests.Browser;

/// <summary>A site in one process, and headless Chromium.</summary>
public sealed class BrowserFixture : IAsyncLifetime
{
    private static readonly string Axe = new BundledAxeScriptProvider().GetScript();
    private IPlaywright? playwright;
    private IBrowser? chromium;

    /// <summary>The browser, or null. The headless shell is preferred: it needs half the processor time.</summary>
    public static string? ChromiumPath { get; } =
        Environment.GetEnvironmentVariable("BROADSHEET_TEST_CHROMIUM") is { Length: > 0 } given
            ? given
            : InstalledProgram.Find("chromium-headless-shell")
                ?? InstalledProgram.Find("chromium")
                ?? InstalledProgram.Find("chromium-browser")
                ?? InstalledProgram.Find("google-chrome");

    /// <summary>The site, with a Persian edition.</summary>
    public OneProcessSite Site { get; init; } =
        new() { Settings = { ["Site__Editions__0__Language"] = "fa", ["Site__Editions__0__Name"] = "پیک" } };

    /// <summary>Folder of the screenshots.</summary>
    public string ScreenshotFolder { get; } = TestEnvironment.CreateFolder("pictures");

    /// <inheritdoc />
    public async ValueTask InitializeAsync()
    {
        if (ChromiumPath is null)
            return;
        await Site.InitializeAsync();
        playwright = await Playwright.CreateAsync();
        chromium = await playwright.Chromium.LaunchAsync(
            new BrowserTypeLaunchOptions
            {
                ExecutablePath = ChromiumPath,
                Args =
                [
                    // A page that wrongly loads an embed must not reach its provider.
                    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1",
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

    /// <summary>A new browser profile.</summary>
    public Task<IBrowserContext> CreateContextAsync(BrowserNewContextOptions options) =>
        chromium!.NewContextAsync(options);

    /// <summary>
    /// A new page of the given width in CSS pixels. <paramref name="anyStyle"/>: allows stylesheets that the site's
    /// policy forbids, for tests that replace the content.
    /// </summary>
    public async Task<IPage> OpenAsync(
        string path,
        int width = 1280,
        bool javaScript = true,
        float density = 1,
        bool anyStyle = false
    )
    {
        var context = await chromium!.NewContextAsync(
            new BrowserNewContextOptions
            {
                BaseURL = Site.Address.ToString(),
                JavaScriptEnabled = javaScript,
                BypassCSP = anyStyle,
                DeviceScaleFactor = density,
                ViewportSize = new ViewportSize { Width = width, Height = 900 },
            }
        );
        var page = await context.NewPageAsync();
        await page.GotoAsync(path);
        return page;
    }

    /// <summary>
    /// Violations that axe finds on a page in its current state: each rule with the elements that break it.
    /// </summary>
    /// <remarks>
    /// Axe is loaded once for a page; its package for Playwright does so three times for each look, which takes longer
    /// than the check. Frames are not checked, so only previews of readers' pages may be in one.
    /// </remarks>
    public static async Task<string[]> FindViolationsAsync(IPage page)
    {
        Assert.All(page.MainFrame.ChildFrames, frame => Assert.StartsWith("preview", frame.Name));
        if (!await page.EvaluateAsync<bool>("() => 'axe' in window"))
            await page.EvaluateAsync(Axe);
        return await page.EvaluateAsync<string[]>(
            "async () => (await axe.run(document, { iframes: false, resultTypes: ['violations'], rules: { 'target-size': { enabled: true } } })).violations.map(violation => `${violation.id} at ${violation.nodes.map(node => node.target).join(', ')}`)"
        );
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        if (chromium is not null)
            await chromium.DisposeAsync();
        playwright?.Dispose();
        await Site.DisposeAsync();
    }
}
