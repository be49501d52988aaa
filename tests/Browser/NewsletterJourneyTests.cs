using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>A newsletter from its creation to the last reader's leaving, through a real Mailpit.</summary>
public sealed class NewsletterJourneyTests : IAsyncLifetime
{
    private const string Address = "ada@readers.example";

    private MailpitServer? mailpit;
    private BrowserFixture browser = null!;

    /// <inheritdoc />
    public async ValueTask InitializeAsync()
    {
        mailpit = await MailpitServer.StartAsync();
        browser = new();
        browser.Site.Settings["ConnectionStrings__Smtp"] = mailpit.Connection;
        browser.Site.Settings["Audience__AllowedNetworks__0"] = "127.0.0.1/32";
        await browser.InitializeAsync();
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        if (mailpit is null)
            return;
        await browser.DisposeAsync();
        await mailpit.DisposeAsync();
    }

    [Theory]
    [InlineData(false, 390)]
    [InlineData(true, 1280)]
    public async Task A_reader_subscribes_gets_an_article_chooses_and_leaves(bool javaScript, int width)
    {
        await using var desk = await NewsroomPage.OpenAsync(browser, "administrator", TestNewsletter.Url, width);
        await ClickLinkAsync(desk.Page, "New newsletter");
        await desk.Page.GetByLabel("Name").FillAsync("Morning Tide");
        await desk.Page.GetByLabel("What readers get").FillAsync("The harbour's news, every day at seven.");
        await desk.Page.GetByLabel("Automatic digest").SelectOptionAsync("Daily");
        await desk.Page.GetByText("Sender and logo of mail").ClickAsync();
        await desk.Page.GetByLabel("Replies go to").FillAsync("desk@paper.example");
        await desk.CheckAsync("newsletter");
        await PressAsync(desk.Page, "Save");
        await Expect(desk.Page.GetByText("a digest every day at 7:00")).ToBeVisibleAsync();
        foreach (var section in (string[])["News", "Sport"])
            await new TestStory(browser.Site).PostAsync(new { section, headline = section + " of the week" });
        await browser.Site.SettleAsync();

        var page = await browser.OpenAsync("/", width, javaScript);
        await page.GetByLabel("E-mail address").FillAsync(Address);
        await CheckAsync(page, "form", javaScript);
        await PressAsync(page, "Subscribe");
        await Expect(page.Locator(".outcome")).ToContainTextAsync("Check your inbox");
        await page.GotoAsync(TestNewsletter.FindLink(await mailpit!.WaitForAsync(Address, "Confirm"), "confirm"));
        await CheckAsync(page, "confirm", javaScript);
        await PressAsync(page, "Confirm subscription");
        await page.GetByLabel("Sport").CheckAsync();
        await PressAsync(page, "Save");
        await Expect(page.GetByLabel("Sport")).ToBeCheckedAsync();
        await CheckAsync(page, "manage", javaScript);

        await desk.Page.GotoAsync("/newsroom/drafts/" + await desk.Person.CreateDraftAsync("The ferry is back"));
        await desk.Page.Locator("#open-publish").ClickAndWaitAsync();
        await desk.Page.GetByLabel("Also send by mail").SelectOptionAsync("Morning Tide · Subscribers: 1");
        await desk.CheckAsync("publish-and-mail");
        await desk.Page.Locator("#publish button.primary").ClickAndWaitAsync();
        var mail = await mailpit.WaitForAsync(Address, "The ferry is back");
        Assert.Equal("desk@paper.example", mail.ReplyTo.ToString());
        await browser.Site.SettleAsync();
        await desk.Page.GotoAsync(TestNewsletter.Url);
        await Expect(desk.Page.GetByText("sent: 1")).ToBeVisibleAsync();
        await desk.CheckAsync("newsletters");
        await ClickLinkAsync(desk.Page, "The ferry is back");
        await desk.CheckAsync("article-mail");
        await ClickLinkAsync(desk.Page, "Send by mail");
        await desk.CheckAsync("send");
        await desk.Page.GotoAsync(TestNewsletter.Url);
        await ClickLinkAsync(desk.Page, "Results");
        await desk.CheckAsync("sending-results");

        await page.GotoAsync(TestNewsletter.FindLink(mail, "unsubscribe"));
        await CheckAsync(page, "unsubscribe", javaScript);
        await PressAsync(page, "Unsubscribe");
        await Expect(page.Locator(".outcome")).ToHaveTextAsync("You are unsubscribed.");
        await page.GotoAsync("/_account");
        await Expect(page.GetByRole(AriaRole.Link, new() { Name = "The ferry is back" })).ToBeVisibleAsync();
        await CheckAsync(page, "archive", javaScript);
        Assert.Empty(await page.Context.CookiesAsync());

        await desk.Page.GotoAsync(TestNewsletter.Url + "/readers/import");
        var list =
            "email,email_disabled,Town\nbo@readers.example,false,Ely\ncy@readers.example,true,\nno,false,"u8.ToArray();
        await desk
            .Page.GetByLabel("File with addresses")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "list.csv",
                    MimeType = "text/csv",
                    Buffer = list,
                }
            );
        await PressAsync(desk.Page, "Check the file");
        await desk.CheckAsync("reader-import-questions");
        await desk.Page.GetByLabel("Town").SelectOptionAsync("Ignored");
        await PressAsync(desk.Page, "Check again");
        await desk.CheckAsync("reader-import");
        await desk.Page.GetByLabel("true rows").SelectOptionAsync("Blocked");
        await PressAsync(desk.Page, "Check again");
        await Expect(desk.Page.Locator("main .notice:visible")).ToContainTextAsync("blocked: 1");
        await PressAsync(desk.Page, "Import");
        await Expect(desk.Page.Locator("main .notice:visible")).ToContainTextAsync("has done this");
        await desk.Page.GotoAsync(TestNewsletter.Url + "/readers");
        await Expect(desk.Page.Locator(".sendings > li")).ToHaveCountAsync(2);
        await desk.CheckAsync("readers");
    }

    [Theory]
    [InlineData("en", "The ferry is back", "ltr")]
    [InlineData("fa", "کشتی بازگشت", "rtl")]
    public async Task A_mail_fits_a_phone_in_its_direction_and_both_colour_schemes(
        string language,
        string headline,
        string direction
    )
    {
        using var letter = await TestNewsletter.CreateAsync(browser.Site, new { language, digest = "Daily" });
        var card = await letter.PublishAsync(
            new
            {
                language,
                headline,
                standfirst = headline + ".",
            }
        );
        var body =
            $"<p>{headline} <a href='https://port.example/'>{headline}</a></p><p><a "
            + $"href='{browser.Site.Address}articles/{card.Id}'>x</a></p>";
        var story = await letter.PublishAsync(
            new
            {
                language,
                headline = headline + "!",
                body,
                bylines = (string[])["Ada Lind"],
            }
        );
        await using var desk = await NewsroomPage.OpenAsync(browser, letter.Desk, TestNewsletter.Url, 390);

        foreach (var (name, article) in new[] { ("digest", ""), ("letter", story.Id) })
        foreach (var scheme in new[] { ColorScheme.Light, ColorScheme.Dark })
        {
            await desk.Page.EmulateMediaAsync(new() { ColorScheme = scheme });
            await desk.Page.GotoAsync($"{TestNewsletter.Url}/preview?newsletter={letter.Id}&article={article}");
            await Expect(desk.Page.Locator(".page")).ToHaveCSSAsync("direction", direction);
            await CheckAsync(desk.Page, $"mail-{name}-{language}-{scheme}");
        }
    }

    [Fact]
    public async Task The_browser_is_asked_for_notifications_only_after_a_click()
    {
        await using var desk = await NewsroomPage.OpenAsync(browser, "administrator", TestNewsletter.Url);
        await desk.Page.GetByRole(AriaRole.Link, new() { Name = "Edit Browser notifications" }).ClickAndWaitAsync();
        await PressAsync(desk.Page, "Offer notifications");
        await desk.Page.GotoAsync(TestNewsletter.Url);
        await Expect(desk.Page.GetByText("Devices: 0")).ToBeVisibleAsync();
        await using var device = await TestDevice.StartAsync();
        var fields = device.ListFields().ToDictionary();
        await browser.Site.SettleAsync();
        var page = await browser.OpenAsync("/", 390);
        // Chromium would ask its maker's push service, so the test's own takes its place.
        await page.AddInitScriptAsync(
            $$"""
            window.asked = 0;
            Notification.requestPermission = async () => (window.asked++, 'granted');
            PushManager.prototype.subscribe = async () => ({
              toJSON: () => ({
                endpoint: '{{fields["endpoint"]}}',
                keys: { p256dh: '{{fields["p256dh"]}}', auth: '{{fields["auth"]}}' },
              }),
            });
            """
        );

        await ClickLinkAsync(page, "Notify me");
        await page.GetByLabel("Breaking").CheckAsync();
        Assert.Equal(0, await page.EvaluateAsync<int>("asked"));
        await PressAsync(page, "Save");

        await Expect(page.Locator(".outcome")).ToHaveTextAsync("Your choices are saved.");
        await CheckAsync(page, "push");
        browser.Site.SkipTime(TimeSpan.FromSeconds(1));
        await new TestStory(browser.Site).PostAsync(new { urgency = 1, headline = "Bridge shut" });
        await browser.Site.SettleAsync();
        Assert.Equal("Bridge shut", (string?)Assert.Single(device.Notifications)["title"]);

        // Nor can the browser be made to replace a subscription, so the page runs the worker's code.
        await using var replacement = await TestDevice.StartAsync();
        await page.EvaluateAsync(
            """
            async ([endpoint, p256dh, auth]) => {
              const on = {};
              const subscribe = async () => ({ toJSON: () => ({ endpoint, keys: { p256dh, auth } }) });
              const worker = { registration: { pushManager: { subscribe } } };
              worker.addEventListener = (name, handler) => (on[name] = handler);
              WORKER
              await new Promise(waitUntil => on.pushsubscriptionchange({ waitUntil }));
            }
            """.Replace("WORKER", $"(self => {{ {await browser.Site.GetTextAsync("/sw.js")}\n}})(worker);"),
            replacement.ListFields().Select(field => field.Value).ToArray()
        );
        browser.Site.SkipTime(TimeSpan.FromSeconds(1));
        await new TestStory(browser.Site).PostAsync(new { urgency = 1 });
        await browser.Site.SettleAsync();
        Assert.Equal((1, 1), (device.Requests.Count, replacement.Requests.Count));
    }

    private static Task PressAsync(IPage page, string name) =>
        page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAndWaitAsync();

    private static Task ClickLinkAsync(IPage page, string name) =>
        page.GetByRole(AriaRole.Link, new() { Name = name }).ClickAndWaitAsync();

    // Axe needs JavaScript.
    private static Task CheckAsync(IPage page, string name, bool javaScript = true) =>
        javaScript ? page.AssertAccessibleAsync($"newsletter-{name}") : page.AssertFitsAsync($"newsletter-{name}");
}
