using Broadsheet.Audience.Members;
using Broadsheet.Site.Members;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

public sealed class GhostMemberCsvTests
{
    private const string Header = "email,subscribed_to_emails,complimentary_plan,stripe_customer_id,deleted_at,tiers\n";

    private static readonly TierOptions[] Tiers =
    [
        new() { Id = "gold", Name = "Gold" },
        new() { Id = "both", Name = "Print, web" },
    ];

    [Theory]
    [InlineData("a@b.example,TRUE,TRUE,,,\"Print, web\"", "both")]
    [InlineData("a@b.example,true,true,cus_1,,gold", "gold")]
    [InlineData("a@b.example,true,,cus_1,,Gold", "")]
    public void Only_a_tier_that_is_not_paid_at_Stripe_is_given(string row, string tiers) =>
        Assert.Equal(
            tiers,
            string.Join(' ', Assert.Single(Read(row).Members).Terms.Grants.Select(grant => grant.Tier))
        );

    [Theory]
    [InlineData("nobody,true,,,,", "e-mail address")]
    [InlineData("a@b.example,perhaps,,,,", "true, false or empty")]
    [InlineData("a@b.example,true,,auto,,", "cus_123")]
    [InlineData("a@b.example,true,,cus_1,,", "earlier line")]
    [InlineData("a@b.example,true,true,,,", "name the complimentary")]
    [InlineData("a@b.example,true,,,,Silver", "no tier of that name")]
    [InlineData("a@b.example,true", "2 cells")]
    public void An_unclear_row_is_left_out_with_its_line_and_reason(string row, string words)
    {
        var list = Read("first@b.example,true,,cus_1,,\ndeleted@b.example,true,,,2026-01-01T00:00:00.000Z,\n" + row);
        Assert.Equal("first@b.example", Assert.Single(list.Members).Email);
        Assert.Matches("^Line 4: .*" + words, Assert.Single(list.Rejected));
    }

    [Theory]
    [InlineData("")]
    [InlineData("email\na@b.example")]
    public void Another_file_is_rejected(string text) =>
        Assert.Contains("no column", GhostMemberCsv.Read(text, Tiers).Problem!.Detail);

    [Theory]
    [InlineData("sep=,\n")]
    [InlineData("Members\n\n")]
    public void Lines_above_the_header_are_skipped(string top) =>
        Assert.Single(GhostMemberCsv.Read(top + Header + "a@b.example,true,,,,", Tiers).Value!.Members);

    private static GhostMemberCsv Read(string rows) => GhostMemberCsv.Read(Header + rows, Tiers).Value!;
}
