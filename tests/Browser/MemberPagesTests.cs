using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>The pages of accounts, donations and members are accessible and fit the screen.</summary>
public sealed class MemberPagesTests
{
    [Fact]
    public async Task An_administrator_adds_a_tier_and_a_reader_donates_joins_and_gives_an_article()
    {
        using var relay = new ScriptedRelay();
        await using var browser = new BrowserFixture();
        await using var stripe = await FakeStripe.StartAsync(browser.Site);
        stripe.Configure(browser.Site.Settings);
        browser.Site.Settings["ConnectionStrings__Smtp"] = relay.Connection;
        await browser.InitializeAsync();
        await MemberSite.AddOffersAsync(browser.Site);
        using var letter = await TestNewsletter.CreateAsync(browser.Site);
        using var reader = new TestMember(browser.Site, relay, "ada@readers.example");
        var story = await letter.PublishAsync(new { headline = "The ferry is back" });
        await using var desk = await NewsroomPage.OpenAsync(browser, letter.Desk, "/newsroom/members/tier", 1280);
        var page = desk.Page;
        await page.GetByRole(AriaRole.Textbox, new() { Name = "Name" }).FillAsync("Patron");
        await page.Locator("[name=currency]").SelectOptionAsync(new SelectOptionValue { Value = "EUR" });
        await FillAsync(("What readers get", "All articles, and our thanks."), ("Price of a month", "12,5"));
        await CheckAsync("tier");
        await PressAsync("Save");
        await browser.Site.SettleAsync();

        page = await browser.OpenAsync("/", 1280);
        await ClickAsync("Donate");
        await FillAsync(("Amount", "20,000"));
        await PressAsync("Donate");
        await CheckAsync("donate");
        await PressAsync("€20", "Pay");
        await ClickAsync("Account");
        await FillAsync(("E-mail address", reader.Email));
        await CheckAsync("sign-in");
        await PressAsync("Sign in");
        await page.GetByLabel("Six-digit").WaitForAsync();
        await FillAsync(("Six-digit", reader.Code));
        await CheckAsync("code");
        await PressAsync("Sign in");
        await ClickAsync("Become a member");
        await CheckAsync("join");
        await PressAsync("€12.50 a month", "Pay", "Manage or cancel payments", "Cancel");
        await page.GetByText("Ends on").WaitForAsync();
        await page.GotoAsync("/_account/gift?article=" + story.Id);
        await PressAsync("Give this article");
        await CheckAsync("gift");
        await reader.SignInAsync();
        await ClickAsync("Account");
        await CheckAsync("account");

        await stripe.DeliverAsync();
        page = desk.Page;
        await ClickAsync("Membership and donations");
        await page.GetByLabel("Let readers sign in").CheckAsync();
        await PressAsync("Save");
        await CheckAsync("options");
        await page.GotoAsync("/newsroom/members");
        await CheckAsync("list");
        await ClickAsync(reader.Email);
        await PressAsync("Give the tier");
        await CheckAsync("member");
        await page.GotoAsync("/newsroom/members/import");
        await CheckAsync("import");

        var own = stripe.List("subscription")[0];
        stripe.Dispute(own);
        stripe.AddSubscription(stripe.AddCustomer("bo@readers.example"), FakeStripe.GetId(stripe.List("product")[0]));
        await stripe.DeliverAsync();
        await page.GotoAsync("/newsroom/members/attention");
        await CheckAsync("attention");
        await PressAsync("Link to this member", "This is in order");
        await page.GetByText("Nothing needs attention").WaitForAsync();

        Task ClickAsync(string name) =>
            page.GetByRole(AriaRole.Link, new() { Name = name, Exact = true }).ClickAndWaitAsync();

        async Task PressAsync(params string[] names)
        {
            foreach (var name in names)
                await page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAndWaitAsync();
        }

        async Task FillAsync(params (string Label, string Text)[] fields)
        {
            foreach (var (label, text) in fields)
                await page.Locator("main").GetByLabel(label).FillAsync(text);
        }

        async Task CheckAsync(string name)
        {
            await page.SetViewportSizeAsync(390, 800);
            await page.AssertFitsAsync($"members-{name}");
            await page.SetViewportSizeAsync(1280, 800);
            await page.AssertAccessibleAsync($"members-{name}");
        }
    }
}
