using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>People see why something is held, and decide on it.</summary>
public sealed class HeldItemTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private readonly string section = "s" + Guid.NewGuid().ToString("N")[..8];
    private readonly TestStory story = new(browser.Site);

    [Fact]
    public async Task A_notice_without_a_zone_follows_its_item_into_the_editor_and_our_reading_is_filled_in()
    {
        const string Notice = "EMBARGOED until 10:30, 17 May 2071";
        await SendAsync(new { body_html = $"<p>{Notice}</p>{story.Body}", service = Service });
        await using var tab = await OpenInboxAsync();
        var page = tab.Page;
        await Expect(page.Locator("#item")).ToContainTextAsync("This may mean 17 May 2071");
        await CheckAsync(tab, "inbox-reading");

        await page.Locator("[data-action=edit][aria-disabled=false]").ClickAsync();
        await page.WaitUntilLoadedAsync("/newsroom/drafts/[^/]*$");
        await Expect(page.Locator("#hold")).ToContainTextAsync(Notice);
        await CheckAsync(tab, "editor-hold");
        await page.Locator("#open-publish").ClickAsync();
        var time = page.Locator("#publish [name=time]");
        await Expect(time).ToHaveValueAsync(new System.Text.RegularExpressions.Regex("^2071-05-17T"));
        var reading = DateTimeOffset.Parse(await time.InputValueAsync() + "Z");
        await CheckAsync(tab, "publish-hold");

        await page.Locator("#publish .primary").ClickAsync();
        Assert.Equal("review", (await story.SendAsync("GET"))["state"]);
        await page.GetByLabel("I have read this").CheckAsync();
        foreach (var box in await page.Locator("[name=createsSection]").AllAsync())
            await box.CheckAsync();
        await page.Locator("#publish .primary").ClickAsync();

        await browser.Site.ExpectAsync("the release", async () =>
            (await story.SendAsync("GET"))["state"] == "embargoed"
        );
        Assert.Equal(reading, DateTimeOffset.Parse((await story.ReadAsync())["article.embargo"]!));
    }

    [Fact]
    public async Task The_inbox_offers_to_release_a_story_whose_source_has_dropped_its_embargo()
    {
        await SendAsync(new { embargoed = "2071-05-17T10:30:00Z", service = Service });
        await SendAsync(new { headline = "Corrected", service = Service });
        await using var tab = await OpenInboxAsync();
        await Expect(tab.Page.Locator("#item")).ToContainTextAsync("stays under embargo until 17 May 2071");
        await CheckAsync(tab, "inbox-dropped");

        await tab.Page.Locator("[data-action=publish][aria-disabled=false]").ClickAsync();

        await Expect(tab.Page.Locator("#status")).ToContainTextAsync("“Corrected” is published and visible.");
    }

    [Fact]
    public async Task A_photo_s_instructions_must_be_confirmed_until_readers_have_the_photo()
    {
        await using var draft = await OpenDraft.CreateAsync(browser, "<p>Text</p>");
        var photo = MediaPageTests.CreatePhoto("Not before the verdict", 680);
        using var uploaded = await browser.Site.Operator.PostAsync("/api/media", new ByteArrayContent(photo.Buffer));
        var id = new TestStory.Reply(0, await uploaded.Content.ReadAsStringAsync(), "")["id"];
        var pictures = new[] { new { mediaId = id, alt = "A court" } };
        var path = $"/api/drafts/{draft.Id}";
        await story.SendAsync(
            $"PUT {path}/article",
            new
            {
                headline = "Verdict",
                body = "<p>Text</p>",
                pictures,
            }
        );
        await draft.Page.ReloadAsync();
        await draft.Page.WaitUntilLoadedAsync("/newsroom/drafts/[^/]*$");

        Assert.Equal(409, (await story.SendAsync($"POST {path}/publish", new { })).Status);
        await draft.Page.Locator("#open-publish").ClickAsync();
        await Expect(draft.Page.Locator("#publish .notice.warn").First).ToContainTextAsync("Not before the verdict");
        await draft.Page.GetByLabel("I have read this").CheckAsync();
        foreach (var box in await draft.Page.Locator("[name=createsSection]").AllAsync())
            await box.CheckAsync();
        await draft.Page.Locator("#publish .primary").ClickAsync();
        await browser.Site.ExpectAsync("the article", async () =>
            (await story.SendAsync("GET " + path))["state"] == "Published"
        );

        await story.SendAsync(
            $"PUT {path}/article",
            new
            {
                headline = "Verdict is in",
                body = "<p>Text</p>",
                pictures,
            }
        );
        Assert.Equal(200, (await story.SendAsync($"POST {path}/publish", new { })).Status);
    }

    [Fact]
    public async Task The_inbox_shows_the_instructions_of_a_linked_photo_before_it_publishes_the_item()
    {
        var photo = MediaPageTests.CreatePhoto("Not before the verdict", 690).Buffer;
        await using var server = await LocalWebServer.StartAsync(context =>
            context.Response.Body.WriteAsync(photo).AsTask()
        );
        var body = $"{story.Body}<img src='http://127.0.0.1:{server.Port}/court.jpg' alt='A court'>";
        await SendAsync(
            new
            {
                body_html = body,
                ednote = "Under embargo",
                service = Service,
            }
        );
        await using var tab = await OpenInboxAsync();
        var publish = tab.Page.Locator("[data-action=publish][aria-disabled=false]");

        await publish.ClickAsync();

        await Expect(tab.Page.Locator("#item")).ToContainTextAsync("Not before the verdict");
        await CheckAsync(tab, "inbox-photo");
        Assert.Equal("review", (await story.SendAsync("GET"))["state"]);
        await publish.ClickAsync();
        await story.WaitForPageAsync("alt=\"A court\"");
    }

    [Fact]
    public async Task The_overview_leads_to_one_form_that_releases_the_items_of_sources_without_a_policy()
    {
        await using var server = await LocalWebServer.StartAsync(context =>
            context.Response.WriteAsync(
                $"<rss><channel><title>Quay</title><item><title>{story.Marker}</title>"
                    + "<description>Text</description></item></channel></rss>"
            )
        );
        var address = $"http://127.0.0.1:{server.Port}/feed";
        var source = await story.SendAsync("POST /api/sources", new { name = "Quay Post", address });
        await browser.Site.SettleAsync();
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom/overview");
        var page = tab.Page;
        await Expect(page.GetByText("until you say what they are: Quay Post")).ToBeVisibleAsync();
        await page.GotoAsync("/newsroom/sources/" + source["id"]);
        await CheckAsync(tab, "source-undecided");
        await page.GotoAsync("/newsroom/sources");
        await CheckAsync(tab, "sources-undecided");

        var form = page.Locator("form[action$='sources/policy']");
        await form.GetByLabel("Quay Post").CheckAsync();
        await form.GetByLabel("A feed of items that are already public").CheckAsync();
        await form.GetByRole(AriaRole.Button).ClickAndWaitAsync();

        await Expect(page.GetByText("Items released: 1.")).ToBeVisibleAsync();
        await Expect(form).ToHaveCountAsync(0);
        await browser.Site.SettleAsync();
        Assert.Contains(story.Marker, await browser.Site.GetTextAsync("/"));
        await story.SendAsync("DELETE /api/sources/" + source["id"]);
    }

    private object[] Service => [new { name = section }];

    private async Task SendAsync(object fields)
    {
        Assert.Equal(202, (await story.SendWireAsync(fields)).Status);
        await browser.Site.SettleAsync();
    }

    private async Task<NewsroomPage> OpenInboxAsync() =>
        await NewsroomPage.OpenAsync(
            browser,
            await NewsroomClient.CreateAsync(browser.Site, sections: section),
            "/newsroom/inbox"
        );

    private static async Task CheckAsync(NewsroomPage tab, string name)
    {
        await tab.CheckAsync(name);
        await tab.Page.SetViewportSizeAsync(390, 800);
        await tab.CheckAsync(name);
        await tab.Page.SetViewportSizeAsync(1280, 800);
    }
}
