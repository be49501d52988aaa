using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

public sealed class RestrictionNoticeTests
{
    [Fact]
    public async Task The_newsroom_shows_an_empty_lead_and_its_notices_on_wide_and_narrow_screens()
    {
        var site = new MemberSite();
        await using var browser = new BrowserFixture { Site = site };
        await browser.InitializeAsync();
        await MemberSite.AddOffersAsync(site);
        var picture = await TestPicture.UploadAsync(site);
        await picture.SendAsync("PATCH", new { rights = "No use in Norway" });
        var story = picture.Story;
        await story.PostAsync(
            new
            {
                headline = "Ferry",
                body = "<p>It is back.</p>",
                restrictedTo = "paid",
                pictures = new object[] { new(), new { mediaId = picture.Id } },
            }
        );
        await new TestStory(site).PostAsync(
            new
            {
                headline = "Fähre",
                restrictedTo = Array.Empty<string>(),
                translationOf = new { id = story.Id, version = 1 },
            }
        );
        await story.SendAsync(
            "POST /api/site/sponsors",
            """{"name":"Bakery","url":"https://bakery.invalid","slots":["Front"],"sections":["nwes"]}"""
        );
        var id = (await story.SendAsync("POST /api/drafts", new { articleId = story.Id }))["id"]!;
        await using var draft = await OpenDraft.OpenAsync(
            browser,
            await NewsroomClient.CreateAsync(site, "administrator"),
            id
        );
        var page = draft.Page;

        await draft.TypeAsync(" Today.");
        await CheckAsync("empty-lead", "Today.");
        await page.GetByRole(AriaRole.Button, new() { Name = "Update" }).ClickAndWaitAsync();
        await CheckAsync("empty-lead-checklist", "The teaser has no lead picture");
        await page.GotoAsync("/newsroom?view=outdated");
        await CheckAsync("free-translation", "Free, original restricted");
        await page.GotoAsync("/newsroom/sponsors");
        await CheckAsync("unknown-section", "nwes");
        await page.GotoAsync("/newsroom/imports");
        await page.GetByLabel("Readers of paid").SelectOptionAsync(MemberSite.Tier);
        await CheckAsync("import-tier", "Readers of paid");

        async Task CheckAsync(string name, string words)
        {
            await Expect(page.GetByText(words)).ToBeVisibleAsync();
            foreach (var width in new[] { 390, 1280 })
            {
                await page.SetViewportSizeAsync(width, 800);
                await draft.Tab.CheckAsync(name);
            }
        }
    }
}
