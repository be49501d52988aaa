using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

public sealed class CorrectionJourneyTests
{
    [Fact]
    public async Task An_editor_corrects_a_front_s_headline_in_the_dialog_and_then_retracts_the_story()
    {
        var site = new OneProcessSite();
        await using var browser = new BrowserFixture { Site = site };
        await browser.InitializeAsync();
        var front = new TestFront(site, "home");
        var id = (await front.PublishAsync(3))[0];
        await front.LaunchAsync(new { articleId = id, headline = "It is Harker" });
        await site.SettleAsync();
        await using var tab = await NewsroomPage.OpenAsync(browser, "editor", "/newsroom");
        var page = tab.Page;
        var draft = await tab.Person.PostJsonAsync("/newsroom/api/drafts", new { articleId = id });
        draft["article"]!["headline"] = "Quist wins";
        await tab.Person.SendJsonAsync(HttpMethod.Put, $"/newsroom/api/drafts/{draft["id"]}/article", draft["article"]);

        await page.GotoAsync($"/newsroom/drafts/{draft["id"]}");
        await page.Locator("#open-publish").ClickAsync();
        await page.GetByLabel("New headline on").FillAsync("It is Quist");
        await CheckAsync("publish-front");
        await page.Locator("#publish [name=when][value=later]").CheckAsync();
        await Assertions.Expect(page.GetByLabel("New headline on")).ToBeHiddenAsync();
        await page.Locator("#publish [name=when][value=now]").CheckAsync();
        await page.Locator("#publish .primary").ClickAsync();
        await Poll.UntilAsync("the front's headline", async () => (await front.GetPageAsync()).Contains("It is Quist"));

        var note = new { kind = "Retraction", text = "The count was not finished. We withdraw this report." };
        await ApiCall.SendAsync(site, $"POST /api/articles/{id}/notes", note);
        await site.SettleAsync();
        await page.GotoAsync("/newsroom/fronts/home");
        await Assertions.Expect(page.GetByText("Not shown since the article changed")).ToBeVisibleAsync();
        await CheckAsync("front-outdated");
        var confirm = page.GetByRole(AriaRole.Button, new() { Name = "Confirm headline" });
        await Assertions.Expect(confirm).ToHaveAccessibleDescriptionAsync(new Regex("It is Quist"));
        await confirm.ClickAsync();
        await Assertions.Expect(page.GetByText("Not shown since the article changed")).ToBeHiddenAsync();
        // A lead picture gives a wide page another layout.
        var pictures = new[]
        {
            new { mediaId = await front.UploadAsync(SamplePictures.Jpeg(1_200, 800)), alt = "Hall" },
        };
        Assert.Equal(200, (await ApiCall.SendAsync(site, $"PATCH /api/articles/{id}", new { pictures })).Status);
        foreach (var theme in new[] { "broadsheet", "journal", "channel" })
        {
            await ApiCall.SendAsync(site, "PATCH /api/site/settings", new { theme });
            await site.SettleAsync();
            await page.GotoAsync("/articles/" + id);
            await Assertions.Expect(page.Locator(".retraction")).ToContainTextAsync(note.text);
            await CheckAsync("retracted-" + theme);
            var notice = await page.Locator(".retraction").BoundingBoxAsync();
            Assert.True(notice!.Y < (await page.Locator(".body > p").First.BoundingBoxAsync())!.Y, theme);
        }

        async Task CheckAsync(string name)
        {
            await page.SetViewportSizeAsync(390, 844);
            await page.AssertAppearanceAsync(name + "-phone");
            await page.SetViewportSizeAsync(1280, 900);
            await page.AssertAppearanceAsync(name);
        }
    }
}
