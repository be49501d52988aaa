using Broadsheet.Newsroom.Mail.Dns;
using Xunit;

namespace Broadsheet.Tests.Unit.Newsroom;

public sealed class SenderRecordTests
{
    [Theory]
    [InlineData(DnsStatus.Found, "V=SPF1  mx ~all", "site-verification=1")]
    [InlineData(DnsStatus.Found, "v=spf1 redirect=all.example")]
    [InlineData(DnsStatus.Missing, "v=spf10 mx", "spf2.0/pra mx")]
    [InlineData(DnsStatus.Wrong, "v=spf1 mx ~all", "v=spf1 a ~all")]
    [InlineData(DnsStatus.Wrong, "v=spf1 mx +all")]
    [InlineData(DnsStatus.Wrong, "v=spf1 -all")]
    [InlineData(DnsStatus.Wrong, "v=spf1")]
    public async Task SPF_needs_one_record_that_allows_some_senders(DnsStatus status, params string[] records) =>
        Assert.Equal(status, (await JudgeSpfAsync(records)).Status);

    [Theory]
    [InlineData("include:YOUR-PROVIDER ~all", "syntax", "include:YOUR-PROVIDER")]
    [InlineData("include: mail.example ~all", "syntax", "include:")]
    [InlineData("ip:192.0.2.1 ~all", "syntax", "ip:192.0.2.1")]
    [InlineData("ip4:192.0.2 ~all", "syntax", "ip4:192.0.2")]
    [InlineData("ip4:192.0.2.0/33 ~all", "syntax", "ip4:192.0.2.0/33")]
    [InlineData("mx ~all oops", "syntax", "oops")]
    [InlineData("redirect=all.example redirect=all.example", "syntax", "redirect=all.example")]
    [InlineData("include:broken.example ~all", "syntax", "mx/")]
    [InlineData("include:empty.example ~all", "include", "empty.example")]
    [InlineData("include:loop.example ~all", "lookups", null)]
    [InlineData("include:nine.example mx ~all", "lookups", null)]
    public async Task A_permanent_error_of_SPF_is_named_with_its_term(string terms, string fault, string? term)
    {
        var finding = await JudgeSpfAsync("v=spf1 " + terms);

        Assert.Equal((DnsStatus.Wrong, fault, term), (finding.Status, finding.Fault, finding.Term));
    }

    [Theory]
    [InlineData("ip4:192.0.2.0/24 ip6:2001:db8::/32 a/24//64 mx:mail.example. -all", DnsStatus.Found)]
    [InlineData("include:nine.example ip4:192.0.2.1 ~all", DnsStatus.Found)]
    [InlineData("exists:%{i}._spf.%{d} include:%{ir}.v.example exp=why.example other=x ~all", DnsStatus.Found)]
    [InlineData("mx -all include:empty.example redirect=empty.example", DnsStatus.Found)]
    [InlineData("include:open.example ~all", DnsStatus.Wrong)]
    [InlineData("-include:open.example mx ~all", DnsStatus.Found)]
    [InlineData("include:silent.example ~all", DnsStatus.Unanswered)]
    public async Task SPF_is_read_as_a_receiver_reads_it(string terms, DnsStatus status) =>
        Assert.Equal(status, (await JudgeSpfAsync("v=spf1 " + terms)).Status);

    [Theory]
    [InlineData(DnsStatus.Found, "v=DKIM1; k=rsa; p=Ab Cd==;")]
    [InlineData(DnsStatus.Found, "p = AbCd==")]
    [InlineData(DnsStatus.Missing, "v=spf1 -all")]
    [InlineData(DnsStatus.Wrong, "v=DKIM1; p=")]
    [InlineData(DnsStatus.Wrong, "v=DKIM1; p=abcd==")]
    [InlineData(DnsStatus.Wrong, "v=DKIM1; k=ed25519; p=AbCd==")]
    public void DKIM_needs_the_sites_key(DnsStatus status, string record) =>
        Assert.Equal(status, SenderRecordRules.JudgeDkim("example.org", [record], "AbCd==").Status);

    [Theory]
    [InlineData(DnsStatus.Found, "v=DMARC1;p=Reject; rua=mailto:a@example.org")]
    [InlineData(DnsStatus.Missing, "p=none; v=DMARC1")]
    [InlineData(DnsStatus.Wrong, "v=DMARC1; sp=none")]
    [InlineData(DnsStatus.Wrong, "v=DMARC1; p=none", "v=DMARC1; p=reject")]
    public void DMARC_needs_one_policy(DnsStatus status, params string[] records) =>
        Assert.Equal(status, SenderRecordRules.JudgeDmarc("example.org", records).Status);

    private static Task<DnsFinding> JudgeSpfAsync(params string[] records) =>
        new SpfCheck(name =>
            Task.FromResult<IReadOnlyList<string>?>(
                name switch
                {
                    "example.org" => records,
                    "all.example" => ["v=spf1 ip4:192.0.2.1 -all"],
                    "broken.example" => ["v=spf1 mx/ -all"],
                    "loop.example" => ["v=spf1 include:loop.example -all"],
                    "nine.example" => ["v=spf1 " + string.Join(' ', Enumerable.Repeat("include:all.example", 9))],
                    "open.example" => ["v=spf1 +all"],
                    "silent.example" => null,
                    _ => [],
                }
            )
        ).JudgeAsync("example.org", null);
}
