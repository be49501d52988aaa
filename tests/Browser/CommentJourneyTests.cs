using System.IO.Compression;
using Broadsheet.Tests.EndToEnd.Comments;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>Readers and an editor use comments and the contact form in a browser.</summary>
public sealed class CommentJourneyTests : IAsyncLifetime
{
    private readonly ScriptedRelay relay = new();
    private readonly BrowserFixture browser = new();

    public async ValueTask InitializeAsync()
    {
        browser.Site.Settings["ConnectionStrings__Smtp"] = relay.Connection;
        await browser.InitializeAsync();
        await MemberSite.AddOffersAsync(browser.Site);
        await TestThread.ConfigureAsync(browser.Site);
    }

    public async ValueTask DisposeAsync()
    {
        await browser.DisposeAsync();
        relay.Dispose();
    }

    [Fact]
    public async Task Signing_out_clears_an_unsent_comment()
    {
        var thread = await TestThread.PublishAsync(browser.Site);
        var path = await browser.Site.WaitForPathAsync(thread.Story.Id);
        var page = await browser.OpenAsync(path);
        await page.GetByLabel("Your comment").FillAsync("At last!");
        await SendAsNewcomerAsync(page, "Ada", "ada@readers.example");
        await page.GotoAsync(path);
        await page.GetByLabel("Your comment").FillAsync("Unsent");
        await page.GotoAsync("/_account/me");
        const string Kept = "JSON.stringify(sessionStorage)";
        Assert.Contains("Unsent", await page.EvaluateAsync<string>(Kept));

        await page.Locator("[data-sign-out] button").ClickAndWaitAsync();

        Assert.DoesNotContain("Unsent", await page.EvaluateAsync<string>(Kept));
    }

    [Fact]
    public async Task A_first_comment_is_approved_by_keyboard_answered_and_shown_below_the_article_in_every_theme()
    {
        var thread = await TestThread.PublishAsync(browser.Site, new { headline = "The ferry is back" });
        var path = await browser.Site.WaitForPathAsync(thread.Story.Id);
        var page = await browser.OpenAsync(path, 390);
        await page.GetByLabel("Your comment").FillAsync("At last!");
        await page.ReloadAsync();
        await Expect(page.GetByLabel("Your comment")).ToHaveValueAsync("At last!");
        await page.GetByLabel("Mail me when").CheckAsync();
        await CheckAsync(page, "form");
        await SendAsNewcomerAsync(page, "Ada", "ada@readers.example");
        await Expect(page.Locator("#comments [data-landing]")).ToContainTextAsync("once an editor has approved it");
        await CheckAsync(page, "landing");
        await FollowAsync(page, "Your comments");
        await Expect(page.GetByText("Waiting for an editor")).ToBeVisibleAsync();
        await CheckAsync(page, "own");

        using var editor = await NewsroomClient.CreateAsync(browser.Site, name: "Edda Voss");
        await using var desk = await NewsroomPage.OpenAsync(browser, editor, "/newsroom/comments");
        await CheckAsync(desk.Page, "queue");
        var folds = desk.Page.Locator(".moderation-item .moderation-actions summary");
        var place = await folds.Last.BoundingBoxAsync();
        await folds.First.ClickAsync();
        Assert.Equivalent(place, await folds.Last.BoundingBoxAsync());
        await CheckAsync(desk.Page, "reasons");
        await folds.First.ClickAsync();
        await desk.Page.Keyboard.PressAsync("a");
        await desk.Page.GetByText("No comment is waiting.").WaitForAsync();
        await desk.Page.GetByRole(AriaRole.Link, new() { Name = "All", Exact = true }).ClickAndWaitAsync();
        await desk.Page.Keyboard.PressAsync("w");
        await Expect(desk.Page.GetByLabel("Your comment, with")).ToBeFocusedAsync();
        await desk.Page.Keyboard.TypeAsync("It sails on Monday.");
        await desk.Page.ReloadAsync();
        await PressAsync(desk.Page, "Publish");
        await Expect(desk.Page.Locator("details[open] textarea")).ToHaveCountAsync(0);
        await browser.Site.SettleAsync();
        Assert.Contains("replied", relay.ListTo("ada@readers.example")[^1].Subject);

        // The refresh of all times, once a minute, must not be what converts those of the thread.
        await page.AddInitScriptAsync("window.setInterval = () => 0");
        // The starter theme knows nothing of comments.
        foreach (var theme in new[] { "broadsheet", "channel", "journal", await UploadStarterAsync() })
        {
            var chosen = await ApiCall.SendAsync(browser.Site, "PATCH /api/site/settings", new { theme });
            Assert.True(chosen.Status == 200, chosen.Text);
            await browser.Site.SettleAsync();
            await page.GotoAsync(path);
            await Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Comments (2)" })).ToBeVisibleAsync();
            await Expect(page.Locator(".comments li li")).ToContainTextAsync("Edda Voss Staff");
            await Expect(page.Locator(".comments li li time")).Not.ToContainTextAsync("UTC");
            await Expect(page.GetByLabel("Your comment")).ToBeEmptyAsync();
            await CheckAsync(page, theme.Split('-', '@')[0]);
        }
    }

    [Fact]
    public async Task Without_JavaScript_a_reader_signs_in_and_posts_3000_Chinese_characters()
    {
        var thread = await TestThread.PublishAsync(browser.Site);
        var text = string.Concat(Enumerable.Repeat("大桥今天关闭请绕行。", 300));
        var page = await browser.OpenAsync("/articles/" + thread.Story.Id, 390, javaScript: false);

        await FollowAsync(page, "Comments");
        await FollowAsync(page, "Write a comment");
        await page.GetByLabel("Your comment").FillAsync(text);
        await SendAsNewcomerAsync(page, "李明", "li@readers.example");
        await thread.DecideAsync(
            (await ApiCall.SendAsync(browser.Site, "GET /api/comments"))["items.0.id"]!,
            "Approve"
        );
        await browser.Site.SettleAsync();

        await page.GotoAsync(thread.Url);
        await Expect(page.Locator(".comments-text")).ToHaveTextAsync(text);
        Assert.InRange((await page.Locator(".comments-text").BoundingBoxAsync())!.Height, 100, 300);
        await page.Locator(".comments-more summary").ClickAsync();
        Assert.InRange((await page.Locator(".comments-text").BoundingBoxAsync())!.Height, 1_000, 10_000);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_newcomer_submits_twice_and_a_member_once_and_each_lands_on_the_comment(bool javaScript)
    {
        var thread = await TestThread.PublishAsync(browser.Site);
        await ApiCall.SendAsync(
            browser.Site,
            "POST /api/comments",
            new { articleId = thread.Story.Id, text = "Well?" }
        );
        await browser.Site.SettleAsync();
        var page = await browser.OpenAsync($"/articles/{thread.Story.Id}#comments", 390, javaScript: javaScript);
        var submissions = 0;
        page.Request += (_, request) => submissions += request is { Method: "POST", IsNavigationRequest: true } ? 1 : 0;
        var landing = page.Locator(javaScript ? "#comments [data-landing]" : "[data-landing]");
        if (!javaScript)
        {
            await FollowAsync(page, "Comments");
            // This site has mirrors, on which a form would lose the text.
            await FollowAsync(page, "Write a comment");
        }

        await page.GetByLabel("Your comment").FillAsync("At last!");
        await SendAsNewcomerAsync(page, "Ada", "ada@readers.example");
        await AssertLandedAsync("At last!", 2);

        await page.GetByRole(AriaRole.Link, new() { Name = "Reply" }).ClickAsync();
        var reply = page.Locator("form:has([name=reply]:not([value='']))");
        await reply.GetByLabel("Your comment").FillAsync("Vrey well.");
        await reply.GetByRole(AriaRole.Button).ClickAsync();
        await AssertLandedAsync("Vrey well.", 3);
        await Expect(page.Locator(".comments li li")).ToContainTextAsync("Vrey well.");

        await landing.GetByRole(AriaRole.Link, new() { Name = "Edit" }).ClickAndWaitAsync();
        await page.GetByLabel("Your comment").FillAsync("Very well.");
        await PressAsync(page, "Save");
        await AssertLandedAsync("Very well.", 4);

        async Task AssertLandedAsync(string text, int count)
        {
            await Expect(landing).ToContainTextAsync(text);
            await Poll.UntilAsync("the end of the scrolling", async () =>
                (await landing.BoundingBoxAsync())!.Y is >= 0 and var top && top <= page.ViewportSize!.Height - 100
            );
            Assert.Equal(count, submissions);
        }
    }

    [Fact]
    public async Task The_pages_are_accessible_in_Persian_and_an_error_report_reaches_the_inbox()
    {
        var editions = new[] { new { language = "fa", name = "روزنامه" } };
        await ApiCall.SendAsync(browser.Site, "PATCH /api/site/settings", new { editions });
        var thread = await TestThread.PublishAsync(browser.Site, new { headline = "کشتی بازگشت", language = "fa" });
        using var member = await TestMember.CreateAsync(browser.Site, relay);
        await thread.WriteApprovedAsync(member, "سرانجام! (پس از دو سال)", name: "سارا");
        await browser.Site.SettleAsync();
        var page = await browser.OpenAsync(thread.Url, 390);
        await CheckAsync(page, "thread-fa");
        await FollowAsync(page, "گزارش تخلف");
        await page.GetByLabel("هرزنامه").CheckAsync();
        await CheckAsync(page, "report-fa");
        await PressAsync(page, "ارسال");
        await FollowAsync(page, "کشتی بازگشت");
        await FollowAsync(page, "گزارش خطا");
        await page.GetByLabel("پیام شما").FillAsync("دوشنبه بود.");
        await CheckAsync(page, "contact-fa");
        await PressAsync(page, "ارسال");

        await using var desk = await NewsroomPage.OpenAsync(
            browser,
            "administrator",
            "/newsroom/messages",
            language: "fa"
        );
        await Expect(desk.Page.GetByText("دوشنبه بود.")).ToBeVisibleAsync();
        foreach (var name in new[] { "messages", "comments", "comment-settings" })
        {
            await desk.Page.GotoAsync("/newsroom/" + name);
            await CheckAsync(desk.Page, $"desk-{name}-fa");
        }
    }

    private static Task PressAsync(IPage page, string name) =>
        page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAndWaitAsync();

    private static Task FollowAsync(IPage page, string name) =>
        page.Locator("main").GetByRole(AriaRole.Link, new() { Name = name, Exact = true }).ClickAndWaitAsync();

    private static async Task CheckAsync(IPage page, string name)
    {
        await page.SetViewportSizeAsync(390, 800);
        await page.AssertFitsAsync($"comments-{name}");
        await page.SetViewportSizeAsync(1280, 800);
        await page.AssertAccessibleAsync($"comments-{name}");
    }

    private async Task SendAsNewcomerAsync(IPage page, string name, string email)
    {
        await page.GetByLabel("Your name").FillAsync(name);
        await page.Locator(".comments").GetByLabel("E-mail address").FillAsync(email);
        await PressAsync(page, "Send");
        await page.GetByLabel("Six-digit").FillAsync(relay.ListTo(email)[^1].TextBody![..6]);
        await PressAsync(page, "Sign in");
    }

    private async Task<string> UploadStarterAsync()
    {
        using var zip = new MemoryStream();
        await ZipFile.CreateFromDirectoryAsync(
            Path.Combine(TestEnvironment.Root, "services/Shared/Themes/Shipped/starter"),
            zip
        );
        var uploaded = await ApiCall.SendAsync(browser.Site, "POST /api/site/themes", zip.ToArray());
        Assert.True(uploaded.Status < 300, uploaded.Text);
        return uploaded["id"]!;
    }
}
