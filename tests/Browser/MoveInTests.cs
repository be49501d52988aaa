using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>A paper moves in, with nothing but a browser.</summary>
public sealed class MoveInTests
{
    private const string Closed = "Words for members alone";

    private readonly TestExport export = new("http://127.0.0.1:1");
    private IPage page = null!;

    [Fact]
    public async Task An_empty_site_gets_an_archive_a_brand_a_curated_front_and_a_podcast()
    {
        await using var browser = new BrowserFixture { Site = new() };
        await browser.InitializeAsync();
        var site = browser.Site;
        using var link = await site.Operator.PostAsync("/api/people/first-link", null);
        var url = (string)(await link.Content.ReadFromJsonAsync<JsonNode>())!["url"]!;
        await using var tab = await NewsroomPage.OpenAsync(browser, new NewsroomClient(site.Address), url);
        page = tab.Page;
        await page.Locator("[name=name]").FillAsync("Mara Velde");
        await page.Locator("[name=email]").FillAsync("mara@example.org");
        await page.Locator("[name=password]").FillAsync(NewsroomClient.Password);
        await page.Locator("form .primary").ClickAndWaitAsync();

        await ImportAsync();
        await tab.CheckAsync("move-in-imported");
        await BrandAsync();
        await CurateAsync();
        await tab.CheckAsync("move-in-front");
        await PublishEpisodeAsync(tab);

        foreach (var width in new[] { 1280, 390 })
        {
            await using var reader = await NewsroomPage.OpenAsync(
                browser,
                new NewsroomClient(site.Address),
                "/",
                width
            );
            await Expect(reader.Page.Locator(".masthead .name")).ToHaveTextAsync("The Lowmere Bell");
            await Expect(reader.Page.Locator("main .lead h3").First).ToHaveTextAsync("Our first regatta");
            await reader.CheckAsync("move-in-home");
            await reader.Page.GotoAsync(export.GetPermalink(1));
            await Expect(reader.Page.Locator("main h1")).ToContainTextAsync("Race 1");
            await reader.CheckAsync("move-in-article");
        }
        Assert.Contains("/audio.mp3\" length=\"8150\"", await site.GetTextAsync("/podcast.xml"));
        Assert.DoesNotContain(Closed, await site.GetTextAsync("/feed.xml"));
        Assert.Null(await site.FollowAsync(export.GetPermalink(20)));
        using var closed = await site.Reader.GetAsync(export.GetPermalink(20).TrimEnd('/'));
        Assert.Equal(HttpStatusCode.NotFound, closed.StatusCode);
    }

    private async Task ImportAsync()
    {
        var file = export.WordPress([
            .. Enumerable.Range(1, 8).Select(id => export.Post(id, $"Race {id}", time: new DateTime(2012, 5, id))),
            export.Post(20, "Accounts", $"<p>{Closed}</p>", status: "private"),
        ]);
        await FollowAsync("/newsroom/imports");
        await page.GetByLabel("Export file")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "bell.xml",
                    MimeType = "text/xml",
                    Buffer = Encoding.UTF8.GetBytes(file),
                }
            );
        await page.GetByLabel("No, or the file is not from WordPress").CheckAsync();
        await page.GetByText("Upload and check").ClickAndWaitAsync();
        await FindButton("Start the import").ClickAndWaitAsync();
        await Expect(page.GetByText("The import is complete.")).ToBeVisibleAsync();
    }

    private async Task BrandAsync()
    {
        await FollowAsync("/newsroom/settings");
        await page.GetByLabel("Name", new() { Exact = true }).FillAsync("The Lowmere Bell");
        await page.GetByLabel("Light design", new() { Exact = true }).FillAsync("#1d5a8c");
        await page.GetByText("Save and publish").ClickAndWaitAsync();
        await Expect(page.GetByText("The settings were saved.")).ToBeVisibleAsync();
    }

    private async Task CurateAsync()
    {
        await FollowAsync("/newsroom/fronts");
        await page.GetByRole(AriaRole.Link, new() { Name = "Home page" }).ClickAndWaitAsync();
        await PressAsync($"Add “Race 1 {export.Run}”", "is now in place 1");
        await page.Locator(".fronts-row.slot.is-placed").First.HoverAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Edit the slot of “Race 1" }).ClickAndWaitAsync();
        await page.GetByLabel("Headline on this front").FillAsync("Our first regatta");
        await PressAsync("Save to the draft", "The slot is saved");
        await PressAsync("Launch now", "The front is launched");
    }

    private async Task PublishEpisodeAsync(NewsroomPage tab)
    {
        await FollowAsync("/newsroom/media");
        await page.RunAndWaitForResponseAsync(
            () =>
                page.Locator("main [type=file]")
                    .SetInputFilesAsync(Path.Combine(TestEnvironment.Root, "tests/EndToEnd/Recordings/constant.mp3")),
            response => response.Url.Contains("/newsroom/recordings") && response.Ok
        );
        await page.GetByRole(AriaRole.Button, new() { Name = "New article" }).First.ClickAndWaitAsync();
        await page.Locator(".text-page").PressSequentiallyAsync("Sounds of the regatta");
        await page.Locator("#toggle-panel").ClickAndWaitAsync();
        await page.GetByText("Add audio").ClickAndWaitAsync();
        await page.Locator(".library-picker [data-item]").ClickAndWaitAsync();
        await Expect(page.Locator(".text-recording audio")).ToBeVisibleAsync();
        await tab.CheckAsync("move-in-audio");
        await FindButton("Publish").ClickAndWaitAsync();
        await FindButton("Publish now").ClickAndWaitAsync();
        await Poll.UntilAsync("the episode", async () =>
            (await tab.Person.GetPageAsync("/podcast.xml")).Contains("<enclosure")
        );
    }

    // By the sidebar, or by the index of Settings.
    private async Task FollowAsync(string path)
    {
        await page.Locator(".sidebar a[href='/newsroom']").First.ClickAndWaitAsync();
        if (await page.Locator($".sidebar a[href='{path}']").CountAsync() == 0)
            await page.Locator("a[href='/newsroom/settings/all']").ClickAndWaitAsync();
        await page.Locator($"a[href='{path}']").Last.ClickAndWaitAsync();
    }

    private ILocator FindButton(string name) => page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    private async Task PressAsync(string button, string announcement)
    {
        await FindButton(button).ClickAndWaitAsync();
        await Expect(page.Locator("#front-status")).ToContainTextAsync(announcement);
    }
}
