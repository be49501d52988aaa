using System.Text.Json.Nodes;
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
        var translation = new TestStory(site);
        await translation.PostAsync(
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
        await Expect(page.GetByText("no copy of this picture")).ToBeHiddenAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Update" }).ClickAndWaitAsync();
        await CheckAsync("empty-lead-checklist", "The teaser has no lead picture");
        await page.ReloadAsync();
        var chooser = await page.RunAndWaitForFileChooserAsync(() => PressAsync("Add a lead picture"));
        await chooser.SetFilesAsync(TextEditorPage.GetPicturePath("tides.webp"));
        await page.Locator(".text-alt input:focus").FillAsync("A tide gauge");
        await UpdateAsync();
        var updated = await story.ReadAsync();
        Assert.Equal("A tide gauge", updated["article.pictures.0.alt"]);
        Assert.Equal(picture.Id, updated["article.pictures.1.mediaId"]);
        var original = new { id = story.Id, version = JsonNode.Parse(updated["version"]!) };
        var followed = await translation.SendAsync("PATCH", new { translationOf = original });
        Assert.True(followed.Status == 200, followed.Text);

        await page.GotoAsync("/newsroom?view=outdated");
        await CheckAsync("free-translation", "Free, original restricted");
        var translated = await story.SendAsync("POST /api/drafts", new { articleId = translation.Id });
        await page.GotoAsync("/newsroom/drafts/" + translated["id"]);
        await PressAsync("Show the original");
        await CheckAsync("keep-free", "Keep it free");
        await PressAsync("Keep it free");
        await Expect(page.GetByText("Keep it free")).ToBeHiddenAsync();
        await UpdateAsync();
        Assert.DoesNotContain(translation.Id, (await story.SendAsync("GET /api/articles?has=originalChange")).Text);

        await page.GotoAsync("/newsroom/sponsors");
        await CheckAsync("unknown-section", "nwes");
        await page.GotoAsync("/newsroom/imports");
        await page.GetByLabel("Readers of paid").SelectOptionAsync(MemberSite.Tier);
        await CheckAsync("import-tier", "Readers of paid");

        Task PressAsync(string name) => page.GetByRole(AriaRole.Button, new() { Name = name }).ClickAndWaitAsync();

        async Task UpdateAsync()
        {
            await PressAsync("Update");
            await PressAsync("Publish changes");
            await Expect(page.Locator(".receipts .done")).ToHaveCountAsync(3);
        }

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
