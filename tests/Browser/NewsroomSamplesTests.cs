using System.Net;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Samples;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>The button that removes the samples.</summary>
public sealed class NewsroomSamplesTests
{
    [Fact]
    public async Task An_administrator_sees_what_goes_and_what_stays_and_removes_the_samples()
    {
        await using var browser = new BrowserFixture { Site = new() { HasSamples = true } };
        await browser.InitializeAsync();
        var site = browser.Site;
        var samples = await site.WaitForSamplesAsync();
        await site.SendAsync(
            HttpMethod.Patch,
            $"/api/articles/{samples.Find("choir")["id"]}",
            new { headline = "Our <b>choir" }
        );
        await File.AppendAllTextAsync(Path.Combine(site.Data, "pages/about.md"), "Ours.");
        var publication = Path.Combine(site.Data, "publication.json");
        var settings = JsonNode.Parse(await File.ReadAllTextAsync(publication))!;
        settings["name"] = "Harbour Daily";
        await File.WriteAllTextAsync(publication, settings.ToJsonString());

        using var editor = await NewsroomClient.CreateAsync(site);
        Assert.DoesNotContain("/setup/samples", await editor.GetPageAsync("/newsroom"));
        Assert.Equal(HttpStatusCode.Forbidden, (await editor.PostFormAsync("/newsroom/setup/samples")).StatusCode);

        await using (var phone = await NewsroomPage.OpenAsync(browser, "administrator", width: 390, language: "fa"))
        {
            await phone.CheckAsync("samples-desk");
            await phone.Page.GetByText("حذف نمونه‌ها…").ClickAndWaitAsync();
            await Expect(phone.Page.Locator("h1")).ToHaveTextAsync("حذف نمونه‌ها");
            await phone.CheckAsync("samples");
        }

        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom/setup");
        var page = tab.Page;
        await page.GetByText("Remove the samples").ClickAndWaitAsync();
        await Expect(page.Locator("main")).ToContainTextAsync($"Sample articles: {samples.Count - 1}.");
        await Expect(page.Locator("main li")).ToHaveTextAsync("Our <b>choir");
        await tab.CheckAsync("samples");
        await page.GetByLabel("Remove these too").CheckAsync();
        await page.GetByText("Remove samples permanently").ClickAndWaitAsync();
        // A busy machine needs more than one request.
        for (var attempt = 0; attempt < 5 && await page.GetByText("Continue the removal").IsVisibleAsync(); attempt++)
            await page.GetByText("Continue the removal").ClickAndWaitAsync();

        await Expect(page.GetByText("The samples were removed.")).ToBeVisibleAsync();
        await Expect(page.GetByText("Restart Broadsheet. Until then")).ToHaveCountAsync(0);
        await Expect(page.GetByText("still have the sample’s values")).ToContainTextAsync("editions");
        await Expect(page.GetByText("Remove samples…")).ToHaveCountAsync(0);
        await tab.CheckAsync("samples-removed");
        Assert.Empty((await site.SendAsync(HttpMethod.Get, "/api/articles"))["articles"]!.AsArray());
        Assert.Equal(["about.md"], Directory.GetFiles(Path.Combine(site.Data, "pages")).Select(Path.GetFileName));
        Assert.Contains("Removed the samples", await tab.Person.GetPageAsync("/newsroom/audit"));
        Assert.DoesNotContain("/setup/samples", await tab.Person.GetPageAsync("/newsroom"));
    }
}
