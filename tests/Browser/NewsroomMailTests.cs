using Broadsheet.Tests.EndToEnd.Mail;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>The page Mail and a forgotten password in a browser, on a site without a relay.</summary>
public sealed class NewsroomMailTests(NewsroomMailTests.Fixture fixture) : IClassFixture<NewsroomMailTests.Fixture>
{
    [Theory]
    [InlineData(1280)]
    [InlineData(390)]
    public async Task An_administrator_checks_mail_and_resets_their_password_by_a_saved_message(int width)
    {
        await using var tab = await NewsroomPage.OpenAsync(
            fixture.Browser,
            "administrator",
            "/newsroom/mail",
            width,
            touch: width < 500
        );
        var page = tab.Page;
        await ClickAsync(page, "Send me a test");
        await Expect(page.Locator("#mail-outcome")).ToContainTextAsync("the site has no relay");
        await tab.CheckAsync("mail-test");
        await ClickAsync(page, "Check DNS records");
        await Expect(page.Locator("#dns .badge")).ToHaveTextAsync(["Found", "Missing", "Needs a change"]);
        await tab.CheckAsync("mail-dns");

        await page.GotoAsync("/newsroom/people");
        await page.FillAsync("#invite [name=email]", $"new-{width}@example.org");
        await ClickAsync(page, "Create invitation link");
        await Expect(page.Locator("#mail-outcome")).ToContainTextAsync("was not sent");
        await tab.CheckAsync("mail-invitation");

        await page.GotoAsync("/newsroom/account");
        await page.GetByLabel("When a draft of mine is returned").UncheckAsync();
        await ClickAsync(page, "Update notifications");
        await Expect(page.GetByText("Your choice of e-mails was saved.")).ToBeVisibleAsync();
        await Expect(page.Locator("#mail input:not(:checked)")).ToHaveAttributeAsync("name", "returns");
        await tab.CheckAsync("mail-account");

        await page.GotoAsync("/newsroom/sign-in");
        await page.GetByText("Forgot your password?").ClickAndWaitAsync();
        await Expect(page.Locator("h1")).ToHaveTextAsync("Forgot your password?");
        await page.FillAsync("[name=email]", tab.Person.Email);
        await tab.CheckAsync("mail-forgot");
        await ClickAsync(page, "Send link");
        await Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("a link is saved");
        await fixture.Browser.Site.SettleAsync();

        await page.GotoAsync("/newsroom/mail");
        await page.GetByText("Reset your password").First.ClickAndWaitAsync();
        await Expect(page.Locator(".mail-text")).ToContainTextAsync("Somebody asked");
        await tab.CheckAsync("mail-message");
        await page.Locator(".mail-text a").ClickAndWaitAsync();
        await page.FillAsync("[name=password]", "a new password");
        await tab.CheckAsync("mail-reset");
        await ClickAsync(page, "Save password");
        await Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("Your password was changed");
        await tab.CheckAsync("mail-sign-in");
    }

    private static Task ClickAsync(IPage page, string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button }).ClickAndWaitAsync();

    /// <summary>A site with a sender and a key, whose DNS records are partly right.</summary>
    public sealed class Fixture : IAsyncLifetime
    {
        private readonly MockDnsServer dns = new();

        public BrowserFixture Browser { get; } = new();

        /// <inheritdoc />
        public ValueTask InitializeAsync()
        {
            dns.Records["harbour.example"] = ["v=spf1 include:relay.example ~all"];
            dns.Records["relay.example"] = ["v=spf1 ip4:192.0.2.0/24 -all"];
            dns.Records["_dmarc.harbour.example"] = ["v=DMARC1; p=monitor"];
            Browser.Site.Settings["Newsroom__DnsServer"] = dns.Address;
            Browser.Site.Settings["Mail__From"] = "desk@harbour.example";
            Browser.Site.Settings["Mail__DkimKey"] = TestMailer.Key.ExportPkcs8PrivateKeyPem();
            return Browser.InitializeAsync();
        }

        /// <inheritdoc />
        public async ValueTask DisposeAsync()
        {
            await Browser.DisposeAsync();
            dns.Dispose();
        }
    }
}
