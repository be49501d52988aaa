using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Paywalls;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Themes;
using Broadsheet.Tests.EndToEnd.Urls;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

public sealed class ThemeJourneyTests
{
    [Fact]
    public async Task The_shipped_themes_are_accessible_wide_on_a_phone_in_the_dark_and_in_Persian()
    {
        await using var browser = new BrowserFixture { Site = new() { HasSamples = true } };
        await browser.InitializeAsync();
        var site = browser.Site;
        await MemberSite.AddOffersAsync(site);
        var page = await browser.OpenAsync("/");
        var paths = new Dictionary<string, string>
        {
            ["home"] = "/",
            ["persian"] = "/fa",
            ["section"] = "/news",
            ["search"] = "/search?q=ferry",
            ["offer"] = "/_account/join",
        };
        foreach (
            var (name, card) in new[]
            {
                ("article", ".lead"),
                ("live", ".card:has(.now)"),
                ("video", ".card:has(.film)"),
            }
        )
            paths[name] = (await page.Locator(card + " h3 a").First.GetAttributeAsync("href"))!;
        paths["teaser"] = (await PaidStory.PublishAsync(site)).Path;

        foreach (var theme in new[] { "channel", "journal" })
        {
            await ApiCall.SendAsync(site, $"POST /api/site/themes/{theme}/activate");
            foreach (var (name, path) in paths)
            {
                await site.ExpectTextAsync(path, "/assets/themes/" + theme);
                await page.SetViewportSizeAsync(1280, 900);
                await page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Light });
                await page.GotoAsync(path);
                await page.AssertAccessibleAsync($"{theme}-{name}");
                await page.SetViewportSizeAsync(390, 844);
                await page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Dark });
                await page.AssertAppearanceAsync($"{theme}-{name}-dark");
            }

            await using var desk = await NewsroomPage.OpenAsync(browser, "editor", "/newsroom/fronts");
            await desk.Page.GetByRole(AriaRole.Link, new() { Name = "Home page" }).First.ClickAndWaitAsync();
            await Expect(desk.Page.Locator(".fronts-row.is-placed").First).ToBeVisibleAsync();
            await desk.CheckAsync(theme + "-front-editor");
        }
    }

    [Fact]
    public async Task An_owner_reads_in_French_what_a_faulty_theme_would_do()
    {
        await using var browser = new BrowserFixture { Site = new() };
        await browser.InitializeAsync();
        const string Design = "/newsroom/settings/design";
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", Design, language: "fr");
        var zip = new FilePayload
        {
            Name = "harbour.zip",
            MimeType = "application/zip",
            Buffer = TestTheme.Zip("{% if %}"),
        };

        await tab.Page.Locator("[name=zip]").SetInputFilesAsync(zip);
        await tab.Page.Locator("button[name=upload]").ClickAndWaitAsync();

        await Expect(tab.Page.Locator("#problem")).ToContainTextAsync("Un de ses modèles contient une erreur");
        await Expect(tab.Page.Locator("#problem")).ToContainTextAsync("footer.liquid");
    }

    [Fact]
    public async Task An_administrator_previews_and_publishes_a_theme_and_a_font()
    {
        await using var browser = new BrowserFixture { Site = new() };
        await browser.InitializeAsync();
        var site = browser.Site;
        await new TestStory(site).PostAsync();
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom/settings/design");
        var page = tab.Page;
        var preview = page.FrameLocator("#preview-stage iframe:first-child");
        await page.GetByRole(AriaRole.Radio, new() { Name = "Journal" }).CheckAsync();
        await Expect(preview.Locator(".title")).ToHaveCSSAsync("text-align", "center");
        await PressAsync("Save and publish");

        await page.Locator("[name=css]").FillAsync("h1 { font-family: monospace }");
        await ChooseAsync("Choose a zip file", "harbour.zip", TestTheme.Zip("{{ theme.settings.motto }}"));
        await PressAsync("Upload and preview");
        await page.GetByLabel("Motto").FillAsync("Fair winds");
        await Expect(preview.GetByText("Fair winds")).ToHaveCSSAsync("border-top-color", "rgb(18, 52, 86)");
        Assert.DoesNotContain("Fair winds", await site.GetTextAsync("/"));
        await page.GetByText("Uploaded versions").ClickAsync();
        await CheckAsync("settings-design");
        await PressAsync("Save and publish");

        await page.GotoAsync("/newsroom/settings/fonts");
        var font = Directory.EnumerateFiles("/usr/share/fonts", "DejaVuSans*.ttf", SearchOption.AllDirectories).Min()!;
        await ChooseAsync("Choose font files", "Harbour-Bold.ttf", await File.ReadAllBytesAsync(font));
        await PressAsync("Add for headings");
        await Expect(preview.Locator("h3")).ToHaveCSSAsync("font-family", new Regex("^site-font"));
        await CheckAsync("settings-fonts");
        await PressAsync("Save and publish");
        await site.ExpectTextAsync("/", "site-font");
        await page.GotoAsync("/");
        await Expect(page.GetByText("Fair winds")).ToBeVisibleAsync();
        Assert.Equal(
            "loaded",
            await page.EvaluateAsync<string>("async () => [...await document.fonts.ready][0].status")
        );

        await page.GotoAsync("/topics");
        await Expect(page.Locator("h1")).ToHaveCSSAsync("font-family", "monospace");

        var file = (await ApiCall.SendAsync(site, "GET /api/site/settings"))["settings.fonts.0.file"];
        var forAllText = new { fonts = new[] { new { file } }, editions = new[] { new { language = "fa" } } };
        await ApiCall.SendAsync(site, "PATCH /api/site/settings", forAllText);
        await site.ExpectTextAsync("/fa", "site-font");
        await page.GotoAsync("/fa");
        await Expect(page.Locator("body")).ToHaveCSSAsync("font-family", new Regex("^site-font-1, Vazirmatn"));

        Task PressAsync(string name) => page.GetByRole(AriaRole.Button, new() { Name = name }).ClickAndWaitAsync();

        Task ChooseAsync(string label, string name, byte[] content) =>
            page.GetByLabel(label)
                .SetInputFilesAsync(
                    new FilePayload
                    {
                        Name = name,
                        MimeType = "application/octet-stream",
                        Buffer = content,
                    }
                );

        async Task CheckAsync(string name)
        {
            foreach (var width in new[] { 390, 1280 })
            {
                await page.SetViewportSizeAsync(width, 900);
                await tab.CheckAsync(name);
            }
        }
    }
}
