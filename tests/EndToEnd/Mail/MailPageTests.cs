using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Mail;

/// <summary>The page Mail and invitations, whose outcome an administrator sees at once.</summary>
public sealed class MailPageTests(StaffMailSite site) : IClassFixture<StaffMailSite>
{
    [Theory, Trait("level", "quick")]
    [InlineData("END", null, "The relay has accepted the mail", 1)]
    [InlineData("MAIL", "550 5.7.1 sender not verified", "(?s)was not sent.*550 5.7.1 sender not verified", 0)]
    [InlineData("END", ScriptedRelay.HangUp, "may or may not have been sent", 1)]
    public async Task The_test_button_shows_the_real_outcome(string step, string? reply, string shown, int arrived)
    {
        using var administrator = await NewsroomClient.CreateAsync(site, "administrator");
        site.Relay.Answer(step, reply);
        Assert.Matches(shown, (await administrator.SendFormAsync("/newsroom/mail/test")).Page);
        Assert.Equal(arrived, (await site.ListMailAsync(administrator)).Count);
    }

    [Fact]
    public async Task Only_administrators_reach_the_page_and_its_buttons()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        foreach (var path in new[] { "/newsroom/mail", "/newsroom/mail/messages/1" })
            Assert.Equal(HttpStatusCode.Forbidden, (await editor.Http.GetAsync(path)).StatusCode);
        foreach (var path in new[] { "/newsroom/mail/test", "/newsroom/mail/dns" })
            Assert.Equal(403, (await editor.SendFormAsync(path)).Status);
    }

    [Fact]
    public async Task DNS_is_asked_only_by_the_button_which_shows_the_records_to_add_until_they_exist()
    {
        using var administrator = await NewsroomClient.CreateAsync(site, "administrator");
        Assert.Contains("desk@news.harbour.example", await administrator.GetPageAsync("/newsroom/mail"));
        Assert.False((await administrator.Http.GetAsync("/newsroom/mail/dns")).IsSuccessStatusCode);
        Assert.Empty(site.Dns.Questions);

        var page = await CheckAsync("Missing", "Missing", "Missing");
        string[] advice = ["v=spf1 include:", TestMailer.DkimRecord, "_dmarc.news.harbour.example", "v=DMARC1; p=none"];
        Assert.All(advice, record => Assert.Contains(record, page));

        site.Dns.Records["news.harbour.example"] = ["verification=1", "v=spf1 include:relay.example -all"];
        site.Dns.Records["relay.example"] = ["v=spf1 ip4:192.0.2.0/24 -all"];
        site.Dns.Records["broadsheet._domainkey.news.harbour.example"] = [TestMailer.DkimRecord];
        site.Dns.Records["_dmarc.harbour.example"] = ["v=DMARC1; p=reject"];
        Assert.DoesNotContain("Value to set", await CheckAsync("Found", "Found", "Found"));

        site.Dns.Records["news.harbour.example"] = null;
        site.Dns.Records["broadsheet._domainkey.news.harbour.example"] = ["v=DKIM1; p=<b>other</b>"];
        await CheckAsync("No answer", "Needs a change", "Found");

        async Task<string> CheckAsync(params string[] verdicts)
        {
            using var response = await administrator.PostFormAsync("/newsroom/mail/dns");
            var html = await response.Content.ReadAsStringAsync();
            Assert.Equal(verdicts, Regex.Matches(html, "class=\"badge [^>]*>([^<]+)").Select(m => m.Groups[1].Value));
            Assert.DoesNotContain("<b>", html);
            return WebUtility.HtmlDecode(html);
        }
    }

    [Theory]
    [InlineData("mailed@example.org", null, "(?s)has accepted the mail.*You can also pass this link on")]
    [InlineData("typo@example.org", "550 5.1.1 no such user", "(?s)was not sent.*does not exist.*Send this link")]
    public async Task An_administrator_sees_the_link_and_whether_it_was_mailed(
        string email,
        string? reply,
        string shown
    )
    {
        using var administrator = await NewsroomClient.CreateAsync(site, "administrator");
        site.Relay.Answer("RCPT", reply);
        var (_, page) = await administrator.SendFormAsync("/newsroom/people", ("email", email), ("role", "Writer"));
        Assert.Matches(shown, page);
        var link = Regex.Match(page, "id=\"link\" value=\"([^\"]+)").Groups[1].Value;
        Assert.Contains("Join the newsroom", await administrator.GetPageAsync(link));
        Assert.Equal(reply is null ? 1 : 0, site.Relay.ListTo(email).Count(mail => mail.TextBody!.Contains(link)));
    }

    [Theory]
    [InlineData(null, null, "none", 0)]
    [InlineData(true, null, "sent", 1)]
    [InlineData(true, "451 4.3.0 later", "failed", 0)]
    [InlineData(true, ScriptedRelay.HangUp, "unknown", 1)]
    public async Task The_API_mails_an_invitation_only_on_request(bool? sendMail, string? reply, string mail, int count)
    {
        site.Relay.Answer("END", reply);
        var invitation = new JsonObject { ["email"] = $"{mail}@example.org", ["role"] = "writer" };
        if (sendMail is not null)
            invitation["sendMail"] = sendMail;
        using var response = await site.Operator.PostAsJsonAsync("/api/people/invitations", invitation);
        var link = JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
        Assert.Equal(mail, (string?)link["mail"]);
        Assert.Equal(reply is not null, link["mailError"] is not null);
        await site.SettleAsync();
        Assert.Equal(count, site.Relay.ListTo($"{mail}@example.org").Count);
        Assert.All(site.Relay.ListTo($"{mail}@example.org"), sent => Assert.Contains($"{link["url"]}", sent.TextBody));
    }

    [Fact]
    public async Task Without_a_relay_mail_is_shown_in_the_newsroom_and_with_one_its_password_is_not()
    {
        await using var plain = new OneProcessSite { Settings = { ["Newsroom__DnsServer"] = site.Dns.Address } };
        await plain.InitializeAsync();
        using var administrator = await NewsroomClient.CreateAsync(plain, "administrator", name: "<b>Ada</b>");
        var (_, page) = await administrator.SendFormAsync("/newsroom/people", ("email", "b@c.org"), ("role", "Writer"));
        Assert.Matches("(?s)was not sent, because the site has no relay.*Send this link", page);
        var link = Regex.Match(page, "id=\"link\" value=\"([^\"]+)").Groups[1].Value;
        var overview = await administrator.GetPageAsync("/newsroom/mail");
        Assert.Contains("no domain to check", overview);
        var path = Assert.Single(Regex.Matches(overview, @"/newsroom/mail/messages/\w+")).Value;
        var message = await administrator.GetPageAsync(path);
        Assert.Contains($"<a href=\"{link}\"", message);
        Assert.Contains("&lt;b&gt;Ada&lt;/b&gt; has invited you", message);
        var outside = await administrator.Http.GetAsync("/newsroom/mail/messages/..%2Fnewsroom.db");
        Assert.False(outside.IsSuccessStatusCode);

        plain.Settings["ConnectionStrings__Smtp"] = site.Relay.Connection.Replace("//", "//desk:hunter2@");
        await plain.RestartAsync();
        var (_, tested) = await administrator.SendFormAsync("/newsroom/mail/test");
        Assert.Contains(new Uri(site.Relay.Connection).Authority, tested);
        Assert.DoesNotContain("hunter2", tested + plain.Server.Output);
        Assert.DoesNotContain(path, tested);
        Assert.Equal(HttpStatusCode.NotFound, (await administrator.Http.GetAsync(path)).StatusCode);
    }
}
