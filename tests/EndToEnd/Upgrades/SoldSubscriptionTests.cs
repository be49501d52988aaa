using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Upgrades;

/// <summary>Release 0.4 sells a subscription without a product in Stripe, and this build carries it on.</summary>
[Trait("level", "all"), Trait("duration", "long")]
public sealed class SoldSubscriptionTests
{
    [Fact]
    public async Task It_renews_changes_plan_and_is_cancelled()
    {
        var release = Environment.GetEnvironmentVariable("BROADSHEET_TEST_RELEASE_04");
        Assert.SkipWhen(string.IsNullOrEmpty(release), "No BROADSHEET_TEST_RELEASE_04: use tests/run --long.");
        using var relay = new ScriptedRelay();
        await using var site = new SiteWithOwnServers
        {
            AudienceProcesses = 1,
            Settings = { ["ConnectionStrings__Smtp"] = relay.Connection },
            Release = Path.GetFullPath(release),
            IsBalanced = true,
        };
        await using var stripe = await FakeStripe.StartAsync(site);
        stripe.HasManagedPayments = false;
        stripe.Configure(site.Settings);
        await site.InitializeAsync();
        await MemberSite.AddOffersAsync(site);
        using var reader = await TestMember.CreateAsync(site, relay);
        await reader.Browser.Http.GetAsync(stripe.Pay(await reader.CheckOutAsync()));
        var subscription = Assert.Single(stripe.List("subscription"));
        Assert.Empty(stripe.List("product"));
        var soldUntil = (await reader.ReadAsync())["grants.0.end"];

        site.Release = null;
        var old = site["audience"];
        await site.StartInstanceAsync("audience");
        await old.StopAsync();

        FakeStripe.GetItem(subscription)["current_period_end"] = site.Now.ToUnixTimeSeconds();
        stripe.Renew();
        await stripe.DeliverAsync();
        await site.ExpectAsync("the renewal", async () =>
            string.CompareOrdinal((await reader.ReadAsync())["grants.0.end"], soldUntil) > 0
        );
        await reader.Browser.Http.GetAsync(stripe.Pay(await reader.CheckOutAsync("year")));
        await reader.Browser.Http.GetAsync(
            await reader.Browser.SubmitAsync(await reader.Browser.SubmitAsync("/_account/me/portal"))
        );

        var member = await reader.ReadAsync();
        Assert.Single(stripe.List("subscription"));
        Assert.Equal(("supporter", "4800"), (member["grants.0.tier"], member["subscriptions.0.price.amount"]));
        Assert.Equal(member["grants.0.end"], member["subscriptions.0.cancelAt"]);
    }
}
