using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Paywalls;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>Readers are offered what opens the article, and pay what they have typed.</summary>
public sealed class PurchaseTests(MemberSite site) : MemberTestBase(site), IClassFixture<MemberSite>
{
    private const string Join = "/_account/join";
    private const string Donate = "/_account/donate";

    [Fact, Trait("level", "quick")]
    public async Task A_supporter_at_a_patrons_article_is_told_so_and_can_only_change_to_that_tier()
    {
        await AddTiersAsync();
        var paid = await PaidStory.PublishAsync(Site, "patron");
        var query = "?article=" + paid.Story.Id;
        var reader = await SignInAsync();
        Assert.Equal(409, await PostAsync(reader, Join + query, ("tier", "supporter"), ("interval", "month")));
        Site.Stripe.Pay(await reader.CheckOutAsync());
        await Site.Stripe.DeliverAsync();

        var teaser = await reader.Browser.GetPageAsync(paid.Path);
        var offer = await reader.Browser.GetPageAsync(Join + query);

        Assert.Contains("does not include this article. Patron €15 a month", ToWords(teaser));
        Assert.DoesNotMatch($"plan=supporter|/sign-in|{paid.Word}", teaser);
        Assert.Contains("/sign-in", await Site.GetTextAsync(paid.Path));
        Assert.Contains("Your plan: Supporter That plan does not include", ToWords(offer));
        Assert.DoesNotContain("value=\"supporter\"", offer);
        Assert.Equal(403, await PostAsync(reader, "/_account/gift" + query));
        var change = await reader.Browser.SubmitAsync(Join + query, ("tier", "patron"), ("interval", "month"));
        await reader.Browser.Http.GetAsync(Site.Stripe.Pay(change));
        Assert.Contains(paid.Word, await reader.Browser.GetPageAsync(paid.Path));
    }

    [Fact]
    public async Task Nothing_is_sold_for_a_tier_without_prices_and_deleting_it_warns_of_its_articles()
    {
        await AddTiersAsync();
        var paid = await PaidStory.PublishAsync(Site, "board");
        using var desk = await OpenDeskAsync();
        (string, string)[] form = [await ReadVersionAsync(), ("edited", "board"), ("delete", "true")];

        Assert.DoesNotContain("plan=", await Site.GetTextAsync(paid.Path));
        Assert.Contains("cannot be bought here", await Site.GetTextAsync($"{Join}?article={paid.Story.Id}"));
        Assert.Contains("articles for the tier board: 1.", (await desk.SendFormAsync(Desk + "/tier", form)).Page);
        await desk.SubmitAsync(Desk + "/tier", [.. form, ("confirmed", "true")]);
        await Site.SettleAsync();
        // The masthead still offers the other tiers.
        Assert.DoesNotMatch($"(?<!subscribe-button\" href=\"){Join}|{paid.Word}", await Site.GetTextAsync(paid.Path));
    }

    [Fact]
    public async Task A_reader_who_holds_the_tier_returns_to_the_article_and_is_asked_before_paying_for_it()
    {
        var id = (await PaidStory.PublishAsync(Site)).Story.Id;
        var reader = CreateReader();
        await reader.GrantAsync(MemberSite.Tier);

        using var next = await reader.Browser.Http.GetAsync(
            await reader.SignInAsync($"?article={id}&next=join&plan=supporter.year")
        );
        using var again = await reader.Browser.Http.GetAsync("/_account/sign-in?article=" + id);

        Assert.All([next, again], response =>
            Assert.Equal("/articles/" + id, response.Headers.Location!.OriginalString)
        );
        Assert.Contains(Join, await reader.Browser.GetPageAsync(Me));
        (string, string)[] form = [("tier", "supporter"), ("interval", "year")];
        Assert.Matches(
            "(?s)still want to pay.*name=\"confirmed\"",
            (await reader.Browser.SendFormAsync(Join, form)).Page
        );
        Assert.StartsWith(Site.Stripe.Origin, await reader.Browser.SubmitAsync(Join, [.. form, ("confirmed", "true")]));
    }

    [Fact]
    public async Task A_reader_is_told_before_paying_that_the_article_has_gone()
    {
        var story = (await PaidStory.PublishAsync(Site)).Story;
        var reader = CreateReader();
        var form = await reader.RequestCodeAsync($"?article={story.Id}&next=join&plan=supporter.year");
        await story.SendAsync("DELETE");
        await Site.SettleAsync();

        var page = (await reader.Browser.SendFormAsync(form, ("code", reader.Code))).Page;

        Assert.Matches("withdrawn. Supporter €48 a year .*Continue to payment", ToWords(page));
        Assert.DoesNotContain(story.Id, page);
    }

    [Fact, Trait("level", "quick"), Trait("guards", "amount-charged")]
    public async Task A_donor_and_an_administrator_write_a_comma_and_are_asked_about_an_ambiguous_number()
    {
        var donor = CreateReader().Browser;
        using var desk = await OpenDeskAsync();
        (string, string)[] tier = [await ReadVersionAsync(), ("id", "gold"), ("name", "Gold"), ("currency", "EUT")];

        Assert.Equal(1050, Site.Stripe.ReadAmountDue(await donor.SubmitAsync(Donate, ("amount", "10,50"))));
        Assert.Contains(
            "Which amount do you mean? €1 €1,000",
            ToWords((await donor.SendFormAsync(Donate, ("amount", "1.000"))).Page)
        );
        Assert.Contains(
            ": 1 / 1000",
            ToWords((await desk.SendFormAsync(Desk + "/tier", [.. tier, ("yearly", "1.000")])).Page)
        );
        await desk.SubmitAsync(Desk + "/tier", [.. tier, ("monthly", "10,50")]);
        await Site.SettleAsync();
        Assert.Matches(@"currency EUT.*EUT\s10.50 a month", ToWords(await desk.GetPageAsync(Desk)));
        await Doctor.AssertSaysAsync(Site, "cannot charge EUT", "/newsroom/members/attention");
    }

    [Fact]
    public async Task A_billed_reader_can_cancel_without_tiers_with_a_blocked_address_and_without_a_portal()
    {
        var paid = await PaidStory.PublishAsync(Site, MemberSite.Tier);
        var reader = await SignInAsync();
        Site.Stripe.Pay(await reader.CheckOutAsync());
        await Site.Stripe.DeliverAsync();
        Site.Stripe.List("billing_portal.configuration")[0]["features"]!["subscription_cancel"]!["enabled"] = false;
        Assert.Equal(
            200,
            (await ApiCall.SendAsync(Site, "POST /api/subscribers/suppress", new { reader.Email })).Status
        );

        var reply = await ApiCall.SendAsync(Site, "PATCH /api/site/settings", new { tiers = Array.Empty<object>() });

        Assert.Contains("They keep it", reply["warnings.0"]);
        Assert.Contains(Me, await Site.GetTextAsync("/"));
        var phone = (await SignInAsync(reader.Email)).Browser;
        Assert.Contains(paid.Word, await phone.GetPageAsync(paid.Path));
        await phone.Http.GetAsync(await phone.SubmitAsync(await phone.SubmitAsync(Me + "/portal")));
        Assert.Contains("Ends on", await phone.GetPageAsync(Me));
    }

    [Fact]
    public async Task A_member_whose_customer_is_deleted_is_told_so_and_can_buy_again()
    {
        var reader = await SignInAsync();
        await reader.CheckOutAsync();
        var customer = Site.Stripe.List("customer", "email", reader.Email)[0];
        customer.Remove("email");
        customer.Remove("created");
        customer["deleted"] = true;

        Assert.Contains("no payments to manage", (await reader.Browser.SendFormAsync(Me + "/portal")).Page);
        Assert.Equal(404, await PostAsync(reader, $"{Me}/portal?customer={Site.Stripe.AddCustomer(null)}"));
        Assert.NotNull(Site.Stripe.Pay(await reader.CheckOutAsync()));
    }

    private async Task<(string, string)> ReadVersionAsync() =>
        ("version", (await ApiCall.SendAsync(Site, "GET /api/site/settings"))["version"]!);

    private async Task AddTiersAsync()
    {
        object[] tiers =
        [
            new
            {
                id = "supporter",
                name = "Supporter",
                currency = "EUR",
                monthlyPrice = 500,
            },
            new
            {
                id = "patron",
                name = "Patron",
                currency = "EUR",
                monthlyPrice = 1500,
            },
            new { id = "board", name = "Board" },
        ];
        await ApiCall.SendAsync(Site, "PATCH /api/site/settings", new { tiers });
    }
}
