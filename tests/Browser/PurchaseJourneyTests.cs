using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>From teaser to text in five steps, on a phone, in three languages.</summary>
public sealed class PurchaseJourneyTests
{
    private static readonly object[] Tiers =
    [
        new
        {
            id = "supporter",
            name = "Supporter",
            description = "For those who read us every day.",
            currency = "EUR",
            monthlyPrice = 450,
            yearlyPrice = 4500,
            trialDays = 14,
            benefits = "Every article and the whole archive|Ten gift links a month".Split('|'),
        },
        new
        {
            id = "patron",
            name = "Patron",
            description = "For those who keep us independent.",
            currency = "EUR",
            monthlyPrice = 1500,
            yearlyPrice = 15_000,
            benefits = "All that supporters get|The editor's weekly letter|Two evenings a year in the newsroom".Split(
                '|'
            ),
        },
    ];

    [Fact]
    public async Task A_reader_chooses_a_price_signs_in_pays_and_is_thanked_at_the_article()
    {
        var site = new MemberSite();
        await using var browser = new BrowserFixture { Site = site };
        await browser.InitializeAsync();
        object[] editions = [new { language = "de", name = "Hafenpost" }, new { language = "fa", name = "پیک" }];
        await ApiCall.SendAsync(site, "PATCH /api/site/settings", new { tiers = Tiers, editions });

        await BuyAsync(browser, site, "en", "The ferry is back", "€4.50");
        await BuyAsync(browser, site, "de", "Die Fähre ist zurück", "4,50 €");
        await BuyAsync(browser, site, "fa", "کشتی بازگشت", "۴٫۵۰");
        // Axe is a script, so this round goes without it.
        await BuyAsync(browser, site, "en", "The fare will double", "€4.50", hasScripts: false);
    }

    private static async Task BuyAsync(
        BrowserFixture browser,
        MemberSite site,
        string language,
        string headline,
        string price,
        bool hasScripts = true
    )
    {
        var story = new TestStory(site);
        var secret = "0" + story.Marker[1..9];
        await story.PostAsync(
            new
            {
                language,
                headline,
                restrictedTo = "paid",
                body = $"<p>{headline}.</p><hr id=\"paywall\"><p>{secret}</p>",
            }
        );
        using var reader = new TestMember(site, site.Relay, $"{secret}@readers.example");
        var page = await browser.OpenAsync(await site.WaitForPathAsync(story.Id), 390, hasScripts);
        await CheckAsync("1-teaser");

        await page.GetByRole(AriaRole.Link, new() { Name = price }).ClickAsync();
        await SubmitAsync("2-address", "email", () => reader.Email);
        await SubmitAsync("3-code", "code", () => reader.Code);
        await page.GetByRole(AriaRole.Button, new() { Name = "Pay", Exact = true }).ClickAsync();

        await Assertions.Expect(page.Locator(".body")).ToContainTextAsync(secret);
        Assert.EndsWith("#member-welcome", page.Url);
        Assert.True(await page.Locator("#member-welcome").IsVisibleAsync());
        await CheckAsync("4-article");
        await page.Locator("#member-welcome a").ClickAsync();
        await Assertions.Expect(page.Locator("#member-welcome")).ToBeHiddenAsync();
        await page.GotoAsync("/_account/join?language=" + language);
        await CheckAsync("5-offers");
        await page.SetViewportSizeAsync(1280, 800);
        await CheckAsync("5-offers");

        async Task SubmitAsync(string name, string field, Func<string> getValue)
        {
            var input = page.Locator($"main [name={field}]");
            await input.WaitForAsync();
            await Assertions.Expect(page.Locator(".chosen")).ToContainTextAsync(price);
            await CheckAsync(name);
            await input.FillAsync(getValue());
            await input.PressAsync("Enter");
        }

        Task CheckAsync(string name) =>
            hasScripts ? page.AssertAccessibleAsync($"purchase-{language}-{name}") : Task.CompletedTask;
    }
}
