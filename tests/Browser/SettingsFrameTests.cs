using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>The frame that all pages of Settings share, on a site without articles.</summary>
public sealed class SettingsFrameTests(SettingsFrameTests.EmptySite fixture)
    : IClassFixture<SettingsFrameTests.EmptySite>
{
    private BrowserFixture Browser => fixture.Browser;

    [Theory]
    [InlineData("en", 1280)]
    [InlineData("ar", 390)]
    public async Task Every_page_has_the_navigation_and_its_title_and_is_accessible(string language, int width)
    {
        await using var tab = await NewsroomPage.OpenAsync(
            Browser,
            "administrator",
            "/newsroom/settings/all",
            width,
            language: language
        );
        var page = tab.Page;
        // The status is a part of the overview.
        var urls = await page.Locator("#settings-subjects a:not([href$='#health'])")
            .EvaluateAllAsync<string[]>("links => links.map(link => link.pathname)");
        Assert.True(urls.Length > 30);
        int[] widths = Screenshots.AreRequested ? [1280, 390] : [width];

        foreach (var url in urls.Append("/newsroom/settings/all").Append("/newsroom/members/tier"))
        {
            await page.GotoAsync(url);
            await Expect(page.Locator(".settings-page .heading h1")).ToBeVisibleAsync();
            if (urls.Contains(url))
                await Expect(page.Locator("#menu [aria-current]")).ToHaveAttributeAsync("href", url);
            foreach (var shown in widths)
            {
                await page.SetViewportSizeAsync(shown, 800);
                await page.AssertAccessibleAsync($"settings-{language}-{shown}{url[9..].Replace('/', '-')}");
            }
        }
    }

    [Fact]
    public async Task The_search_leads_to_single_settings_and_the_navigation_keeps_its_page_in_view()
    {
        await using var tab = await NewsroomPage.OpenAsync(Browser, "administrator", "/newsroom/failed");
        var page = tab.Page;
        var search = page.GetByRole(AriaRole.Searchbox, new() { Name = "Search settings" });
        await Expect(page.Locator("#menu [aria-current]")).ToBeInViewportAsync();

        await search.FillAsync("zone TIME");
        await page.Locator("#settings-results a", new() { HasText = "Time zone" }).ClickAndWaitAsync();
        await Expect(page.Locator(":target [name=timeZone]")).ToBeInViewportAsync();

        await search.FillAsync("mail password");
        await Expect(page.Locator("#settings-results a")).ToHaveTextAsync(["SMTP password Mail"]);
        await tab.CheckAsync("settings-search");
        await search.PressAsync("Enter");
        await page.Locator("main").GetByText("SMTP password").ClickAndWaitAsync();
        await Expect(page.GetByLabel("SMTP password")).ToBeInViewportAsync();
    }

    [Fact]
    public async Task A_changed_form_keeps_its_button_in_view_and_asks_before_it_is_left()
    {
        await using var tab = await NewsroomPage.OpenAsync(Browser, "administrator", "/newsroom/legal", width: 390);
        var page = tab.Page;
        var asked = new TaskCompletionSource<IDialog>();
        page.Dialog += (_, dialog) => asked.TrySetResult(dialog);

        await page.GetByLabel("Postal address").PressSequentiallyAsync("1 Quay");
        await Expect(page.GetByText("Not saved yet")).ToBeInViewportAsync();
        var leaving = page.Locator(".settings-exit").ClickAsync();

        var question = await asked.Task.WaitAsync(TimeSpan.FromSeconds(30));
        await question.AcceptAsync();
        await leaving;
        Assert.Equal("beforeunload", question.Type);
    }

    [Fact]
    public async Task Stand_ins_fill_the_preview_and_reach_no_reader()
    {
        const string Headline = "The harbour bridge reopens";
        await using var tab = await NewsroomPage.OpenAsync(Browser, "administrator", "/newsroom/settings");
        var preview = tab.Page.FrameLocator("#preview-stage iframe:first-child");

        await Expect(preview.Locator("main img").First).Not.ToHaveJSPropertyAsync("naturalWidth", 0);
        var link = preview.GetByRole(AriaRole.Link, new() { Name = Headline }).First;
        var path = await link.GetAttributeAsync("href");
        await link.ClickAsync();
        await Expect(preview.Locator("h1")).ToContainTextAsync(Headline);

        using var reader = new NewsroomClient(Browser.Site.Address);
        Assert.DoesNotContain(Headline, await reader.GetPageAsync("/") + await tab.Person.GetPageAsync("/newsroom"));
        using var response = await reader.Http.GetAsync(path);
        Assert.Equal(404, (int)response.StatusCode);
    }

    public sealed class EmptySite : IAsyncLifetime
    {
        public BrowserFixture Browser { get; } = new() { Site = new() };

        public ValueTask InitializeAsync() => Browser.InitializeAsync();

        public ValueTask DisposeAsync() => Browser.DisposeAsync();
    }
}
