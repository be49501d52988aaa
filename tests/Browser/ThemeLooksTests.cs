using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Broadsheet.Themes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>The styles that a theme gets, and the shipped themes on a phone.</summary>
public sealed class ThemeLooksTests(ThemeLooksTests.SampleBrowser samples)
    : IClassFixture<ThemeLooksTests.SampleBrowser>
{
    private readonly BrowserFixture browser = samples.Browser;

    [Theory]
    [InlineData("all", "grid", "1312px")]
    [InlineData("components", "block", "none")]
    public async Task A_theme_chooses_the_styles_of_its_layout_and_keeps_those_of_components(
        string styles,
        string cardDisplay,
        string mastheadWidth
    )
    {
        await ActivateAsync($"\"styles\":\"{styles}\"", []);
        var page = await browser.OpenAsync("/search?q=ferry");
        await Expect(page.Locator(".card:not(.text)").First).ToHaveCSSAsync("display", cardDisplay);
        await Expect(page.Locator(".masthead")).ToHaveCSSAsync("max-width", mastheadWidth);
        await Expect(page.Locator("main .search")).ToHaveCSSAsync("display", "flex");
        await page.Locator(".card h3 a").First.ClickAndWaitAsync();
        await Expect(page.Locator(".body").First).ToHaveCSSAsync("font-size", "19px");
        await Expect(page.Locator("[data-size]")).ToHaveCSSAsync("border-radius", "32px");
    }

    [Theory]
    [InlineData("light", ColorScheme.Dark, "rgb(253, 252, 249)")]
    [InlineData("dark", ColorScheme.Light, "rgb(19, 21, 24)")]
    [InlineData("auto", ColorScheme.Dark, "rgb(19, 21, 24)")]
    public async Task A_declared_colour_scheme_overrules_the_device(string scheme, ColorScheme device, string paper)
    {
        await ApiCall.SendAsync(browser.Site, "PATCH /api/site/settings", new { colour = new { light = "#1d5a8c" } });
        await ActivateAsync($"\"colourScheme\":\"{scheme}\"", []);
        var page = await browser.OpenAsync("/topics");
        await page.EmulateMediaAsync(new() { ColorScheme = device });
        await Expect(page.Locator("body")).ToHaveCSSAsync("background-color", paper);
        await page.AssertAppearanceAsync("scheme-" + scheme);
    }

    [Fact]
    public async Task The_preview_is_dark_on_request_until_the_owner_switches_dark_mode_off()
    {
        await ActivateAsync("channel");
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom/settings/design");
        // An emulated scheme would apply to every frame.
        await tab.Page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Null });
        var body = tab.Page.FrameLocator("#preview-stage iframe:first-child").Locator("body");
        await tab.Page.GetByLabel("Dark", new() { Exact = true }).CheckAsync();
        await Expect(body).ToHaveCSSAsync("background-color", "rgb(9, 12, 18)");
        await tab.Page.GetByRole(AriaRole.Checkbox, new() { Name = "dark mode" }).UncheckAsync();
        await Expect(body).ToHaveCSSAsync("background-color", "rgb(255, 255, 255)");
        await tab.CheckAsync("settings-dark-preview");
    }

    [Fact]
    public async Task The_tutorials_menu_needs_no_script_and_editors_can_arrange_its_home_page()
    {
        var tutorial = await File.ReadAllTextAsync(
            Path.Combine(TestEnvironment.Root, "docs/get-started/make-a-theme.md")
        );
        var code = Regex
            .Matches(tutorial, "(?s)```(\\w+)\n(.*?)```")
            .ToLookup(block => block.Groups[1].Value, block => block.Groups[2].Value);
        await ActivateAsync(
            "\"text\":{\"en\":{\"motto\":\"Ahoy\"}}",
            new()
            {
                ["partials/masthead.liquid"] = code["liquid"].First(),
                ["templates/home.liquid"] = code["liquid"].Last(),
                ["assets/theme.css"] = string.Concat(code["css"].Where(css => !css.Contains("@font-face"))),
            }
        );
        await browser.Site.ExpectTextAsync("/", "href=\"/news/local\"");
        var page = await browser.OpenAsync("/", 390, javaScript: false);
        var link = page.Locator("#site-menu [href='/news/local']");
        await Expect(link).ToBeHiddenAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Sections" }).PressAsync("Enter");
        await Expect(link).ToBeVisibleAsync();
        await page.AssertFitsAsync("tutorial-menu");
        await page.Keyboard.PressAsync("Escape");
        await Expect(link).ToBeHiddenAsync();
        await page.SetViewportSizeAsync(1280, 900);
        await Expect(link).ToBeVisibleAsync();
        await page.AssertFitsAsync("tutorial-home");

        await using var desk = await NewsroomPage.OpenAsync(browser, "editor", "/newsroom/fronts/home");
        await Expect(desk.Page.Locator(".fronts-row.is-placed").First).ToBeVisibleAsync();
    }

    [Theory]
    [InlineData("broadsheet", ".byline > span")]
    [InlineData("channel", ".byline > span")]
    [InlineData("journal", ".credits > p")]
    public async Task A_phone_shows_blocks_no_early_repeat_and_a_byline_of_two_lines(string theme, string byline)
    {
        await ActivateAsync(theme);
        var page = await browser.OpenAsync("/", 390);
        await Expect(page.Locator("main h2").GetByText("Culture")).ToBeVisibleAsync();
        Assert.Distinct((await page.Locator("main :is(h3, li) > a:visible").AllTextContentsAsync()).Take(12));
        await page.Locator("main h3 a").First.ClickAndWaitAsync();
        Assert.InRange((await page.Locator(byline).First.BoundingBoxAsync())!.Height, 16, 50);
    }

    [Theory]
    [InlineData("channel")]
    [InlineData("journal")]
    public async Task A_shipped_theme_looks_like_its_copy_which_gets_the_whole_stylesheet(string theme)
    {
        var copy = await ApiCall.SendAsync(
            browser.Site,
            "POST /api/site/themes",
            ThemeZip.Write(ShippedThemes.Find(theme)!.Files)
        );
        var page = await browser.OpenAsync("/", javaScript: false);
        var article = (await page.Locator("main :is(h2, h3) a").First.GetAttributeAsync("href"))!;
        Assert.Equal(await MeasureAsync(copy["id"]!), await MeasureAsync(theme));

        async Task<List<string>> MeasureAsync(string id)
        {
            const string ListBoxes = "all => all.map(one => `${one.className} ${one.offsetWidth} ${one.offsetHeight}`)";
            await ActivateAsync(id);
            var boxes = new List<string>();
            foreach (var path in new[] { "/", "/news", "/search?q=ferry", article })
            {
                await page.GotoAsync(path);
                await Expect(page.Locator(".imprint")).ToContainTextAsync("Set in " + id);
                boxes.AddRange(await page.Locator("main :is(h1, h2, h3, img)").EvaluateAllAsync<string[]>(ListBoxes));
            }
            return boxes;
        }
    }

    [Fact]
    public async Task A_long_address_fits_an_account_page()
    {
        await ActivateAsync("broadsheet");
        await MemberSite.AddOffersAsync(browser.Site);
        await browser.Site.ExpectTextAsync("/", "/_account/join");
        var page = await browser.OpenAsync("/_account/join", 390);
        await page.Locator(".account > p").First.EvaluateAsync("line => line.append('m'.repeat(36) + '@example.org')");
        await page.AssertFitsAsync("account-long-address");
    }

    private async Task ActivateAsync(string fields, Dictionary<string, string> files)
    {
        files["theme.json"] = $$"""{"name":"Test","version":"1","contract":1,{{fields}} }""";
        var zip = ThemeZip.Write(files.ToDictionary(file => file.Key, file => Encoding.UTF8.GetBytes(file.Value)));
        var upload = await ApiCall.SendAsync(browser.Site, "POST /api/site/themes", zip);
        Assert.True(upload.Status == 201, upload.Text);
        await ActivateAsync(upload["id"]!);
    }

    private async Task ActivateAsync(string theme)
    {
        var footer = "Set in " + theme;
        await ApiCall.SendAsync(browser.Site, "PATCH /api/site/settings", new { theme, footer });
        await browser.Site.ExpectTextAsync("/", footer);
    }

    public sealed class SampleBrowser : IAsyncLifetime
    {
        public BrowserFixture Browser { get; } = new() { Site = new() { HasSamples = true } };

        public async ValueTask InitializeAsync()
        {
            await Browser.InitializeAsync();
            // Pages that were made before Search had their sample expire now, and not in the middle of a test.
            if (SharedChromium.Path is not null)
                await Browser.Site.AdvanceAsync(TimeSpan.FromSeconds(10));
        }

        public ValueTask DisposeAsync() => Browser.DisposeAsync();
    }
}
