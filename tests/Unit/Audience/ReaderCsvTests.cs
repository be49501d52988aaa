using Broadsheet.Audience.Readers;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

/// <summary>Lists of readers as other systems and spreadsheets write them.</summary>
public sealed class ReaderCsvTests
{
    [Theory]
    [InlineData("id,email,name,subscribed_to_emails,deleted_at\n1,a@x.org,\"Lind, A\",true,\n2,b@x.org,,false,")]
    [InlineData("email,subscribed_to_emails,status\na@x.org,TRUE,paid\nb@x.org,,free")]
    [InlineData("email,active_subscription,email_disabled\na@x.org,false,false\nb@x.org,true,true")]
    [InlineData("\"Email Address\",OPTIN_TIME,UNSUB_TIME\na@x.org,2024-01-01,\nb@x.org,2024-01-01,2025-01-01")]
    [InlineData("Readers of May\r\n\r\nName;E-Mail;Status\r\nLind, A;A@X.org ;subscribed\r\nB;b@x.org;pending")]
    [InlineData("referrer\temail\tstatus\nz@x.org\ta@x.org\tactive\nz@x.org\tb@x.org\tcleaned")]
    [InlineData("a@x.org,Cleaned the harbour,unsubscribed-2019\nb@x.org,B,Unsubscribed")]
    [InlineData("email,subscribed\nb@x.org,no\na@x.org,yes\nB@x.org,yes")]
    [InlineData("Email,Opt-in,Paying\na@x.org,yes,no,,\nb@x.org,no,yes")]
    [InlineData("Email,Accepts Email Marketing\na@x.org,yes\nb@x.org,no")]
    public void Opt_outs_are_read_from_each_kind_of_list(string text)
    {
        var list = ReaderCsv.Read(text).Value!;

        Assert.Equal([("a@x.org", true), ("b@x.org", false)], list.Entries.Select(row => (row.Key, row.Value)).Order());
        Assert.Empty(list.Rejected);
    }

    [Fact]
    public void A_row_without_an_address_or_with_unclear_consent_is_named_by_its_line()
    {
        var list = ReaderCsv.Read("email,subscribed\na@x,true\nb@x.org,WAHR\nc@x.org,true").Value!;

        Assert.Equal(["c@x.org"], list.Entries.Keys);
        Assert.Collection(
            list.Rejected,
            line => Assert.StartsWith("Line 2: there is no", line),
            line => Assert.StartsWith("Line 3: the column “subscribed”", line)
        );
    }

    [Fact]
    public void A_row_whose_consent_may_have_slipped_into_another_column_stays_out()
    {
        var list = ReaderCsv.Read("email,name,unsubscribed\na@x.org,Jo,,true").Value!;

        Assert.Empty(list.Entries);
        Assert.StartsWith("Line 2: the column “unsubscribed”", Assert.Single(list.Rejected));
    }

    [Theory]
    [InlineData("Referrer,Subscriber\nz@x.org,a@x.org", "Several columns")]
    [InlineData("", "no e-mail address")]
    [InlineData("name\nAda", "no e-mail address")]
    [InlineData("email,name\na@x.org,A\nb@x.org,\"B", "Line 3 has a quotation mark")]
    public void A_file_that_is_no_list_is_rejected(string text, string words) =>
        Assert.Contains(words, ReaderCsv.Read(text).Problem!.Detail);

    [Theory]
    [InlineData("=1+1@x.org", "'=1+1@x.org,")]
    [InlineData("-a@x.org", "'-a@x.org,")]
    [InlineData("'t-hooft@x.org", "'t-hooft@x.org,")]
    public void An_exported_address_is_no_formula_and_is_imported_as_it_was(string address, string start)
    {
        var row = ReaderCsv.WriteRow(
            Reader.Create(address, "en", default).Choose(["daily"], ConsentOrigin.Link, default)
        );

        Assert.StartsWith(start, row);
        Assert.True(ReaderCsv.Read(ReaderCsv.Header + row).Value!.Entries[address]);
    }
}
