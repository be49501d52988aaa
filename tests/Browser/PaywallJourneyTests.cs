using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>
/// A paper earns from one article: the editor's paywall, a sponsor, and a reader who pays and leaves.
/// </summary>
public sealed class PaywallJourneyTests
{
    private const string Rest = "The fare will double in May.";

    [Fact]
    public async Task A_reader_goes_from_a_teaser_through_checkout_to_the_article_then_cancels_and_is_erased()
    {
        var site = new MemberSite();
        await using var browser = new BrowserFixture { Site = site };
        await browser.InitializeAsync();
        await MemberSite.AddOffersAsync(site);
        await PublishAsync(browser);
        await AddSponsorAsync(browser);
        using var reader = new TestMember(site, site.Relay, "ada@readers.example");

        var page = await browser.OpenAsync("/", 1280);
        await CheckAsync("home");
        await page.Locator(".card").GetByRole(AriaRole.Link, new() { Name = "Ferry" }).ClickAndWaitAsync();
        await Expect(page.Locator(".paywall")).ToBeVisibleAsync();
        await Expect(page.Locator(".body")).Not.ToContainTextAsync(Rest);
        var article = page.Url;
        await CheckAsync("teaser");
        await page.GetByRole(AriaRole.Link, new() { Name = "a month" }).ClickAndWaitAsync();
        await page.GetByLabel("E-mail address").FillAsync(reader.Email);
        await PressAsync(page, "Send me a code");
        await page.GetByLabel("Six-digit").WaitForAsync();
        await page.GetByLabel("Six-digit").FillAsync(reader.Code);
        await PressAsync(page, "Continue to payment", "Pay");
        await Expect(page.Locator(".body")).ToContainTextAsync(Rest);
        await CheckAsync("whole");

        await page.GotoAsync("/_account/me");
        await PressAsync(page, "Manage or cancel");
        await page.GetByRole(AriaRole.Button, new() { Name = "Cancel", Exact = true }).ClickAndWaitAsync();
        await Expect(page.Locator("main")).ToContainTextAsync("Ends on");
        await CheckAsync("cancelled");
        await page.GotoAsync(article);
        await Expect(page.Locator(".body")).ToContainTextAsync(Rest);

        await page.GotoAsync("/_account/me");
        await page.Locator("main summary", new() { HasText = "Delete your data" }).ClickAndWaitAsync();
        await PressAsync(page, "Delete your data");
        await Expect(page.Locator(".outcome")).ToHaveTextAsync("Your data is deleted.");
        await page.GotoAsync(article);
        await Expect(page.Locator(".paywall")).ToBeVisibleAsync();
        Assert.False(
            await page.EvaluateAsync<bool>("async url => !!(await caches.match(url, { ignoreVary: true }))", article)
        );

        async Task CheckAsync(string name)
        {
            foreach (var width in new[] { 390, 1280 })
            {
                await page.SetViewportSizeAsync(width, 800);
                await page.AssertAccessibleAsync($"paywall-{name}");
            }
        }
    }

    private static async Task PublishAsync(BrowserFixture browser)
    {
        await using var draft = await OpenDraft.CreateAsync(browser, $"<p>The ferry is back.</p><p>{Rest}</p>");
        // The second one replaces the first.
        foreach (var paragraph in new[] { 1, 0 })
        {
            await draft.MoveToParagraphAsync(paragraph);
            await draft.TypeAsync("\n/paywall");
            await draft.Page.GetByRole(AriaRole.Option, new() { Name = "Paywall" }).ClickAndWaitAsync();
        }
        Assert.Matches(
            $"^<p>The ferry is back.</p>\\s*<hr id=\"paywall\">\\s*<p>{Rest}</p>$",
            await draft.ReadSavedBodyAsync()
        );
        await draft.Page.Locator("#toggle-panel").ClickAndWaitAsync();
        await Expect(draft.Page.GetByLabel("Members of any tier")).ToBeCheckedAsync();
        await draft.Page.GetByLabel("Supporter").CheckAsync();
        await draft.Page.GetByLabel("Members of any tier").UncheckAsync();
        await draft.Tab.CheckAsync("paywall");
        await OpenDraft.WaitUntilSavedAsync(draft.Page);
        await draft.Tab.Person.PostJsonAsync(draft.ApiPath + "/publish", new { });
        await draft.Page.ReloadAsync();
        await Expect(draft.Page.Locator(".text-paywall")).ToHaveTextAsync("Paywall");
        await Expect(draft.Page.GetByLabel("Supporter")).ToBeCheckedAsync();
    }

    private static async Task AddSponsorAsync(BrowserFixture browser)
    {
        var picture = await TestPicture.UploadAsync(browser.Site);
        await new TestStory(browser.Site).PostAsync(
            new { headline = "Five ways to save", sponsoredBy = "Harbour Bank" }
        );
        await using var desk = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom/sponsors/new", 390);
        await desk.Page.GetByLabel("Name").FillAsync("Quay Bakery");
        await desk.Page.GetByLabel("Text").FillAsync("Fresh bread from six, beside the landing stage.");
        await desk.Page.GetByLabel("Link").FillAsync("https://bakery.invalid");
        await desk.Page.Locator("[name=picture]").EvaluateAsync("(field, id) => field.value = id", picture.Id);
        await desk.Page.GetByText("Limit to sections").ClickAndWaitAsync();
        await desk.CheckAsync("sponsor");
        await PressAsync(desk.Page, "Save");
        await Expect(desk.Page.GetByText("Running")).ToBeVisibleAsync();
        await desk.CheckAsync("sponsors");
        await browser.Site.SettleAsync();
    }

    private static async Task PressAsync(IPage page, params string[] names)
    {
        foreach (var name in names)
            await page.GetByRole(AriaRole.Button, new() { Name = name }).ClickAndWaitAsync();
    }
}
