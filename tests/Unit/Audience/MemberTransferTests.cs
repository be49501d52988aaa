using System.Text;
using Broadsheet.Audience.Desk;
using Broadsheet.Audience.Members;
using Broadsheet.Contracts;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.Unit.Audience.Model;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

/// <summary>Members move in and out.</summary>
public sealed class MemberTransferTests : BillingTestBase
{
    private const string Header = "id,created_at," + BillingSite.Header;

    private const string Rehearsal =
        Header
        + """
            1,2020-01-01,quits@a.example,true,,,
            2,2020-01-02,returns@a.example,false,,,
            3,2020-01-03,gains@a.example,true,,,
            4,2020-01-04,loses@a.example,true,true,,Patron
            5,2020-01-05,moves@a.example,true,true,,Patron
            6,2020-01-06,deleted@a.example,true,true,,Patron
            """;

    private const string Final =
        Header
        + """
            1,2020-01-01,quits@a.example,false,,,
            2,2020-01-02,returns@a.example,true,,,
            3,2020-01-03,gains@a.example,true,true,,Supporter
            4,2020-01-04,loses@a.example,true,,,
            5,2020-01-05,moved@a.example,true,true,,Patron
            """;

    [Fact]
    public async Task A_rehearsal_and_a_final_import_give_the_state_of_the_final_one_alone()
    {
        await using var direct = await BillingSite.StartAsync();
        await direct.ImportAsync(Final);
        await Shop.ImportAsync(Rehearsal);
        var before = await DescribeAsync(Shop);

        var report = await Shop.ImportAsync(Final, isFinal: true, isDryRun: true);
        Assert.Equal((0, 3, 1), (report.Added, report.Updated, report.Missing));
        Assert.Equal(before, await DescribeAsync(Shop));
        await Shop.ImportAsync(Final, isFinal: true);

        Assert.Equal(await DescribeAsync(direct), await DescribeAsync(Shop));
        Assert.Equal(5, (await Shop.ImportAsync(Final, isFinal: true)).Skipped);
        Assert.Empty(Site.Relay.Messages);
    }

    [Theory]
    [InlineData(Final, false)]
    [InlineData(Header, true)]
    [InlineData(Final + "\n6,2020-01-06,deleted@a.example,perhaps,true,,Patron", true)]
    [InlineData(Header + "6,2024-04-04,stranger@a.example,true,,,", false)]
    public async Task A_partial_faulty_or_unrelated_list_takes_nothing_from_those_it_lacks(string file, bool isFinal)
    {
        await Shop.ImportAsync(Rehearsal);

        await Shop.ImportAsync(file, isFinal);

        Assert.Equal("patron", await Shop.ReadTiersAsync("deleted@a.example"));
    }

    [Fact]
    public async Task A_final_import_keeps_what_readers_have_done_here()
    {
        await Shop.ImportAsync(Rehearsal);
        await Site.UnsubscribeAsync((await Site.FindReaderAsync("loses@a.example"))!.Token, "morning");
        await Site.MoveAsync("gains@a.example", Ada);

        await Shop.ImportAsync(Final, isFinal: true);

        Assert.False((await Site.FindReaderAsync("loses@a.example"))!.Gets("morning"));
        Assert.Null((await Site.FindReaderAsync("gains@a.example"))!.Email);
        await AssertStateAsync("supporter");
    }

    [Fact]
    public async Task An_erased_member_does_not_return_under_a_new_address()
    {
        await Shop.ImportAsync(Rehearsal);
        await Shop.EraseAsync("moves@a.example");

        await Shop.ImportAsync(Final, isFinal: true);

        Assert.Null(await Site.FindReaderAsync("moved@a.example"));
    }

    [Fact]
    public async Task A_payer_with_a_new_address_before_the_final_import_is_sold_nothing_and_gets_the_tier()
    {
        var file = $"{Header}1,2020-01-01,old@a.example,true,,{AddPayer(Ada)["customer"]},Supporter";
        await Shop.ImportAsync(file);
        Assert.Equal(AccountNotice.Unmatched, (await Shop.OrderAsync(Ada))!.Refusal);

        await Shop.ImportAsync(file.Replace("old@a.example", Ada), isFinal: true);

        await AssertStateAsync("supporter");
        Assert.True((await Site.FindReaderAsync(Ada))!.Gets("morning"));
        Assert.Equal("", await Shop.ReadTiersAsync("old@a.example"));
    }

    [Fact]
    public async Task Accounts_follow_their_ids_when_one_member_takes_anothers_address()
    {
        await Shop.ImportAsync(Rehearsal);
        var first = (await Shop.FindAsync("loses@a.example"))!.Id;
        var second = (await Shop.FindAsync("moves@a.example"))!.Id;
        var file = Rehearsal.Replace("moves@", "moved@").Replace("loses@", "moves@");

        Assert.Contains("Import again", Assert.Single((await Shop.ImportAsync(file, isFinal: true)).Rejected));
        Assert.Equal("patron", await Shop.ReadTiersAsync("loses@a.example"));
        await Shop.ImportAsync(file, isFinal: true);

        Assert.Equal(first, (await Shop.FindAsync("moves@a.example"))!.Id);
        Assert.Equal(second, (await Shop.FindAsync("moved@a.example"))!.Id);
    }

    [Fact]
    public async Task The_dry_run_names_a_tier_that_is_neither_paid_nor_complimentary()
    {
        var report = await Shop.ImportAsync(Rehearsal + $"\n7,,{Ada},true,,,Patron", isDryRun: true);

        Assert.StartsWith("Line 8: its tier is neither", Assert.Single(report.Remarks));
    }

    [Fact]
    public async Task Another_site_reads_the_export_back_with_grants_and_customers()
    {
        await Shop.ImportAsync(Rehearsal);
        await Shop.BuyAsync(Ada, "patron.year");
        await Shop.Desk.LinkAsync(Fake.AddCustomer(null), Ada);
        var formula = await Shop.JoinAsync("=sum@example.org");
        await Site.Get<MemberDesk>().GrantAsync(formula.Id, new("patron", Site.Time.Now().AddDays(9), GrantOrigin.Api));
        await using var other = await BillingSite.StartAsync();
        other.Site.StripeSettings.ApiUrl = Fake.Origin;
        foreach (var site in new[] { Site, other.Site })
            site.Settings.Tiers[1].Name = "=Print, \"web\"";

        var file = await ExportAsync(Shop);
        Assert.Empty((await other.ImportAsync(file)).Rejected);

        Assert.DoesNotMatch(",\"?=", file);
        Assert.Equal("patron", await other.ReadTiersAsync(Ada));
        Assert.Equal(ListRows(file), ListRows(await ExportAsync(other)));

        static IEnumerable<string> ListRows(string csv) =>
            csv.Split("\r\n").Select(row => row.Split(',', 2)[^1]).Order();
    }

    [Theory]
    [InlineData(null, null, null, 131)]
    [InlineData("@a.example", null, null, 130)]
    [InlineData(null, "patron", null, 65)]
    [InlineData("1", "patron", "granted", 20)]
    [InlineData(null, null, "free", 65)]
    [InlineData(null, null, "paying", 1)]
    public async Task Paging_lists_each_selected_member_once(string? email, string? tier, string? status, int count)
    {
        string[] tiers = ["Patron", ""];
        await Shop.ImportAsync(
            Header
                + string.Join(
                    '\n',
                    Enumerable
                        .Range(0, 130)
                        .Select(number => $",202{number / 110}-01-01,{number}@a.example,true,,,{tiers[number % 2]}")
                )
        );
        FakeStripeApi.GetItem(AddPayer("0@a.example"))["price"]!["unit_amount"] = 0;
        await Shop.BuyAsync(Ada);
        var ids = new List<string>();
        string? after = null;

        do
        {
            var page = (await Site.Get<MemberDirectory>().ListAsync(new(email, tier, status, after))).Value!;
            ids.AddRange(page.Members.Select(member => member.Id));
            after = page.Next;
        } while (after is not null);

        Assert.Equal((count, count), (ids.Count, ids.Distinct().Count()));
    }

    private static async Task<string> ExportAsync(BillingSite shop)
    {
        using var file = new MemoryStream();
        await shop.Site.Get<MemberExport>().WriteAsync(file, default);
        return Encoding.UTF8.GetString(file.ToArray());
    }

    private static Task<string[]> DescribeAsync(BillingSite shop) =>
        Task.WhenAll(
            "quits returns gains loses moves moved deleted"
                .Split()
                .Select(name => name + "@a.example")
                .Select(async email =>
                    $"{email} {await shop.ReadTiersAsync(email)} "
                    + $"{(await shop.Site.FindReaderAsync(email))?.Gets("morning") == true}"
                )
        );
}
