using System.Text.Json;
using Broadsheet.Audience.Payments;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Site.Addresses;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

public sealed class FormerHostTests
{
    private const string Real = "https://news.example";
    private const string Other = "https://other.example";

    [Fact]
    public void Subscriptions_that_were_sold_under_a_forgotten_address_remain_the_sites_own()
    {
        var json = JsonSerializer.Serialize(
            new AddressRecord(Other) { Known = [Real, Other], Forgotten = [Real] },
            ExtensibleRecord.StoredJson
        );
        var records = new SiteRecords();
        records.Apply([
            new()
            {
                Kind = SiteRecordKinds.Address,
                Key = AddressRecord.Key,
                Json = json,
            },
        ]);
        var site = new SiteOptions { Address = Other };
        site.UseAddressRecord(records);

        Assert.True(
            StripeRecords.IsOwn(
                new Stripe.Subscription { Metadata = new() { ["broadsheet_site"] = "news.example" } },
                site
            )
        );
    }
}
