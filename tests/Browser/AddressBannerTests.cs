using Broadsheet.Tests.EndToEnd.Addresses;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

public sealed class AddressBannerTests
{
    [Fact]
    public async Task An_administrator_answers_that_the_site_is_a_copy_takes_that_back_and_forgets_the_former_address()
    {
        var site = new OneProcessSite();
        site.UseDomain("real");
        site.Settings["Backup__Target"] = Path.Combine(site.Folder, "backups");
        await using var browser = new BrowserFixture { Site = site };
        await browser.InitializeAsync();
        await site.RestartAtAsync("staging");
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom/overview");
        var banner = tab.Page.Locator(".address-banner");
        await tab.CheckAsync("address-question");
        await tab.Page.SetViewportSizeAsync(390, 800);
        await tab.CheckAsync("address-question-phone");

        await banner.GetByText("This is a copy").ClickAndWaitAsync();
        await Expect(banner).ToContainTextAsync("This site is a copy");
        await tab.CheckAsync("address-copy");

        await banner.Locator("summary").ClickAsync();
        await banner.GetByText("This site has moved").ClickAndWaitAsync();
        await Expect(banner).ToHaveCountAsync(0);

        await tab.Page.GotoAsync(new Uri(new Uri(tab.Page.Url), "/newsroom/address").ToString());
        await tab.Page.GetByText("Forget this address").ClickAsync();
        await tab.CheckAsync("address-forget-phone");
        await tab.Page.SetViewportSizeAsync(1280, 800);
        await tab.CheckAsync("address-forget");
        await tab.Page.GetByText("Forget it now").ClickAndWaitAsync();
        await Expect(tab.Page.GetByText("The site has no former addresses.")).ToBeVisibleAsync();
    }
}
