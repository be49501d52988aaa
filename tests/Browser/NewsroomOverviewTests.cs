using System.Net.Http.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>An administrator looks at the overview, and goes through the operators' pages in Settings.</summary>
public sealed class NewsroomOverviewTests
{
    [Fact]
    public async Task The_charts_have_tables_and_the_sidebar_fits_a_laptop()
    {
        await using var browser = new BrowserFixture
        {
            Site = new() { Settings = { ["Gateway__ReadCountInterval"] = "00:00:01" } },
        };
        await browser.InitializeAsync();
        var story = new TestStory(browser.Site);
        await story.PostAsync(new { headline = "Ferry runs again" });
        var path = await browser.Site.WaitForPathAsync(story.Id);
        // A click within the site is a read, and no visit.
        (await browser.Site.VisitAsync(path, browser.Site.Address.ToString())).Dispose();
        // The second request for a page is answered by the fast path.
        foreach (var url in (string[])["/", "/", "/?utm_source=letter&utm_campaign=may"])
            (await browser.Site.VisitAsync(url, url == "/" ? "https://www.search.example/?q=ferry" : null)).Dispose();
        await browser.Site.ExpectAsync("the visits", async () =>
            (int)(await browser.Site.Operator.GetFromJsonAsync<JsonNode>("/api/reads"))!["visits"]!["total"]! == 3
        );
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom/overview");
        var page = tab.Page;

        await OpenAsync("7 days");
        await Expect(page.Locator(".chart rect")).ToBeVisibleAsync();
        await Expect(page.Locator("#reads"))
            .ToContainTextAsync(
                new Regex(@"search\.example\s*2\s*Direct, apps and mail\s*1.*letter / may\s*1", RegexOptions.Singleline)
            );
        await page.GetByText("Show as a table").ClickAndWaitAsync();
        await Expect(page.Locator("details td")).ToHaveTextAsync(["1", "0", "0", "0", "0", "0", "0"]);
        await tab.CheckAsync("overview");
        await page.SetViewportSizeAsync(390, 844);
        await tab.CheckAsync("overview");
        await Expect(page.Locator("#recent dd")).ToHaveTextAsync(["1", "1"]);
        await Expect(page.Locator("[data-key=lastHour]"))
            .ToContainTextAsync(new Regex(@"Ferry runs again\s*1.*search\.example\s*2", RegexOptions.Singleline));
        await OpenAsync("Ferry runs again");
        await Expect(page.Locator("#reads dd")).ToHaveTextAsync(["1", "1", "0"]);

        await page.GotoAsync("/newsroom/overview");
        (await browser.Site.VisitAsync(path)).Dispose();
        await Expect(page.Locator("#recent dd")).ToHaveTextAsync(["2", "2"]);

        await page.SetViewportSizeAsync(1366, 660);
        foreach (var name in (string[])["Sources", "API keys", "Webhooks", "Mirrors", "Backups"])
        {
            await OpenAsync("Settings");
            await OpenAsync(name);
            await Expect(page.Locator("#menu [aria-current]")).ToHaveTextAsync(name);
            Assert.Equal(660, await page.Locator(".sidebar").EvaluateAsync<int>("sidebar => sidebar.scrollHeight"));
            await tab.CheckAsync(name.Replace(' ', '-'));
        }
        var download = await page.RunAndWaitForDownloadAsync(() =>
            page.GetByRole(AriaRole.Button, new() { Name = "Download a backup" }).ClickAndWaitAsync()
        );
        Assert.Null(await download.FailureAsync());
        Assert.EndsWith(".tar", download.SuggestedFilename);

        Task OpenAsync(string link) =>
            page.GetByRole(AriaRole.Link, new() { Name = link, Exact = true }).First.ClickAndWaitAsync();
    }
}
