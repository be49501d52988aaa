using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>A live channel, from the settings to the end of its streams.</summary>
public sealed class LiveChannelTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string NoPlayer = "HTMLMediaElement.prototype.canPlayType = () => '';";

    // The browser's own player gets an empty file in place of each playlist.
    private const string FailingPlayer = """
        HTMLMediaElement.prototype.canPlayType = () => 'maybe';
        Object.defineProperty(HTMLMediaElement.prototype, 'src', {
          set(url) { this.setAttribute('src', url.endsWith('.m3u8') ? URL.createObjectURL(new Blob()) : url); },
        });
        """;

    private static readonly float TimeoutMs = (float)TestSite.DefaultTimeout.TotalMilliseconds;

    [Fact]
    public async Task A_channel_plays_its_stream_then_the_alternative_and_then_says_that_it_is_off_the_air()
    {
        var starting = TestStream.StartAsync(width: 120);
        await using var main = await TestStream.StartAsync(width: 160);
        await using var alternative = await starting;
        await AddChannelAsync($"{main.Url}\n{alternative.Url}");
        IPage[] pages =
        [
            await OpenChannelAsync(),
            await OpenChannelAsync(NoPlayer),
            await OpenChannelAsync(FailingPlayer),
        ];
        await pages[1].AssertAccessibleAsync("channel");

        foreach (var page in pages)
            await page.GetByRole(AriaRole.Button, new() { Name = "Watch live" }).ClickAsync();
        await Task.WhenAll(pages.Select(page => WaitForPictureAsync(page, width: 160)));
        Assert.StartsWith("blob:", await pages[1].Locator("video").EvaluateAsync<string>("video => video.currentSrc"));
        await main.EndAsync();
        await Task.WhenAll(pages.Select(page => WaitForPictureAsync(page, width: 120)));
        await alternative.EndAsync();

        foreach (var page in pages)
            await Expect(page.Locator(".channel [role=status]"))
                .ToHaveTextAsync("Back at <six>", new() { Timeout = TimeoutMs });
        await pages[1].AssertAccessibleAsync("channel-off-air");
    }

    private static Task<IJSHandle> WaitForPictureAsync(IPage page, int width) =>
        page.WaitForFunctionAsync(
            "width => [document.querySelector('video')].some(one => one.videoWidth === width && one.played.length > 0)",
            width,
            new() { Timeout = TimeoutMs, PollingInterval = 100 }
        );

    private async Task AddChannelAsync(string streams)
    {
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom/settings/live");
        await tab.Page.GetByRole(AriaRole.Button, new() { Name = "Add a channel" }).ClickAndWaitAsync();
        await tab.Page.Locator("[name='channels.name']").FillAsync("Harbour TV");
        await tab.Page.Locator("[name='channels.streams']").FillAsync(streams);
        await tab.Page.Locator("[name='channels.offAirMessage']").FillAsync("Back at <six>");
        await tab.Page.GetByRole(AriaRole.Button, new() { Name = "Save and publish" }).ClickAndWaitAsync();
        await Expect(tab.Page.GetByText("View its page")).ToBeVisibleAsync();
        await tab.CheckAsync("settings-live");
        await tab.Page.SetViewportSizeAsync(390, 800);
        await tab.CheckAsync("settings-live-phone");
        await browser.Site.SettleAsync();
    }

    private async Task<IPage> OpenChannelAsync(string? script = null)
    {
        var page = await browser.OpenAsync("/", script is null ? 1280 : 390);
        if (script is not null)
            await page.AddInitScriptAsync(script);
        await page.GetByRole(AriaRole.Link, new() { Name = "Harbour TV" }).ClickAndWaitAsync();
        return page;
    }
}
