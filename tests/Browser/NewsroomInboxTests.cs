using System.Net;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>
/// Editors decide the items of the wire inbox. Each test has a section, and an editor who sees only that.
/// </summary>
public sealed class NewsroomInboxTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string Note = "Hold until Friday";
    private readonly string section = "s" + Guid.NewGuid().ToString("N")[..8];

    [Fact]
    public async Task One_key_each_publishes_schedules_rejects_and_edits()
    {
        var edited = await SendAsync("Harbour closes");
        var rejected = await SendAsync("Cat found");
        var scheduled = await SendAsync("Market opens");
        var published = await SendAsync("Ferry runs again");
        await using var editor = await OpenAsync();
        var page = editor.Page;
        await WaitForItemAsync(page, "Ferry runs again");
        await ExpectTextAsync(page, "#item", Note);
        await ExpectTextAsync(page, "#item", published.Body[3..^4]);
        await editor.CheckAsync("inbox");
        await page.Keyboard.PressAsync("j");
        await WaitForItemAsync(page, "Market opens");
        await page.Keyboard.PressAsync("k");

        await PressAsync(page, "Ferry runs again", "p");
        await ExpectTextAsync(page, "#status", "“Ferry runs again” is published and visible.");
        await published.WaitForPageAsync("Ferry runs again");

        await PressAsync(page, "Market opens", "s");
        await ScheduleAsync(page, "2020-01-01T09:00");
        await ExpectTextAsync(page, "#schedule", "Choose a date and time in the future.");
        await editor.CheckAsync("inbox-schedule");
        await ScheduleAsync(page, "2099-05-17T12:00");
        await ExpectTextAsync(page, "#status", "is scheduled for 17 May 2099, 12:00 (UTC).");
        Assert.Equal("embargoed", (await scheduled.ReadAsync())["state"]);

        await PressAsync(page, "Cat found", "r");
        await ExpectTextAsync(page, "#status", "“Cat found” is rejected.");
        Assert.Equal("rejected", (await rejected.SendAsync("GET"))["state"]);
        await page.GotoAsync("/newsroom/inbox?view=rejected");
        await PressAsync(page, "Cat found", "p");
        await rejected.WaitForPageAsync("Cat found");
        await ExpectTextAsync(page, "#status", "is published and visible.");

        await page.GotoAsync("/newsroom/inbox");
        await PressAsync(page, "Harbour closes", "e");
        await page.WaitUntilLoadedAsync("/newsroom/drafts/[^/]*$");
        Assert.Contains("Harbour closes", await page.ContentAsync());
        Assert.Equal("review", (await edited.SendAsync("GET"))["state"]);
        var audit = await browser.Site.Operator.GetStringAsync("/api/audit");
        Assert.All(["inbox.published", "inbox.scheduled", "inbox.rejected"], act => Assert.Contains(act, audit));
    }

    [Fact]
    public async Task A_held_doubled_or_disabled_key_decides_nothing_unseen()
    {
        var third = await SendAsync("Third");
        await SendAsync("Second");
        await SendAsync("First");
        await using var editor = await OpenAsync();
        var page = editor.Page;
        var decisions = 0;
        page.Request += (_, request) => decisions += request.Method == "POST" ? 1 : 0;
        await page.Clock.InstallAsync();
        await WaitForItemAsync(page, "First");
        await page.Keyboard.DownAsync("p");
        await WaitForItemAsync(page, "Second");
        await page.Keyboard.DownAsync("p");
        await page.Keyboard.UpAsync("p");
        await page.GetByLabel("Single-key shortcuts").UncheckAsync();
        await page.Keyboard.PressAsync("p");
        await page.GetByLabel("Single-key shortcuts").CheckAsync();

        // With the page's clock stopped, every further press comes too soon, however slow the machine is.
        await page.Clock.PauseAtAsync(DateTime.UtcNow.AddMinutes(1));
        await page.Keyboard.PressAsync("r");
        await page.Keyboard.PressAsync("r");
        await ExpectTextAsync(page, "#headline", "Third");
        await page.Keyboard.PressAsync("r");
        await page.Clock.ResumeAsync();
        await WaitForItemAsync(page, "Third");
        await ExpectTextAsync(page, "#status", "“Second” is rejected.");
        Assert.Equal(2, decisions);
        Assert.Equal("review", (await third.SendAsync("GET"))["state"]);
    }

    [Fact]
    public async Task The_list_follows_the_queue_and_keeps_focus_and_selection()
    {
        var other = await SendAsync("Other");
        var read = await SendAsync("Read");
        await using var editor = await OpenAsync();
        var page = editor.Page;
        await page.Locator("#rows button").First.ClickAndWaitAsync();
        await SendAsync("Arrived");
        await other.SendAsync("POST /reject");
        await ExpectRowsAsync(page, "Arrived", "Read");
        Assert.Equal("Read", await page.Locator(":focus strong").InnerTextAsync());

        await SendAsync("Read, corrected", read);
        await PressAsync(page, "Read", "p");
        await ExpectTextAsync(page, "#status", "The source has sent a newer version.");
        await WaitForItemAsync(page, "Read, corrected");
        Assert.Equal("review", (await read.SendAsync("GET"))["state"]);

        await read.SendAsync("POST /reject");
        await ExpectTextAsync(page, "#item", "no longer waiting");
        Assert.Equal("Read, corrected", await page.Locator(":focus strong").InnerTextAsync());
        await page.Keyboard.PressAsync("k");
        await WaitForItemAsync(page, "Arrived");
        await ExpectRowsAsync(page, "Arrived");
    }

    [Theory]
    [InlineData("r", "p", "already rejected", "rejected")]
    [InlineData("p", "r", "no longer waiting", "published")]
    public async Task The_first_of_two_editors_decides(string firstKey, string lateKey, string message, string state)
    {
        var story = await SendAsync("Contested");
        await using var first = await OpenAsync();
        await using var late = await OpenAsync();
        await late.Page.RouteAsync("**/newsroom/api/inbox", route => route.AbortAsync());
        await PressAsync(first.Page, "Contested", firstKey);
        await ExpectTextAsync(first.Page, "#status", "“Contested” is");
        await PressAsync(late.Page, "Contested", lateKey);
        await ExpectTextAsync(late.Page, "#status", message);
        await ExpectTextAsync(late.Page, "#stale", "This list is not up to date.");
        Assert.Equal(state, (await story.ReadAsync())["state"]);
    }

    [Fact]
    public async Task An_embargo_holds_and_a_doubtful_update_shows_its_changes()
    {
        var updated = await SendAsync("Ten hurt", note: null);
        await updated.WaitForPageAsync("Ten hurt");
        await SendAsync("Twelve hurt", updated);
        var held = await SendAsync("Budget", embargoed: "2099-05-17T12:00:00Z");
        await using var editor = await OpenAsync();
        var page = editor.Page;
        await PressAsync(page, "Budget", "s");
        await ScheduleAsync(page, "2099-05-17T11:59");
        await ExpectTextAsync(page, "#schedule", "Its embargo lasts until 17 May 2099, 12:00 (UTC).");
        await page.Keyboard.PressAsync("Escape");
        // The closed dialog's field keeps the focus until the next frame, and would take the key.
        await Assertions.Expect(page.Locator("#schedule input")).Not.ToBeFocusedAsync();
        await PressAsync(page, "Budget", "p");
        await ExpectTextAsync(page, "#status", "waits for its embargo until 17 May 2099, 12:00 (UTC).");
        Assert.Equal("embargoed", (await held.ReadAsync())["state"]);

        await ExpectTextAsync(page, "#item del", "Ten");
        await PressAsync(page, "Twelve hurt", "p");
        await ExpectTextAsync(page, "#status", "“Twelve hurt” is published and visible.");
        await updated.WaitForPageAsync("Twelve hurt");
    }

    [Fact]
    public async Task Proposals_are_taken_scheduled_and_discarded_by_touch()
    {
        var story = await SendAsync("Ten hurt", note: null);
        await story.SendAsync("PATCH", new { standfirst = "By the desk" });
        await SendAsync("Twelve hurt", story, note: null);
        await story.ReadAsync();
        await using var editor = await OpenAsync(isPhone: true);
        var page = editor.Page;
        await editor.CheckAsync("inbox-list");
        await TapAsync("Proposal");
        await WaitForItemAsync(page, "Twelve hurt");
        await ExpectTextAsync(page, "#item ins", "Twelve");
        await editor.CheckAsync("inbox-proposal");
        await page.GoBackAsync();
        await TapAsync("Proposal");
        await WaitForItemAsync(page, "Twelve hurt");
        await TapAsync("Publish");
        await ExpectTextAsync(page, "#status", "“Twelve hurt” is published and visible.");
        Assert.Equal("By the desk", (await story.ReadAsync())["article.standfirst"]);

        await SendAsync("Nobody hurt", story, note: null);
        await TapAsync("Proposal");
        await TapAsync("Reject");
        await ExpectTextAsync(page, "#status", "is discarded");
        await SendAsync("Fourteen hurt", story, note: null);
        await TapAsync("Proposal");
        await TapAsync("Schedule");
        await ScheduleAsync(page, "2099-05-17T12:00");
        await ExpectTextAsync(page, "#status", "The update “Fourteen hurt” is scheduled for 17 May 2099");
        var stored = await story.ReadAsync();
        Assert.Equal(("Twelve hurt", "1", "0"), (stored["article.headline"], stored["plans"], stored["proposals"]));

        Task TapAsync(string name) => page.GetByRole(AriaRole.Button, new() { Name = name }).TapAsync();
    }

    [Fact]
    public async Task A_suspected_kill_links_its_candidate_and_cannot_be_published()
    {
        var live = await SendAsync("Lighthouse keeper retires", note: null);
        await browser.Site.ExpectAsync("the story in search", async () =>
            (await live.ReadAsync())["indexed"] is not null
        );
        var kill = await SendAsync(
            "MANDATORY KILL: Lighthouse keeper retires",
            note: null,
            body: "<p>It is wrong.</p>"
        );
        await using var editor = await OpenAsync(language: "fa");
        await WaitForItemAsync(editor.Page, "MANDATORY KILL: Lighthouse keeper retires");
        await editor.CheckAsync("inbox-kill");
        await ExpectTextAsync(
            editor.Page,
            $"#item a[href='/newsroom/articles/{live.Id}']",
            "Lighthouse keeper retires"
        );
        Assert.Equal(0, await editor.Page.Locator("[data-action=publish], [data-action=schedule]").CountAsync());
        Assert.Equal(HttpStatusCode.Conflict, await DecideAsync(editor.Person, kill, "publish"));
    }

    [Fact]
    public async Task Markup_stays_text_and_pictures_are_not_loaded()
    {
        const string Markup = "<script>alert(1)</script> & <b>more</b>";
        var escaped = WebUtility.HtmlEncode(Markup);
        var body = $"<p>{escaped}</p><figure><img src='http://localhost:1/a.jpg' alt='{escaped}'></figure>";
        var story = await SendAsync(escaped, note: $"{Note} {escaped}", body: body);
        var sent = await story.SendAsync("GET");
        Assert.Contains("<img", sent["article.body"]);
        Assert.Contains("<script>", sent["article.headline"]);
        await using var editor = await OpenAsync();
        await WaitForItemAsync(editor.Page, sent["article.headline"]!);
        await ExpectTextAsync(editor.Page, ".inbox-notes", sent["review.editorNotes.0"]!);
        await ExpectTextAsync(editor.Page, "figure .copy-picture", Markup);
        Assert.Equal(0, await editor.Page.Locator("main :is(script, b, img)").CountAsync());
        await editor.Page.Keyboard.PressAsync("r");
        await ExpectTextAsync(editor.Page, "#status", sent["article.headline"]!);
    }

    [Fact]
    public async Task Writers_other_sections_and_bad_requests_decide_nothing()
    {
        var story = await SendAsync("Guarded");
        using var writer = await NewsroomClient.CreateAsync(browser.Site, "writer");
        using var stranger = await NewsroomClient.CreateAsync(browser.Site, sections: "sport");
        using var editor = await NewsroomClient.CreateAsync(browser.Site, sections: section);
        Assert.Equal(HttpStatusCode.Forbidden, (await writer.Http.GetAsync("/newsroom/inbox")).StatusCode);
        Assert.DoesNotContain("Guarded", await stranger.GetPageAsync("/newsroom/inbox"));
        Assert.Equal(HttpStatusCode.Forbidden, await DecideAsync(writer, story, "publish"));
        Assert.Equal(HttpStatusCode.Forbidden, await DecideAsync(stranger, story, "publish"));
        Assert.Equal(HttpStatusCode.BadRequest, await DecideAsync(editor, story, "schedule"));
        Assert.Equal(HttpStatusCode.BadRequest, await DecideAsync(editor, story, "print"));
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, await DecideAsync(editor, story, new string('x', 20_000)));
        Assert.Equal("review", (await story.SendAsync("GET"))["state"]);
    }

    private static async Task<HttpStatusCode> DecideAsync(NewsroomClient person, TestStory story, string action)
    {
        var decision = new
        {
            action,
            state = "review",
            tag = (await story.SendAsync("GET"))["review.tag"],
        };
        using var response = await person.SendAsync(
            HttpMethod.Post,
            $"/newsroom/api/inbox/{story.Id}/review",
            decision
        );
        return response.StatusCode;
    }

    private static Task ExpectTextAsync(IPage page, string selector, string text) =>
        Assertions.Expect(page.Locator(selector).First).ToContainTextAsync(text);

    private static Task ExpectRowsAsync(IPage page, params string[] headlines) =>
        Assertions.Expect(page.Locator("#rows strong")).ToHaveTextAsync(headlines);

    private static async Task WaitForItemAsync(IPage page, string headline)
    {
        await Assertions.Expect(page.Locator("#headline")).ToHaveTextAsync(headline);
        await page.Locator("[data-action=edit][aria-disabled=false]").WaitForAsync();
    }

    private static async Task PressAsync(IPage page, string headline, string key)
    {
        await WaitForItemAsync(page, headline);
        await page.Keyboard.PressAsync(key);
    }

    private static async Task ScheduleAsync(IPage page, string time)
    {
        await page.GetByLabel("Date and time (UTC)").FillAsync(time);
        await page.Keyboard.PressAsync("Enter");
    }

    private async Task<NewsroomPage> OpenAsync(bool isPhone = false, string language = "en") =>
        await NewsroomPage.OpenAsync(
            browser,
            await NewsroomClient.CreateAsync(browser.Site, sections: section),
            "/newsroom/inbox",
            isPhone ? 390 : 1280,
            isPhone,
            language
        );

    // The note to editors sends an item to review. An embargo settles that doubt, so an unreadable expiry adds one.
    private async Task<TestStory> SendAsync(
        string headline,
        TestStory? story = null,
        string? note = Note,
        string? body = null,
        string? embargoed = null
    )
    {
        story ??= new(browser.Site);
        var reply = await story.SendWireAsync(
            new
            {
                headline,
                ednote = note,
                body_html = body ?? story.Body,
                embargoed,
                expires = embargoed is null ? null : "soon",
                service = new[] { new { name = section } },
            }
        );
        Assert.True(reply.Status == 202, reply.Text);
        return story;
    }
}
