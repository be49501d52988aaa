using System.Net;
using System.Text;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using MimeKit;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Newsletters.TestNewsletter;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>Readers subscribe, choose, leave and erase their data.</summary>
public sealed class SubscriptionTests(MailSite site) : MailTestBase(site)
{
    [Fact]
    public async Task Only_a_site_with_a_newsletter_has_the_form_and_its_pages_stay_cached_without_cookies()
    {
        var story = await Letter.PublishAsync(new { section = "Account" });
        using var home = await Site.Reader.GetAsync("/");
        Assert.Contains($"name=\"newsletter\" value=\"{Letter.Id}\"", await home.Content.ReadAsStringAsync());
        Assert.True(home.Headers.CacheControl!.Public && !home.Headers.Contains("Set-Cookie"));
        Assert.Contains(story.Marker, await Site.GetTextAsync("/account"));
        Assert.Equal(404, await ApiCall.GetStatusAsync(Site, "/audience/readers/csv"));

        await ApiCall.SendAsync(Site, "PATCH /api/site/settings", new { newsletters = Array.Empty<object>() });

        Assert.Equal(404, await ApiCall.GetStatusAsync(Site, "/_account"));
        Assert.DoesNotContain("signup", await Site.GetTextAsync("/"));
    }

    [Fact, Trait("level", "quick")]
    public async Task A_scanner_that_opens_every_link_changes_nothing_and_one_click_unsubscribes()
    {
        await SignUpAsync("ada");
        var invitation = Assert.Single(Mails);
        await ScanAsync(invitation);
        Assert.Null(await Letter.FindReaderAsync("ada"));

        var (_, page) = await Visitor.SendFormAsync(FindLink(invitation, "confirm"));
        Assert.Contains("Your choices are saved", page);
        Assert.Equal(410, (await Visitor.SendFormAsync(FindLink(invitation, "confirm"))).Status);
        await Letter.SendAsync();
        var mail = Mails[^1];
        await ScanAsync(mail);
        Assert.Contains(",true,", await Letter.FindReaderAsync("ada"));

        Assert.Equal("List-Unsubscribe=One-Click", mail.Headers["List-Unsubscribe-Post"]);
        using var click = new MultipartFormDataContent { { new StringContent("One-Click"), "List-Unsubscribe" } };
        using var left = await Site.Reader.PostAsync(mail.Headers["List-Unsubscribe"]!.Trim('<', '>'), click);
        Assert.Equal((HttpStatusCode.OK, true), (left.StatusCode, left.Headers.CacheControl!.NoStore));
        await Letter.SendAsync();
        Assert.Equal(2, Mails.Count);
        Assert.Empty(Visitor.Cookies.GetAllCookies());
    }

    [Fact]
    public async Task Known_unknown_bounced_and_trapped_sign_ups_get_the_same_answer()
    {
        await Letter.AddReadersAsync("known", "dead");
        Site.Relay.Answer("RCPT", "550 5.1.1 no such user", Letter.GetAddress("dead"));
        await Letter.SendAsync();
        Site.Relay.Answer("", null);

        (int, string)[] answers =
        [
            await SignUpAsync("known"),
            await SignUpAsync("new"),
            await SignUpAsync("dead"),
            await SignUpAsync("bot", ("website", "https://spam.example")),
        ];

        Assert.Contains("Check your inbox", Assert.Single(answers.Distinct()).Item2);
        Assert.Equal([2, 1, 1, 0], ((string[])["known", "new", "dead", "bot"]).Select(name => ListMails(name).Count));
        Assert.Contains(",Bounce,", await Letter.FindReaderAsync("dead"));
        await Visitor.SendFormAsync(FindLink(ListMails("dead")[0], "confirm"));
        Assert.Contains(",true,", await Letter.FindReaderAsync("dead"));
    }

    [Fact]
    public async Task A_mailbox_gets_three_confirmations_a_day_and_a_client_thirty_sign_ups_an_hour()
    {
        foreach (var name in (string[])["bo", "bo", "bo+1", "bo+2", "bo+3"])
            Assert.Equal(200, (await SignUpAsync(name)).Status);
        Assert.Equal(3, Mails.Count);

        Visitor.Http.DefaultRequestHeaders.Add("X-Forwarded-For", "203.0.113.7");
        var statuses = new List<int>();
        for (var number = 0; number < 31; number++)
            statuses.Add((await SignUpAsync("bo")).Status);
        Assert.Equal([.. Enumerable.Repeat(200, 30), 429], statuses);
        await Site.AdvanceAsync(TimeSpan.FromHours(25));
        await SignUpAsync("bo");
        Assert.Equal(4, Mails.Count);
    }

    [Theory]
    [InlineData("GREETING", "421 4.3.2 busy")]
    [InlineData("RCPT", "550 5.4.5 Daily sending quota exceeded")]
    public async Task A_confirmation_waits_out_an_outage_and_expires_after_three_days(string step, string reply)
    {
        Site.Relay.Answer(step, reply);
        await SignUpAsync("cy");
        Assert.Contains(reply[4..], await Letter.Desk.GetPageAsync(Url));
        Site.Relay.Answer("", null);
        await Site.AdvanceAsync(TimeSpan.FromMinutes(3));
        Assert.DoesNotContain(reply[4..], await Letter.Desk.GetPageAsync(Url));

        await Site.AdvanceAsync(TimeSpan.FromDays(3));

        Assert.Equal(410, (await Visitor.SendFormAsync(FindLink(Assert.Single(Mails), "confirm"))).Status);
    }

    [Fact]
    public async Task Two_sign_ups_within_a_minute_are_confirmed_together()
    {
        await ApiCall.SendAsync(
            Site,
            "PATCH /api/site/settings",
            new { newsletters = new[] { Letter.Id, "weekly" }.Select(id => new { id, name = id }) }
        );
        await Site.SettleAsync();
        await SignUpAsync("ada");
        await Visitor.SendFormAsync("/_account", ("email", Letter.GetAddress("ada")), ("newsletter", "weekly"));
        await Visitor.SendFormAsync(FindLink(Assert.Single(Mails), "confirm"));

        Assert.Contains($",{Letter.Id} weekly,", await Letter.FindReaderAsync("ada"));
    }

    [Fact]
    public async Task A_mistyped_address_is_shown_again_as_text()
    {
        var (status, page) = await Visitor.SendFormAsync(
            "/_account",
            ("email", DeskForms.Markup),
            ("newsletter", Letter.Id)
        );

        Assert.Equal(400, status);
        Assert.Contains("Enter a valid e-mail address", page);
        Assert.Contains("id=injected", page);
        Assert.DoesNotContain("<i id=injected>", page);
    }

    [Fact]
    public async Task A_reader_exports_and_erases_the_data_and_no_list_or_log_has_the_address_then()
    {
        await SignUpAsync("eva");
        await Visitor.SendFormAsync(FindLink(Mails[0], "confirm"));
        await Letter.SendAsync();
        var manage = FindLink(Mails[^1], "manage");

        var export = await Visitor.GetJsonAsync(manage.Replace("manage", "export"));
        Assert.Contains("Harbour Letter: Your subscription starts", (string)export["consents"]![0]!["wording"]!);
        Assert.Equal("Accepted", (string?)export["mails"]![0]!["state"]);
        Assert.Contains("is deleted", (await Visitor.SendFormAsync(manage.Replace("manage", "erase"))).Page);

        Assert.Equal(HttpStatusCode.Gone, (await Visitor.Http.GetAsync(manage)).StatusCode);
        Assert.Contains(
            "Added: 0. Subscribed already: 0. Opted out: 1.",
            await Letter.ImportAsync(Letter.GetAddress("eva"))
        );
        Assert.Null(await Letter.FindReaderAsync("eva"));
        Assert.DoesNotContain(Letter.Id + ".example", await Letter.Desk.GetPageAsync("/newsroom/audit"));
        Assert.All(Directory.GetFiles(Site.Folder, "*.log"), log =>
            Assert.DoesNotContain(Letter.Id + ".example", File.ReadAllText(log))
        );
    }

    [Fact]
    public async Task A_list_subscribes_nobody_while_its_status_or_the_role_of_a_column_is_open()
    {
        var ada = Letter.GetAddress("ada");
        var bo = Letter.GetAddress("bo");

        var bare = await Letter.ImportAsync($"email\n{ada}\n{bo}", status: "");
        var marked = await Letter.ImportAsync($"email,Uutiskirje\n{ada},kyllä\n{bo},ei");

        Assert.Contains("Choose the status of the whole file", bare);
        Assert.Contains("who wants no mail: ", marked);
        Assert.All([bare, marked], page => Assert.DoesNotContain("name=\"import\"", page));
        Assert.Null(await Letter.FindReaderAsync("ada"));
    }

    [Fact, Trait("level", "quick")]
    public async Task A_dry_run_reports_what_the_import_does_and_opt_outs_stay_out_of_later_lists()
    {
        var (ada, bo) = (Letter.GetAddress("ada"), Letter.GetAddress("bo"));
        var list = $"email,subscribed_to_emails\n{ada},true\n{bo},false\nnobody,true\n";
        const string Counts = "Added: 1. Subscribed already: 0. Opted out: 1. Unreadable: 1.";

        Assert.Contains(Counts, await Letter.ImportAsync(list, isDryRun: true));
        Assert.Null(await Letter.FindReaderAsync("ada"));
        Assert.Contains(Counts, await Letter.ImportAsync(list));

        Assert.Contains("Added: 0. Subscribed already: 1. Opted out: 1.", await Letter.ImportAsync($"{ada}\n{bo}"));
        await Site.SettleAsync();
        Assert.Empty(Mails);
        Assert.Null(await Letter.FindReaderAsync("bo"));
    }

    [Theory]
    [InlineData("delivery-status", "Reporting-MTA: dns; a\r\n\r\nAction: failed\r\nStatus: 5.1.1", true, ",Bounce,")]
    [InlineData("delivery-status", "Reporting-MTA: dns; a\r\n\r\nAction: failed\r\nStatus: 5.2.2", true, ",true,")]
    [InlineData("delivery-status", "Reporting-MTA: dns; a\r\n\r\nAction: delayed\r\nStatus: 4.1.1", true, ",true,")]
    [InlineData("feedback-report", "Feedback-Type: abuse", true, ",Complaint,")]
    [InlineData("feedback-report", "Feedback-Type: not-spam", true, ",true,")]
    [InlineData("feedback-report", "Feedback-Type: abuse", false, ",true,")]
    public async Task A_report_suppresses_an_address_if_it_quotes_a_mail_and_blames_the_address(
        string type,
        string fields,
        bool isGenuine,
        string expected
    )
    {
        await Letter.AddReadersAsync("ada");
        await Letter.SendAsync();
        var id = Assert.Single(Mails).MessageId!;
        var report = $"""
            From: postmaster@relay.example
            Content-Type: multipart/report; report-type={type}; boundary=b

            --b

            Sorry.
            --b
            Content-Type: message/{type}

            {fields}

            --b
            Content-Type: text/rfc822-headers

            Message-ID: <{(isGenuine ? id : id.Replace("@", "0@"))}>

            --b--
            """;

        using var response = await Site.Reader.PostAsync(
            "/_account/reports",
            new ByteArrayContent(Encoding.UTF8.GetBytes(report))
        );

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Contains(expected, await Letter.FindReaderAsync("ada"));
    }

    private async Task<(int Status, string Page)> SignUpAsync(string name, params (string, string)[] more)
    {
        var answer = await Visitor.SendFormAsync(
            "/_account",
            [("email", Letter.GetAddress(name)), ("newsletter", Letter.Id), .. more]
        );
        await Site.SettleAsync();
        return answer;
    }

    private async Task ScanAsync(MimeMessage mail)
    {
        Assert.NotEmpty(ListLinks(mail));
        foreach (var link in ListLinks(mail))
        foreach (var method in new[] { HttpMethod.Get, HttpMethod.Head })
            Assert.Equal(HttpStatusCode.OK, (await Visitor.SendAsync(method, link)).StatusCode);
    }
}
