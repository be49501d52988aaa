using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>A live channel, from the settings to the end of its streams.</summary>
public sealed class LiveChannelTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private static readonly float TimeoutMs = (float)TestSite.DefaultTimeout.TotalMilliseconds;

    [Fact]
    public async Task A_channel_plays_its_stream_then_the_alternative_and_then_says_that_it_is_off_the_air()
    {
        var starting = TestStream.StartAsync(width: 120);
        await using var main = await TestStream.StartAsync(width: 160);
        await using var alternative = await starting;
        await AddChannelAsync($"{main.Url}\n{alternative.Url}");
        IPage[] pages = [await OpenChannelAsync(hasOwnHls: true), await OpenChannelAsync(hasOwnHls: false)];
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

    private async Task<IPage> OpenChannelAsync(bool hasOwnHls)
    {
        var page = await browser.OpenAsync("/", hasOwnHls ? 1280 : 390);
        if (!hasOwnHls)
            await page.AddInitScriptAsync("HTMLMediaElement.prototype.canPlayType = () => '';");
        await page.GetByRole(AriaRole.Link, new() { Name = "Harbour TV" }).ClickAndWaitAsync();
        return page;
    }
}
