using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Paywalls;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>Subscriptions and donations, against <see cref="FakeStripe"/>.</summary>
public sealed class StripePaymentTests(MemberSite site) : MemberTestBase(site)
{
    private const string Donate = "/_account/donate";
    private const string Updated = "customer.subscription.updated";

    private FakeStripe Fake => Site.Stripe;

    [Fact, Trait("level", "quick"), Trait("guards", "amount-charged")]
    public async Task A_reader_returns_from_checkout_to_the_article_before_any_event_but_not_without_paying()
    {
        var reader = CreateReader();
        var before = await ReadFigureAsync("Recurring revenue a month");
        var paid = await PaidStory.PublishAsync(Site);
        var signIn = await reader.CheckOutAsync("year", "?article=" + paid.Story.Id);
        var checkout = await reader.SignInAsync(signIn[signIn.IndexOf('?')..]);
        await reader.Browser.Http.GetAsync(Me + "/return?paid");
        Assert.Equal(Free, await reader.ReadLevelsAsync());

        using var back = await reader.Browser.Http.GetAsync(await reader.Browser.SubmitAsync(checkout));

        Assert.Equal($"/articles/{paid.Story.Id}#member-welcome", back.Headers.Location!.OriginalString);
        Assert.Equal(Paid, await reader.ReadLevelsAsync());
        Assert.Equal(before + 4, await ReadFigureAsync("Recurring revenue a month"));
    }

    [Theory]
    [InlineData("/_account/join", true)]
    [InlineData(Donate, true)]
    [InlineData("/_account/sign-in", false)]
    [InlineData("/", false)]
    public async Task Only_the_pages_with_payments_may_send_forms_on_to_Stripe(string path, bool isAllowed)
    {
        using var response = await Site.Reader.GetAsync(path);
        Assert.Contains(
            isAllowed ? $"form-action 'self' {Fake.Origin};" : "form-action 'self';",
            response.Headers.GetValues("Content-Security-Policy").Single()
        );
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Events_that_are_shuffled_doubled_or_lost_give_the_same_result(bool areLost)
    {
        var (stays, leaves) = (await SignInAsync(), await SignInAsync());
        Fake.Pay(await leaves.CheckOutAsync());
        List<string> earlier = [.. Fake.Events];
        await Fake.DeliverAsync();
        Assert.Equal(Paid, await leaves.ReadLevelsAsync());
        Fake.Pay(await stays.CheckOutAsync());
        Fake.Change(FindSubscription(leaves), "customer.subscription.deleted", new { status = "canceled" });
        // They push the subscription off the first page of Stripe's list.
        for (var number = 0; number < 5; number++)
            Fake.AddSubscription(Fake.AddCustomer(null), "prod_coffee");

        Fake.Events.AddRange([.. Enumerable.Reverse(Fake.Events), .. earlier]);
        await (areLost ? Site.AdvanceAsync(TimeSpan.FromHours(25)) : Fake.DeliverAsync());

        Assert.Equal((Paid, Free), (await stays.ReadLevelsAsync(), await leaves.ReadLevelsAsync()));
    }

    [Fact]
    public async Task An_event_needs_a_fresh_signature_and_outlasts_an_outage_of_Stripe()
    {
        var reader = await SignInAsync();
        Fake.Pay(await reader.CheckOutAsync());
        var json = Fake.Events[^1];
        foreach (
            var signature in (string[])
                [
                    "",
                    "nonsense",
                    "t=x,v1=y",
                    FakeStripe.Sign("{}", Site.Now),
                    FakeStripe.Sign(json, Site.Now.AddMinutes(-6)),
                ]
        )
            Assert.Equal(400, await Fake.SendAsync(json, signature));
        Assert.Equal(400, await Fake.SendAsync("[]", FakeStripe.Sign("[]", Site.Now)));

        Fake.IsDown = true;
        await Fake.DeliverAsync();
        Assert.Equal(Free, await reader.ReadLevelsAsync());
        Fake.IsDown = false;
        await Site.AdvanceAsync(TimeSpan.FromMinutes(2));
        Assert.Equal(Paid, await reader.ReadLevelsAsync());
    }

    [Fact, Trait("level", "quick")]
    public async Task Two_tabs_make_one_customer_and_one_subscription()
    {
        var reader = await SignInAsync();
        var tabs = await Task.WhenAll(reader.CheckOutAsync(), reader.CheckOutAsync("year"));

        Assert.Single(tabs.Select(tab => Fake.Pay(tab)).OfType<string>().ToList());
        var bought = (string)FakeStripe.GetItem(FindSubscription(reader))["price"]!["recurring"]!["interval"]!;
        Assert.Equal(409, await PostAsync(reader, "/_account/join", ("tier", MemberSite.Tier), ("interval", bought)));
        Assert.Equal("active", (string?)FindSubscription(reader)["status"]);
    }

    [Fact]
    public async Task A_wallet_with_another_address_upgrades_the_signed_in_reader_and_a_new_address_reaches_Stripe()
    {
        var (reader, wallet, next) = (await SignInAsync(), await SignInAsync(), CreateReader());
        Fake.Pay(await reader.CheckOutAsync(), walletEmail: wallet.Email);
        var customer = Fake.Change(Fake[FindCustomer(reader)], "customer.updated", new { email = wallet.Email });
        await Fake.DeliverAsync();
        Assert.Equal((Paid, Free), (await reader.ReadLevelsAsync(), await wallet.ReadLevelsAsync()));

        await reader.Browser.SubmitAsync(
            await reader.Browser.SubmitAsync(Me + "/address", ("email", next.Email)),
            ("code", next.Code)
        );
        await Site.SettleAsync();
        Assert.Equal(next.Email, (string?)customer["email"]);
    }

    [Fact]
    public async Task Other_products_and_recurring_donations_make_no_members()
    {
        var (reader, stranger) = (await SignInAsync(), CreateReader());
        Fake.Pay(await reader.Browser.SubmitAsync(Donate, ("amount", "7.50"), ("interval", "month")));
        Fake.AddSubscription(FindCustomer(reader), "prod_coffee");
        Fake.AddSubscription(Fake.AddCustomer(stranger.Email), "prod_coffee");
        await Fake.DeliverAsync();

        Assert.Equal(Free, await reader.ReadLevelsAsync());
        Assert.Empty(Collections.FindWord(Site.Data, stranger.Email));
        Assert.Contains("Monthly donation €7.50 a month", ToWords(await reader.Browser.GetPageAsync(Me)));
        Assert.Equal(7.5m, await ReadFigureAsync("Recurring donations a month"));
    }

    [Fact]
    public async Task A_bank_debit_counts_when_it_is_paid_and_once_less_refunds_and_disputes()
    {
        const string Total = "One-off donations in all";
        var donor = CreateReader();
        var checkout = await donor.Browser.SubmitAsync(Donate, ("amount", "20"));
        Fake.Pay(checkout, isDebit: true);
        await Fake.DeliverAsync();
        Assert.Equal(0, await ReadFigureAsync(Total));

        var charge = Fake.SettleDebit(checkout);
        Fake.Events.AddRange([.. Fake.Events]);
        await Fake.DeliverAsync();
        Assert.Equal(20, await ReadFigureAsync(Total));
        Fake.Change(charge, "charge.refunded", new { amount_refunded = 500 });
        await Fake.DeliverAsync();
        Assert.Equal(15, await ReadFigureAsync(Total));
        var dispute = Fake.Dispute(Fake[charge["payment_intent"]]);
        await Site.AdvanceAsync(TimeSpan.FromHours(25));
        Assert.Equal(0, await ReadFigureAsync(Total));
        Fake.Change(dispute, "charge.dispute.closed", new { status = "won" });
        await Fake.DeliverAsync();
        Assert.Equal(15, await ReadFigureAsync(Total));
        Assert.Empty(donor.Browser.Cookies.GetAllCookies());
    }

    [Fact]
    public async Task A_cancellation_by_cancel_at_alone_is_shown_and_keeps_the_paid_time()
    {
        var (reader, renewing) = (await SubscribeAsync(), await SubscribeAsync());
        Assert.Contains("Renews on", await reader.Browser.GetPageAsync(Me));

        await reader.Browser.Http.GetAsync(
            await reader.Browser.SubmitAsync(await reader.Browser.SubmitAsync(Me + "/portal"))
        );

        Assert.False((bool)FindSubscription(reader)["cancel_at_period_end"]!);
        Assert.Contains("Ends on", await reader.Browser.GetPageAsync(Me));
        Assert.Equal(Paid, await reader.ReadLevelsAsync());
        await Site.AdvanceAsync(TimeSpan.FromDays(32));
        Assert.Equal((Free, Paid), (await reader.ReadLevelsAsync(), await renewing.ReadLevelsAsync()));
    }

    [Fact]
    public async Task Only_active_trialing_and_past_due_subscriptions_give_access()
    {
        var reader = await SubscribeAsync();
        foreach (var status in "incomplete trialing paused past_due unpaid active unheard_of".Split())
        {
            Fake.Change(FindSubscription(reader), Updated, new { status });
            await Fake.DeliverAsync();
            Assert.Equal(status is "active" or "trialing" or "past_due" ? Paid : Free, await reader.ReadLevelsAsync());
        }
    }

    [Fact]
    public async Task Erasure_first_cancels_the_sites_own_subscriptions_and_fails_while_Stripe_is_down()
    {
        var reader = await SubscribeAsync();
        var (own, other) = (FindSubscription(reader), Fake.AddSubscription(FindCustomer(reader), "prod_coffee"));
        var open = await reader.Browser.SubmitAsync(Donate, ("amount", "3"), ("interval", "month"));
        Fake.IsDown = true;
        Assert.Equal(503, await PostAsync(reader, Me + "/erase"));
        Assert.Equal(
            502,
            (await ApiCall.SendAsync(Site, "DELETE /api/members/" + (await reader.ReadAsync())["id"])).Status
        );
        Assert.Equal(Paid, await reader.ReadLevelsAsync());

        Fake.IsDown = false;
        Assert.Equal(200, await PostAsync(reader, Me + "/erase"));
        await Fake.DeliverAsync();
        Assert.Equal(("canceled", "active"), ((string?)own["status"], (string?)other["status"]));
        Assert.Null(Fake.Pay(open));
        Assert.All([reader.Email, FindCustomer(reader)], word => Assert.Empty(Collections.FindWord(Site.Data, word)));
    }

    [Fact]
    public async Task Checkouts_are_limited_per_client_and_per_site()
    {
        await Site.AdvanceAsync(TimeSpan.FromHours(1));
        var before = Fake.Writes;
        Assert.Equal(400, await PostAsync(CreateReader(), Donate, ("amount", "0.50")));
        foreach (var (number, allowed) in ((int[])[10, 10, 10, 0]).Index())
        {
            var client = CreateReader();
            client.Browser.Http.DefaultRequestHeaders.Add("X-Forwarded-For", $"203.0.113.{number + 1}");
            for (var attempt = 0; attempt <= allowed; attempt++)
                Assert.Equal(attempt < allowed ? 302 : 429, await PostAsync(client, Donate, ("amount", "1")));
        }
        Assert.Equal(before + 30, Fake.Writes);
        await Site.AdvanceAsync(TimeSpan.FromHours(1));
    }

    [Fact]
    public async Task A_restore_keeps_grants_and_erasures_and_catches_up_with_Stripe()
    {
        var (granted, erased, leaves) = (CreateReader(), CreateReader(), await SubscribeAsync());
        await granted.GrantAsync(MemberSite.Tier);
        await erased.GrantAsync(MemberSite.Tier);
        var (folder, erasedUrl) = (
            Path.Combine(Site.Folder, "members"),
            "/api/members/" + (await erased.ReadAsync())["id"]
        );
        Assert.Equal(0, (await CommandLine.RunAsync(Site, "backup", folder)).ExitCode);
        var late = await SubscribeAsync();
        Fake.Change(FindSubscription(leaves), "customer.subscription.deleted", new { status = "canceled" });
        await Fake.DeliverAsync();
        await using var copy = new OneProcessSite();
        Fake.Configure(copy.Settings);
        copy.Settings["ConnectionStrings__Smtp"] = Site.Relay.Connection;
        await copy.InitializeAsync();
        copy.SkipTime(Site.Now - copy.Now + TimeSpan.FromSeconds(1));
        var writes = Fake.Writes;

        Assert.Equal(0, (await CommandLine.RunAsync(copy, "restore", folder)).ExitCode);
        Assert.Equal(204, (await ApiCall.SendAsync(copy, "DELETE " + erasedUrl)).Status);
        Assert.Equal(0, (await CommandLine.RunAsync(copy, "restore", folder, "--continue")).ExitCode);

        Assert.Equal(404, (await ApiCall.SendAsync(copy, "GET " + erasedUrl)).Status);
        Assert.Equal(
            ("Api", null, null),
            (await FindOriginAsync(granted), await FindOriginAsync(leaves), await FindOriginAsync(late))
        );
        using var desk = await NewsroomClient.CreateAsync(copy, "administrator");
        using var returned = new TestMember(copy, Site.Relay, late.Email);
        await returned.SignInAsync();
        Assert.Equal(
            503,
            await PostAsync(returned, "/_account/join", ("tier", MemberSite.Tier), ("interval", "month"))
        );
        Assert.Contains("on hold", await desk.GetPageAsync(Desk));
        await desk.SubmitAsync("/newsroom/newsletters/release");
        Assert.Equal("Stripe", await FindOriginAsync(late));
        Assert.Equal(writes, Fake.Writes);

        async Task<string?> FindOriginAsync(TestMember reader)
        {
            await copy.SettleAsync();
            return (await ApiCall.SendAsync(copy, "POST /api/members/search", new { reader.Email }))[
                "0.grants.0.origin"
            ];
        }
    }

    [Fact, Trait("level", "all")]
    public async Task MongoDB_stores_sessions_grants_gifts_subscriptions_and_donations()
    {
        var mongo = new MemberSite();
        await using var store = await StoreSite.StartAsync(mongo, "mongodb");
        await MemberSite.AddOffersAsync(mongo);
        using var reader = await TestMember.CreateAsync(mongo, mongo.Relay, MemberSite.Tier);
        using var desk = await NewsroomClient.CreateAsync(mongo, "administrator");

        await reader.GiveAsync(await store.PublishAsync("ferry"));
        await ApiCall.SendAsync(mongo, $"DELETE /api/members/{(await reader.ReadAsync())["id"]}/grants/supporter");
        foreach (
            var tab in await Task.WhenAll(
                reader.CheckOutAsync(),
                reader.CheckOutAsync(),
                reader.Browser.SubmitAsync(Donate, ("amount", "20"))
            )
        )
            mongo.Stripe.Pay(tab);
        await mongo.Stripe.DeliverAsync();

        Assert.Matches("revenue a month €5 .* in all €20 .*" + reader.Email, ToWords(await desk.GetPageAsync(Desk)));
        Assert.Equal(
            reader.Email,
            (await ApiCall.SendAsync(mongo, "GET /api/members?tier=supporter&status=paying"))["members.0.email"]
        );
        mongo.Stripe.Dispute(mongo.Stripe.List("subscription")[0]);
        await mongo.Stripe.DeliverAsync();
        Assert.Matches("Disputed.*" + reader.Email, ToWords(await desk.GetPageAsync(Desk + "/attention")));
        Assert.Equal(200, await PostAsync(reader, Me + "/erase"));
        Assert.Single(mongo.Stripe.List("subscription", "status", "canceled"));
    }

    private async Task<TestMember> SubscribeAsync()
    {
        var reader = await SignInAsync();
        Fake.Pay(await reader.CheckOutAsync());
        await Fake.DeliverAsync();
        return reader;
    }

    private string FindCustomer(TestMember reader) =>
        (string)Assert.Single(Fake.List("customer", "email", reader.Email))["id"]!;

    private JsonObject FindSubscription(TestMember reader) =>
        Assert.Single(Fake.List("subscription", "customer", FindCustomer(reader)));

    private async Task<decimal> ReadFigureAsync(string label)
    {
        using var desk = await OpenDeskAsync();
        return decimal.Parse(
            Regex.Match(ToWords(await desk.GetPageAsync(Desk)), label + @" €?([\d.]+)").Groups[1].Value,
            CultureInfo.InvariantCulture
        );
    }
}
