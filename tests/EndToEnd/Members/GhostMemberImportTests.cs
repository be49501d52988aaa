using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>Ghost's tiers and members move in.</summary>
public sealed class GhostMemberImportTests(MemberSite site) : MemberTestBase(site)
{
    private const string Export = """
        {"db":[{"data":{"products":[
          {"id":"1","name":"Free","slug":"free","type":"free"},
          {"id":"2","name":"Gold","slug":"gold","type":"paid","active":1,"currency":"usd","monthly_price":900},
          {"id":"3","name":"Old","slug":"paid","type":"paid","active":false,"currency":"usd","monthly_price":300}],
          "stripe_products":[{"product_id":"2","stripe_product_id":"prod_gold"}]}}]}
        """;

    [Fact, Trait("level", "quick")]
    public async Task An_import_keeps_opt_outs_paid_time_tiers_and_gifts_and_sends_no_mail()
    {
        using var letter = await TestNewsletter.CreateAsync(Site);
        var (desk, at) = (letter.Desk, letter.GetAddress(""));
        var list = (
            "members",
            $"""
            email,subscribed_to_emails,complimentary_plan,stripe_customer_id,tiers,gift_id
            pays{at},true,,{Subscribe(new { })},Gold,
            quiet{at},false,,{Subscribe(new { })},Gold,
            leaves{at},true,,{Subscribe(new { cancel_at_period_end = true })},Gold,
            owes{at},true,,{Subscribe(new { status = "unpaid" })},Gold,
            lost{at},true,,cus_unknown,Gold,
            friend{at},true,true,,Old,
            gifted{at},true,,,Gold,g1
            dead{at},true,,,,
            """
        );
        // Invoices precede their members, and the site has imported the list as a newsletter's before.
        await Site.Stripe.DeliverAsync();
        await letter.ImportAsync($"email,subscribed\nquiet{at},false");
        var checkout = await (await SignInAsync("leaves" + at)).CheckOutAsync();
        var (writes, mails) = (Site.Stripe.Writes, Site.Relay.Messages.Count);
        Assert.Contains("not Ghost's content export", await UploadAsync("/tiers", ("export", "[]")));
        await UploadAsync("/tiers", ("export", Export));
        var offers = await Site.GetTextAsync("/_account/join");
        Assert.Contains("$9 a month", ToWords(offers));
        Assert.DoesNotMatch(@"\$3|>Old<", offers);
        const string Counts = "Added: 8. With a Stripe customer: 5. With a free tier or gift: 2. Known already: 0.";
        Assert.Contains(Counts + " Left out: 0. You gave no list of disabled addresses", await UploadAsync("", list));
        Assert.Empty(Collections.FindWord(Site.Data, "pays" + at));

        Assert.Contains(
            Counts,
            await UploadAsync("", list, ("bounced", $"email\ndead{at}"), ("import", "true"), ("newsletter", letter.Id))
        );

        // The one write closes the checkout of a member who pays already.
        Assert.Null(Site.Stripe.Pay(checkout));
        Assert.Equal((writes + 1, mails), (Site.Stripe.Writes, Site.Relay.Messages.Count));
        var found = await Task.WhenAll(
            "pays quiet leaves owes lost friend gifted dead".Split().Select(name => CreateReader(name + at).ReadAsync())
        );
        Assert.Equal(
            "gold,gold,gold,,,paid-tier,gold,",
            string.Join(',', found.Select(member => member["grants.0.tier"]))
        );
        Assert.Equal(found[2]["subscriptions.0.periodEnd"], found[2]["grants.0.end"]);
        Assert.Null(found[5]["grants.0.end"]);
        Assert.NotNull(found[6]["grants.0.end"]);
        Assert.Contains(",true,", await letter.FindReaderAsync("pays"));
        Assert.Contains(",false,", await letter.FindReaderAsync("quiet"));
        Assert.Contains(",false,,Bounce", await letter.FindReaderAsync("dead"));
        // The site is shared, so each list may begin with the members of other tests.
        var lists = (await desk.GetPageAsync(Desk + "/attention")).Split("<h2>").Select(ToWords).ToList();
        Assert.Contains(" owes" + at, lists.Find(list => list.StartsWith("Overdue", StringComparison.Ordinal)));
        Assert.Contains(" lost" + at, lists.Find(list => list.Contains("account and mode.")));
        Assert.Equal("members paid gold", await (await SignInAsync("quiet" + at)).ReadLevelsAsync());

        await desk.SubmitAsync($"{Desk}/{found[5]["id"]}/revoke?tier=paid-tier&origin=Import");
        await desk.SubmitAsync($"{Desk}/{found[6]["id"]}/erase");
        Assert.Contains("Known already: 8", await UploadAsync("", list, ("import", "true")));
        Assert.Null((await CreateReader("friend" + at).ReadAsync())["grants.0"]);
        Assert.Null(await letter.FindReaderAsync("gifted"));

        async Task<string> UploadAsync(string path, params (string Name, string Text)[] fields)
        {
            using var form = new MultipartFormDataContent();
            foreach (var (name, text) in fields)
                if (name is "import" or "newsletter")
                    form.Add(new StringContent(text), name);
                else
                    form.Add(new StringContent(text), name, "file");
            using var response = await desk.Http.PostAsync($"{Desk}/import{path}", form);
            await Site.SettleAsync();
            return ToWords(await response.Content.ReadAsStringAsync());
        }
    }

    private string Subscribe(object fields)
    {
        var customer = Site.Stripe.AddCustomer(null);
        Site.Stripe.Change(Site.Stripe.AddSubscription(customer, "prod_gold"), "customer.subscription.updated", fields);
        return customer;
    }
}
