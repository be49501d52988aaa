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
    public void SPF_needs_one_record_that_allows_some_senders(DnsStatus status, params string[] records) =>
        Assert.Equal(status, SenderRecordRules.JudgeSpf("example.org", records).Status);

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
}
