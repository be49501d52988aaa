using System.Collections.Concurrent;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

// A class often waits for its page, so three keep two cores busy.
[assembly: Xunit.v3.Parallelization(MaxThreads = 3)]
[assembly: TestCaseOrderer(typeof(NameOrderer))]

namespace Broadsheet.Tests.Browser;

/// <summary>A site in the test process, and contexts of the one <see cref="SharedChromium"/>.</summary>
public sealed class BrowserFixture : IAsyncLifetime
{
    private readonly ConcurrentBag<IBrowserContext> contexts = [];

    /// <summary>The site, with a Persian edition.</summary>
    public OneProcessSite Site { get; init; } =
        new() { Settings = { ["Site__Editions__0__Language"] = "fa", ["Site__Editions__0__Name"] = "پیک" } };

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

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        foreach (var context in contexts)
            await context.DisposeAsync();
        await Site.DisposeAsync();
    }
}
