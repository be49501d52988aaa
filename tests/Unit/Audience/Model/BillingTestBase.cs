using System.Text.Json.Nodes;
using Broadsheet.Clients.Audience;
using Broadsheet.Tests.EndToEnd.Members;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience.Model;

/// <summary>Gives each test a <see cref="BillingSite"/> of its own.</summary>
public abstract class BillingTestBase : IAsyncLifetime
{
    protected const string Ada = "ada@example.org";

    private protected BillingSite Shop { get; private set; } = null!;

    private protected ModelSite Site => Shop.Site;

    protected FakeStripeApi Fake => Shop.Stripe;

    public async ValueTask InitializeAsync() => Shop = await BillingSite.StartAsync();

    public async ValueTask DisposeAsync()
    {
        await Shop.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    protected async Task AssertStateAsync(string tiers, params DiscrepancyKind[] listed)
    {
        Assert.Equal(tiers, await Shop.ReadTiersAsync(Ada));
        Assert.Equal(listed, (await Shop.ListAttentionAsync()).Select(found => found.Kind));
    }

    protected JsonObject AddPayer(string? email, string product = BillingSite.GhostProduct) =>
        Fake.AddSubscription(Fake.AddCustomer(email), product);

    protected Task<MemberImportReport> ImportPayerAsync(JsonObject subscription) =>
        Shop.ImportAsync($"{BillingSite.Header}{Ada},true,,{subscription["customer"]},Supporter");
}
