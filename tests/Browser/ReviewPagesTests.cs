using System.Globalization;
using System.Net;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>An operator reads the items of the review queue and decides on them.</summary>
public sealed class ReviewPagesTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string Note = "Hold until Friday";
    private IPage page = null!;

    [Fact]
    public async Task An_operator_can_release_schedule_and_reject_items()
    {
        var (released, scheduled, rejected) = (CreateStory(), CreateStory(), CreateStory());
        await released.SendWireAsync(new { headline = "Ferry runs again", ednote = Note });
        await scheduled.SendWireAsync(new { headline = "Market opens", ednote = Note });
        await rejected.SendWireAsync(new { headline = "Harbour closes", ednote = Note });
        await SignInAsync();
        Assert.Equal(
            ["Ferry runs again", "Market opens", "Harbour closes"],
            await page.Locator("main h2").AllInnerTextsAsync()
        );
        await CheckPageAsync("list");

        await OpenAsync("Ferry runs again");
        Assert.Contains(Note, await ReadAsync());
        Assert.Contains(released.Body[3..^4], await ReadAsync());
        await CheckPageAsync("item");
        await PressAsync("Release now");
        Assert.Contains("being published", await page.GetByRole(AriaRole.Status).InnerTextAsync());
        await released.WaitForPageAsync("Ferry runs again");

        await OpenAsync("Market opens");
        await page.GetByLabel("Or at a time").FillAsync("2020-01-01T09:00");
        await PressAsync("Schedule");
        Assert.Equal(
            "This time has passed. Choose a later one.",
            await page.GetByRole(AriaRole.Alert).InnerTextAsync()
        );
        var day = DateTime.UtcNow.AddDays(3).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        await page.GetByLabel("Or at a time").FillAsync(day + "T12:00");
        await PressAsync("Schedule");
        Assert.Contains("scheduled time", await page.GetByRole(AriaRole.Status).InnerTextAsync());
        var state = await scheduled.ReadAsync();
        Assert.Equal("embargoed", state["state"]);
        Assert.StartsWith(day, state["article.embargo"]);

        await OpenAsync("Harbour closes");
        await page.GetByLabel("Reason to reject it").FillAsync("Not our region");
        await PressAsync("Reject");
        Assert.Contains("Nothing waits for review", await ReadAsync());
        await OpenAsync("Rejected items");
        Assert.Contains("Not our region", await ReadAsync());
        await OpenAsync("Harbour closes");
        await CheckPageAsync("rejected");
        Assert.Equal("rejected", (await rejected.SendAsync("GET"))["state"]);
        Assert.Null(await browser.Site.GetArticlePageAsync(rejected.Id));
    }

    [Theory]
    [InlineData("Release now")]
    [InlineData("Reject")]
    public async Task A_decision_on_an_outdated_version_shows_the_new_one_instead(string button)
    {
        var story = CreateStory();
        await story.SendWireAsync(new { ednote = Note });
        await SignInAsync();
        await OpenAsync(story.Marker);
        await story.SendWireAsync(new { headline = "Second version", ednote = Note });
        await PressAsync(button);
        Assert.Contains("another version", await page.GetByRole(AriaRole.Alert).InnerTextAsync());
        Assert.Equal("Second version", await page.Locator("h1").InnerTextAsync());
        Assert.Equal("review", (await story.SendAsync("GET"))["state"]);
        await PressAsync("Release now");
        await story.WaitForPageAsync("Second version");
    }

    [Fact]
    public async Task Markup_in_a_headline_a_note_and_a_text_stays_text()
    {
        const string Markup = "<script>alert('Market')</script> & <b>more</b>";
        var story = CreateStory();
        var escaped = WebUtility.HtmlEncode(Markup);
        await story.SendWireAsync(
            new
            {
                headline = escaped,
                ednote = $"{Note} {escaped}",
                body_html = $"<p>{escaped}</p>",
            }
        );
        var sent = await story.SendAsync("GET");
        var (headline, note) = (sent["article.headline"]!, sent["review.editorNotes.0"]!);
        Assert.Contains("script", headline);
        Assert.Contains("script", note);
        await SignInAsync();
        Assert.Equal(0, await page.Locator("script, b").CountAsync());
        await OpenAsync(headline);
        Assert.Equal(headline, await page.Locator("h1").InnerTextAsync());
        Assert.Contains(note, await ReadAsync());
        Assert.Equal(Markup, await page.Locator(".panel").InnerTextAsync());
        Assert.Equal(0, await page.Locator("script, b").CountAsync());
        await PressAsync("Reject");
    }

    [Fact]
    public async Task A_suspected_kill_links_the_article_that_it_may_mean()
    {
        var (live, kill) = (CreateStory(), CreateStory());
        await live.SendWireAsync(new { headline = "Lighthouse keeper retires" });
        await live.WaitForPageAsync("Lighthouse keeper retires");
        await browser.Site.ExpectAsync("the story in search", async () =>
            (await live.ReadAsync())["indexed"] is not null
        );
        await kill.SendWireAsync(
            new { headline = "MANDATORY KILL: Lighthouse keeper retires", body_html = "<p>It is wrong.</p>" }
        );
        await SignInAsync();
        await OpenAsync("MANDATORY KILL");
        await CheckPageAsync("kill");
        var path = await page.GetByRole(AriaRole.Link, new() { Name = "Lighthouse keeper retires" })
            .GetAttributeAsync("href");
        await PressAsync("Reject");
        await page.GotoAsync(path!);
        Assert.Equal("Lighthouse keeper retires", await page.Locator("h1").InnerTextAsync());
    }

    private TestStory CreateStory() => new(browser.Site);

    private Task<string> ReadAsync() => page.Locator("main").InnerTextAsync();

    private Task OpenAsync(string link) => page.GetByRole(AriaRole.Link, new() { Name = link }).ClickAndWaitAsync();

    private Task PressAsync(string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button }).ClickAndWaitAsync();

    private async Task SignInAsync()
    {
        page = await browser.OpenAsync("/ops/review");
        await page.GetByLabel("Key").FillAsync(browser.Site.Key);
        await PressAsync("Sign in");
        await page.GetByRole(AriaRole.Link, new() { Name = "Review", Exact = true }).ClickAndWaitAsync();
    }

    // Checks accessibility and overflow on a phone and, in the dark design, on a desktop.
    private async Task CheckPageAsync(string name)
    {
        foreach (var (width, scheme) in new[] { (390, ColorScheme.Light), (1280, ColorScheme.Dark) })
        {
            await page.SetViewportSizeAsync(width, 900);
            await page.EmulateMediaAsync(new() { ColorScheme = scheme });
            await page.AssertAccessibleAsync($"ops-review-{name}-{scheme}");
        }
    }
}
