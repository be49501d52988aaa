using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>All-in-one with a relay and a fake of Stripe.</summary>
public sealed class MemberSite : OneProcessSite
{
    public const string Tier = "supporter";

    public ScriptedRelay Relay { get; } = new();

    public FakeStripe Stripe { get; private set; } = null!;

    /// <summary>Adds the tier, at 5 EUR a month or 48 EUR a year, and donations to a running site.</summary>
    public static async Task AddOffersAsync(TestSite site)
    {
        var tier = new
        {
            id = Tier,
            name = "Supporter",
            currency = "EUR",
            monthlyPrice = 500,
            yearlyPrice = 4800,
        };
        var reply = await ApiCall.SendAsync(
            site,
            "PATCH /api/site/settings",
            new { tiers = new[] { tier }, donationCurrency = "EUR" }
        );
        Assert.True(reply.Status == 200, reply.Text);
        await site.ExpectAsync("the tier", async () =>
            (await site.GetTextAsync("/_account/join")).Contains("Supporter")
        );
    }

    /// <inheritdoc />
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        Relay.Dispose();
        if (Stripe is not null)
            await Stripe.DisposeAsync();
    }

    /// <inheritdoc />
    protected override async Task StartAsync()
    {
        Stripe = await FakeStripe.StartAsync(this);
        Stripe.Configure(Settings);
        Settings["ConnectionStrings__Smtp"] = Relay.Connection;
        Settings["Audience__CheckoutsPerHour"] = "30";
        await base.StartAsync();
    }
}
