using System.Collections.Concurrent;
using Broadsheet.Tests.EndToEnd.Shapes;
using Deque.AxeCore.Commons;
using Microsoft.Playwright;
using Xunit;

// One class mostly waits for its page while the other works.
[assembly: CollectionBehavior(MaxParallelThreads = 2)]

namespace Broadsheet.Tests.Browser;

/// <summary>A site in the test process, and contexts of the one <see cref="SharedChromium"/>.</summary>
public sealed class BrowserFixture : IAsyncLifetime
{
    private static readonly string Axe = new BundledAxeScriptProvider().GetScript();
    private readonly ConcurrentBag<IBrowserContext> contexts = [];

    /// <summary>The site, with a Persian edition.</summary>
    public OneProcessSite Site { get; init; } =
        new() { Settings = { ["Site__Editions__0__Language"] = "fa", ["Site__Editions__0__Name"] = "پیک" } };

    /// <summary>Folder of the screenshots.</summary>
    public string ScreenshotFolder { get; } = TestEnvironment.CreateFolder("pictures");

    /// <inheritdoc />
    public async ValueTask InitializeAsync()
    {
        if (SharedChromium.Path is null)
            return;
        Site.HasBrowser = true;
        await Site.InitializeAsync();
    }

    /// <summary>A new browser profile.</summary>
    public async Task<IBrowserContext> CreateContextAsync(BrowserNewContextOptions options)
    {
        var context = await SharedChromium.CreateContextAsync(options);
        contexts.Add(context);
        return context;
    }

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
        var context = await CreateContextAsync(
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
        foreach (var context in contexts)
            await context.DisposeAsync();
        await Site.DisposeAsync();
    }
}
