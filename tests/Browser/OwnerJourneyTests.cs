using System.Text.RegularExpressions;
using Broadsheet.Localization;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>An owner sets up a German paper from its first link, only by following links and filling forms.</summary>
public sealed class OwnerJourneyTests : IDisposable
{
    private const string Email = "ada@leser.example";

    private readonly ScriptedRelay relay = new();
    private readonly List<string> read = [];
    private IPage page = null!;

    [Fact]
    public async Task A_reader_of_a_new_German_paper_subscribes_comments_pays_and_cancels_without_meeting_English()
    {
        await using var browser = new BrowserFixture { Site = new() };
        var site = browser.Site;
        await using var stripe = await FakeStripe.StartAsync(site);
        site.Settings["Stripe__ApiUrl"] = site.Settings["Stripe__PageOrigins"] = stripe.Origin;
        await browser.InitializeAsync();
        var link = (await ApiCall.SendAsync(site, "POST /api/people/first-link"))["url"]!;
        await using var tab = await NewsroomPage.OpenAsync(browser, new NewsroomClient(site.Address), link);
        page = tab.Page;

        await CreatePaperAsync();
        await ConnectAndOfferAsync();
        await OpenSettingAsync("Set up your publication");
        await Expect(page.Locator("#launch .done"))
            .ToHaveTextAsync([
                "Name your publication",
                "Create your sections",
                "Publish your first story",
                "Name your legal pages",
                "Connect mail",
            ]);
        await CheckAsync("checklist");
        await site.SettleAsync();

        page = await browser.OpenAsync("/");
        read.Clear();
        await SubscribeAsync(site);
        await CommentAsync();
        await PayAndCancelAsync();
        await stripe.DeliverAsync();

        Assert.True((bool)Assert.Single(stripe.List("subscription"))["cancel_at_period_end"]!);
        Assert.All(relay.ListTo(Email), mail => Assert.Contains("/impressum", mail.TextBody));
        read.AddRange(relay.ListTo(Email).Select(mail => $"{mail.Subject}\n{mail.TextBody}"));
        var german = string.Join('\n', BuiltInTexts.Find(TextSet.Readers, "de")!.Texts.Values);
        var english = BuiltInTexts
            .Find(TextSet.Readers, "en")!
            .Texts.Values.Append("News")
            .Where(text => text.Length > 3 && !Has(german, text));
        Assert.All(english, text => Assert.DoesNotContain(read, seen => Has(seen, text)));

        static bool Has(string text, string words) => Regex.IsMatch(text, $@"(?<![\w/]){Regex.Escape(words)}(?!\w)");
    }

    public void Dispose() => relay.Dispose();

    private async Task CreatePaperAsync()
    {
        await FillAsync(("name", "Mara Velde"), ("email", "mara@bote.example"), ("password", NewsroomClient.Password));
        await FillAsync(("site.name", "Hafenbote"), ("site.timeZone", "Europe/Berlin"));
        await page.GetByLabel("Publication’s language").SelectOptionAsync("de");
        await PressAsync("Create account");
        await FollowAsync("Open the checklist");
        await FollowAsync("Create your sections");
        await FillAsync(("name", "Kultur"));
        await PressAsync("Create");

        foreach (var title in new[] { "Imprint", "Privacy notice" })
        {
            await OpenSettingAsync("Legal pages");
            await CheckAsync("legal");
            await PressAsync($"Write the page “{title}”");
            var draft = page.Url;
            await page.GotoAsync("/newsroom");
            await page.Locator(".notice").GetByText("Legal pages", new() { Exact = true }).ClickAndWaitAsync();
            await PressAsync($"Write the page “{title}”");
            Assert.Equal(draft, page.Url);
            await page.Locator(".text-page p").Last.ClickAsync();
            await PublishAsync("Am Hafen 1.");
            await FollowAsync("Back to the legal pages");
        }
        await page.GotoAsync("/newsroom");
        await Expect(page.GetByText("A legal page that")).ToHaveCountAsync(0);
        await PressAsync("New article");
        await PublishAsync("Die Fähre fährt wieder\n\nAm Hafen 1.");
        await page.GotoAsync("/newsroom");
    }

    private async Task ConnectAndOfferAsync()
    {
        await OpenSettingAsync("Comments and contact");
        await page.Locator("[name=enabled]").CheckAsync();
        await PressAsync("Save");
        await FollowAsync("Connect mail");
        await FollowAsync("Mailgun");
        await Expect(page.GetByLabel("SMTP server")).ToHaveValueAsync("smtp.mailgun.org");
        await FillAsync(("host", "127.0.0.1"), ("port", $"{relay.Port}"), ("user", "bote"), ("password", "geheim"));
        await FillAsync(("from", "post@bote.example"), ("current", NewsroomClient.Password));
        await page.GetByLabel("Encryption").SelectOptionAsync("none");
        await PressAsync("Connect");
        await CheckAsync("mail");

        await OpenSettingAsync("Newsletters and notifications");
        await FollowAsync("New newsletter");
        await FillAsync(("name", "Der Morgen"));
        await PressAsync("Save");

        await OpenSettingAsync("Membership and donations");
        await CheckAsync("needs");
        await FollowAsync("Connect Stripe");
        await FillAsync(("key", FakeStripe.Key), ("current", NewsroomClient.Password));
        await PressAsync("Connect");
        await CheckAsync("payments");
        await FollowAsync("Membership and donations");
        await FollowAsync("New tier");
        await FillAsync(("name", "Förderkreis"), ("monthly", "5"));
        await page.GetByLabel("Currency").SelectOptionAsync(new SelectOptionValue { Label = "EUR – Euro" });
        await PressAsync("Save");
    }

    private async Task SubscribeAsync(TestSite site)
    {
        await page.GetByLabel("E-Mail-Adresse").FillAsync(Email);
        await PressAsync("Abonnieren");
        await site.SettleAsync();
        await page.GotoAsync(TestNewsletter.FindLink(Assert.Single(relay.ListTo(Email)), "confirm"));
        await PressAsync("Anmeldung bestätigen");
    }

    private async Task CommentAsync()
    {
        await FollowAsync("Hafenbote");
        await FollowAsync("Die Fähre fährt wieder");
        Assert.Contains("/nachrichten/", page.Url);
        await page.GetByLabel("Ihr Kommentar").FillAsync("Endlich!");
        await page.GetByLabel("Ihr Name").FillAsync("Ada");
        await page.Locator(".comments [name=email]").FillAsync(Email);
        await PressAsync("Senden");
        await page.GetByLabel("Sechsstelliger Code").FillAsync(relay.ListTo(Email)[^1].TextBody![..6]);
        await page.GetByRole(AriaRole.Button, new() { Name = "Anmelden" }).ClickAsync();
        await Expect(page.Locator("#comments [data-landing]")).ToContainTextAsync("Endlich!");
    }

    private async Task PayAndCancelAsync()
    {
        await FollowAsync("Konto");
        await FollowAsync("Mitglied werden");
        await page.Locator("[name=interval]").ClickAndWaitAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Pay" }).ClickAndWaitAsync();
        await Expect(page.Locator("main")).ToContainTextAsync("Förderkreis");
        await FollowAsync("Verträge hier kündigen");
        await PressAsync("Jetzt kündigen");
        Assert.EndsWith("Bestätigung Ihrer Kündigung", relay.ListTo(Email)[^1].Subject);
    }

    private async Task PublishAsync(string text)
    {
        await Expect(page.Locator(".text-page")).ToBeFocusedAsync();
        await page.Keyboard.TypeAsync(text);
        await OpenDraft.WaitUntilSavedAsync(page);
        await PressAsync("Publish");
        await PressAsync("Publish now");
        await Expect(page.GetByRole(AriaRole.Link, new() { Name = "View on the site" })).ToBeVisibleAsync();
    }

    private async Task OpenSettingAsync(string name)
    {
        await page.Locator("a[href='/newsroom/settings/all']").ClickAndWaitAsync();
        await FollowAsync(name);
    }

    private async Task FillAsync(params (string Name, string Value)[] fields)
    {
        foreach (var field in fields)
            await page.Locator($"input[name='{field.Name}']").FillAsync(field.Value);
    }

    private Task PressAsync(string name) =>
        ClickAsync(page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }));

    private Task FollowAsync(string name) => ClickAsync(page.GetByRole(AriaRole.Link, new() { Name = name }));

    private async Task ClickAsync(ILocator control)
    {
        read.Add(await page.Locator("body").InnerTextAsync());
        await control.First.ClickAndWaitAsync();
        read.Add(await page.Locator("body").InnerTextAsync());
    }

    private async Task CheckAsync(string name)
    {
        await page.SetViewportSizeAsync(390, 800);
        await page.AssertFitsAsync($"owner-{name}");
        await page.SetViewportSizeAsync(1280, 800);
        await page.AssertAccessibleAsync($"owner-{name}");
    }
}
