using System.Globalization;
using Broadsheet.Audience.Lists;
using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;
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
        var list = Read(text);

        Assert.Equal(
            [("a@x.org", true), ("b@x.org", false)],
            list.Entries.Select(row => (row.Key, Describe(row.Value) == "yes")).Order()
        );
        Assert.Empty(list.Rejected);
    }

    [Theory]
    [InlineData("Ada Berg <a@x.org>\nb@x.org")]
    [InlineData("<a@x.org>\nb@x.org <b@x.org>")]
    [InlineData("email,status\n\"Berg, Ada <a@x.org>\",active\nBo <b@x.org>,active")]
    [InlineData("\"Berg, Ada\" <a@x.org>\n\"Bo Lind\" <b@x.org>")]
    public void An_address_may_follow_a_name_as_in_an_address_book(string text)
    {
        var list = Read(text);

        Assert.Equal(["a@x.org", "b@x.org"], list.Entries.Keys.Order());
        Assert.Empty(list.Rejected);
    }

    [Fact]
    public void A_row_without_an_address_or_with_unclear_consent_is_named_by_its_line()
    {
        var list = Read("email,subscribed\na@x,true\nb@x.org,WAHR\nc@x.org,true");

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
        var list = Read("email,name,unsubscribed\na@x.org,Jo,,true");

        Assert.Empty(list.Entries);
        Assert.StartsWith("Line 2: the column “unsubscribed”", Assert.Single(list.Rejected));
    }

    [Theory]
    [InlineData("", "no e-mail address")]
    [InlineData("name\nAda", "no e-mail address")]
    [InlineData("email,name\na@x.org,A\nb@x.org,\"B", "Line 3 has a quotation mark")]
    [InlineData("a@x.org\n\"Bo\" <b@x.org>,unsubscribed", "Line 2 has a quotation mark")]
    [InlineData("status,email\nactive,a@x.org\nunsubscribed,\"Bo\" <b@x.org>", "Line 3 has a quotation mark")]
    public void A_file_that_is_no_list_is_rejected(string text, string words) =>
        Assert.Contains(words, ReaderCsv.Read(text).Problem!.Detail);

    [Theory]
    [InlineData("=1+1@x.org", "'=1+1@x.org,")]
    [InlineData("-a@x.org", "'-a@x.org,")]
    [InlineData("'t-hooft@x.org", "'t-hooft@x.org,")]
    public void An_exported_address_is_no_formula_and_is_imported_as_it_was(string address, string start)
    {
        var row = ReaderCsv.WriteRow(
            Reader.Create(address, "en", default).Choose([Choice.Yes("daily", ConsentOrigin.Link, default)], default)
        );

        Assert.StartsWith(start, row);
        Assert.Equal("yes", Describe(Read(ReaderCsv.Header + row).Entries[address]));
    }

    [Theory]
    [InlineData("opt_in,status", "true,pending", "")]
    [InlineData("opt_in,status", "true,inactive", "no")]
    [InlineData("opt_in,status", "true,dormant", null)]
    [InlineData("state", "cancelled", "no")]
    [InlineData("state", "Ohio", "yes")]
    [InlineData("subscription_status", "awaiting_confirmation", null)]
    [InlineData("Email Marketing Consent", "NEVER_SUBSCRIBED", "")]
    [InlineData("SuppressionReason", "SpamComplaint", "noComplaint")]
    [InlineData("Reason", "BOUNCE", "Bounce")]
    [InlineData("Reason", "Likes the crossword", "yes")]
    [InlineData("confirmed_at", "", "")]
    [InlineData("status", "archived", "no")]
    [InlineData("status", "complained", "noComplaint")]
    [InlineData("status", "", null)]
    [InlineData("consent", "", "")]
    [InlineData("CLEAN_TIME", "2025-02-03 09:00:00", "Bounce")]
    [InlineData("UNSUB_TIME", "0000-00-00 00:00:00", "yes")]
    [InlineData("UNSUB_TIME", "last spring", "no")]
    [InlineData("subscribed,newsletters,suppression", "true,daily-2 sport,", "")]
    [InlineData("subscribed,newsletters,suppression", "true,daily sport,", "yes")]
    [InlineData("subscribed,newsletters,suppression", "false,,Bounce", "Bounce")]
    public void A_row_is_a_yes_only_if_no_column_speaks_against_it(string names, string cells, string? reading) =>
        Assert.Equal(
            reading,
            Read($"email,{names}\na@x.org,{cells}").Entries.Values.Select(Describe).SingleOrDefault()
        );

    [Theory]
    [InlineData("unsubscribed_members_export.csv", "no")]
    [InlineData("nonsubscribed_email_audience_export_1.csv", "")]
    [InlineData("without-unsubscribed.csv", "")]
    [InlineData("subscribed_members_export.csv", "")]
    [InlineData("cleaned_members_export_1.csv", "Bounce")]
    [InlineData("cleaned-up.csv", "")]
    public void The_name_of_a_file_can_keep_its_rows_out_but_subscribes_nobody(string name, string reading) =>
        Assert.Equal(reading, Describe(Read("Ada Berg <a@x.org>", new() { FileName = name }).Entries["a@x.org"]));

    [Theory]
    [InlineData("2024-02-01 10:00:00", "", "2024-02-01")]
    [InlineData("01/02/2024", "25/12/2024", "2024-02-01")]
    [InlineData("01/02/2024", "12/25/2024", "2024-01-02")]
    [InlineData("01/02/2024", "", null)]
    [InlineData("01.02.2024", "", "2024-02-01")]
    [InlineData("45323.5", "", "2024-02-01")]
    [InlineData("2024", "", null)]
    [InlineData("1 Feb", "", null)]
    [InlineData("2999-01-01", "", null)]
    public void The_time_of_consent_is_kept_unless_it_is_unclear(string cell, string other, string? day)
    {
        var list = Read($"email,CONFIRM_TIME\na@x.org,{cell}\nb@x.org,{other}");
        Assert.Equal(
            day,
            list.Entries["a@x.org"].Choices[0].Time?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)
        );
        Assert.Equal(day is null ? 1 : 0, list.UnclearTimes);
    }

    [Fact]
    public void An_administrator_chooses_the_address_column_and_the_meaning_of_values()
    {
        const string Text = "Werber,Leser,Einwilligung\nz@x.org,a@x.org,ja\nz@x.org,b@x.org,nein";
        Assert.Contains("exactly one column", Assert.Single(Read(Text).Rejected));
        var mapping = new ListMapping { Roles = { [0] = ColumnRole.Ignored, [2] = ColumnRole.Status } };
        Assert.Empty(Read(Text, mapping).Entries);

        foreach (var value in Read(Text, mapping).DescribeColumns()[2].Values)
            mapping.Values[value.Key] = value.Text == "ja" ? RowStatus.Subscribed : RowStatus.OptedOut;
        Assert.Equal(["yes", "no"], Read(Text, mapping).Entries.Values.Select(Describe));
    }

    [Fact]
    public void An_unread_column_with_a_no_is_pointed_out() =>
        Assert.Equal(["Wants news"], Read("email,Wants news\na@x.org,no").ListDoubtfulColumns());

    [Fact]
    public void A_column_of_few_values_is_pointed_out_in_any_language_and_one_of_names_is_not()
    {
        string[] statuses = ["فعال", "لغو اشتراک"];
        var rows = "abcdefgh".Select((name, at) => $"{name}@x.org,{name},{statuses[at % 2]}");

        Assert.Equal(["وضعیت"], Read("email,نام,وضعیت\n" + string.Join('\n', rows)).ListDoubtfulColumns());
    }

    [Theory]
    [InlineData("a@x.org\nb@x.org", true)]
    [InlineData("email,unsubscribed_at\na@x.org,\nb@x.org,2026-01-01", true)]
    [InlineData("email,opt_out\na@x.org,\nb@x.org,yes", true)]
    [InlineData("email,status\na@x.org,active\nb@x.org,cancelled", false)]
    [InlineData(ReaderCsv.Header + "a@x.org,true,daily,,2026-01-01T00:00:00Z", false)]
    public void A_file_needs_a_status_unless_each_row_has_one(string text, bool isNeeded)
    {
        var list = Read(text, new());

        Assert.Equal(isNeeded, list.NeedsFileStatus);
        Assert.Equal(isNeeded ? "" : "yes", Describe(list.Entries["a@x.org"]));
        Assert.Empty(list.ListDoubtfulColumns());
    }

    [Fact]
    public void A_partly_filled_column_is_doubtful_beside_a_status_until_it_has_a_role()
    {
        var rows = Enumerable.Range(1, 9).Select(day => $"{day}@x.org,active,2026-02-0{day},");
        var text = "email,status,Lopetti,Unused\na@x.org,active,,\n" + string.Join('\n', rows);
        Assert.Equal(["Lopetti"], Read(text).ListDoubtfulColumns());

        Assert.Empty(Read(text, new() { Roles = { [2] = ColumnRole.Ignored } }).ListDoubtfulColumns());
        var list = Read(text, new() { Roles = { [2] = ColumnRole.OptOutTime } });
        Assert.Equal("a@x.org", Assert.Single(list.Entries.Values, entry => Describe(entry) == "yes").Email);
    }

    private static ListReader Read(string text, ListMapping? mapping = null) =>
        new(
            ReaderCsv.Read(text).Value!,
            mapping ?? new() { FileStatus = RowStatus.Subscribed },
            "daily",
            new(2100, 1, 1, 0, 0, 0, TimeSpan.Zero)
        );

    private static string Describe(ReaderEntry entry) =>
        string.Concat(entry.Choices.Select(choice => choice.IsSubscribed ? "yes" : "no")) + entry.Suppression;
}
