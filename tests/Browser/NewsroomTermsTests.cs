using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Samples;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>The pages of sections, topics and authors, on the sample publication.</summary>
public sealed class NewsroomTermsTests
{
    [Fact]
    public async Task An_editor_arranges_the_navigation_merges_a_topic_and_presents_a_guest()
    {
        await using var browser = new BrowserFixture { Site = new() { HasSamples = true } };
        await browser.InitializeAsync();
        var site = browser.Site;
        await site.WaitForSamplesAsync();
        var story = new TestStory(site);
        await story.PostAsync(
            new
            {
                section = "Wire <b>stories",
                topics = (string[])["Otter", "Otters"],
                bylines = (string[])["Guest Writer"],
            }
        );
        await site.WaitForPathAsync(story.Id);
        var configured = await ReadNavigationAsync(site);
        Assert.DoesNotContain("/wire-b-stories", configured);
        Assert.All(configured, path => Assert.DoesNotContain('%', path));

        await using var tab = await NewsroomPage.OpenAsync(browser, path: "/newsroom/sections", width: 1360);
        var page = tab.Page;
        await tab.CheckAsync("sections");
        await page.GetByLabel("Add to navigation: Wire <b>stories").ClickAndWaitAsync();
        // The focus stays on the row's button, so each press moves it on.
        for (var press = 0; press < 2; press++)
        {
            await Expect(page.GetByLabel("Move up: Wire <b>stories")).ToBeFocusedAsync();
            var outcome = await page.Locator("#outcome").InnerTextAsync();
            await page.Keyboard.PressAsync("Enter");
            await Expect(page.Locator("#outcome")).Not.ToHaveTextAsync(outcome);
        }
        await page.GetByLabel("Hide: News", new() { Exact = true }).ClickAndWaitAsync();
        await WaitForNavigationAsync(site, [.. configured[1..^2], "/wire-b-stories", .. configured[^2..]]);

        await page.GetByLabel("Name", new() { Exact = true }).FillAsync("Tides");
        await page.GetByLabel("Parent section").SelectOptionAsync("wire-b-stories");
        await page.GetByText("Create", new() { Exact = true }).ClickAndWaitAsync();
        await Expect(page.GetByLabel("Name", new() { Exact = true })).ToBeFocusedAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Tides" }).First.ClickAndWaitAsync();
        await Expect(page.Locator("h1")).ToHaveTextAsync("Wire <b>stories / Tides");
        await page.GotoAsync("/newsroom/sections/wire-b-stories");
        await page.GetByLabel("Name", new() { Exact = true }).FillAsync("Coast");
        await page.GetByLabel("Description").FillAsync("From the shore.");
        await page.GetByLabel("Use its own colour").CheckAsync();
        await page.GetByLabel("Colour", new() { Exact = true }).FillAsync("#123456");
        await page.GetByText("Save", new() { Exact = true }).ClickAndWaitAsync();
        await Expect(page.Locator("#outcome")).ToContainTextAsync("Renamed");
        await tab.CheckAsync("section");
        await WaitForNavigationAsync(site, [.. configured[1..^2], "/coast", .. configured[^2..]]);
        Assert.Matches("(?s)#123456.*From the shore", await site.GetTextAsync("/coast"));
        var draft = await tab.Person.SubmitAsync("/newsroom/drafts");
        Assert.Contains("value=\"Coast / Tides\"", await tab.Person.GetPageAsync(draft));

        await page.GotoAsync("/newsroom/topics");
        await page.GetByLabel("Find a topic").FillAsync("otter");
        await page.Keyboard.PressAsync("Enter");
        await page.GetByLabel("Feature: Otters").ClickAndWaitAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Otter", Exact = true }).ClickAndWaitAsync();
        await page.GetByLabel("Merge into").FillAsync("Otters");
        await page.GetByLabel("I know that").CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Merge" }).ClickAndWaitAsync();
        await Expect(page.Locator("#outcome")).ToContainTextAsync("Merged into “Otters”");
        await page.GotoAsync("/newsroom/topics");
        await tab.CheckAsync("topics");
        Assert.Equal(
            "otters",
            Regex.Match(await site.GetTextAsync("/topics"), "href=\"/topics/([^\"]+)").Groups[1].Value
        );

        await page.GotoAsync("/newsroom/authors/guest-writer");
        await page.Locator("[type=file]")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "me.png",
                    MimeType = "image/png",
                    Buffer = await page.ScreenshotAsync(),
                }
            );
        await page.GetByText("Upload photo").ClickAndWaitAsync();
        await Expect(page.Locator("img.people-avatar")).ToHaveJSPropertyAsync("naturalWidth", 144);
        await tab.CheckAsync("author");
        await story.WaitForPageAsync("/assets/author-guest-writer.");
        var photo = Regex.Match((await site.GetArticlePageAsync(story.Id))!, "/assets/author-guest-writer[^\"]+").Value;
        Assert.Equal("image/webp", (await site.Reader.GetAsync(photo)).Content.Headers.ContentType?.MediaType);

        await using var phone = await NewsroomPage.OpenAsync(
            browser,
            path: "/newsroom/authors",
            width: 390,
            language: "fa"
        );
        await phone.CheckAsync("authors");
        await phone.Page.GotoAsync("/newsroom/sections");
        await phone.CheckAsync("sections");
        await phone.Page.GotoAsync("/newsroom/sections/coast");
        await phone.CheckAsync("section");

        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        Assert.Equal(HttpStatusCode.Forbidden, (await writer.Http.GetAsync("/newsroom/sections")).StatusCode);
        using var administrator = await NewsroomClient.CreateAsync(site, "administrator");
        Assert.Contains(
            "Merged a section, topic or author</",
            await administrator.GetPageAsync("/newsroom/audit?action=term.merged")
        );
    }

    // The menu comes last, and has all sections of the bar before it.
    private static async Task<string[]> ReadNavigationAsync(TestSite site) =>
        [
            .. Regex
                .Matches(await site.GetTextAsync("/latest"), "<li class=\"(?:hue|own)-[0-9]+\"><a href=\"([^\"]+)")
                .Select(match => match.Groups[1].Value)
                .Reverse()
                .Distinct()
                .Reverse(),
        ];

    private static Task WaitForNavigationAsync(TestSite site, string[] paths) =>
        site.ExpectAsync(string.Join(' ', paths), async () => (await ReadNavigationAsync(site)).SequenceEqual(paths));
}
