using System.Net;
using System.Text;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>Administrators learn of the bounces that the site cannot settle by itself.</summary>
public sealed class BounceNoticeTests
{
    [Fact]
    public async Task A_block_is_shown_and_mailed_once_and_unreadable_bounces_are_counted()
    {
        const string Reply = "554 Your server is on our block list";
        await using var site = new MailSite();
        await site.InitializeAsync();
        using var letter = await TestNewsletter.CreateAsync(site);
        var emails = Enumerable
            .Range(0, 30)
            .Select(number => number < 6 ? $"{number}@large.example" : $"{number}@a.example");
        await letter.ImportAsync(string.Join('\n', emails));
        site.Relay.Reply = (step, to) => Task.FromResult(step == "RCPT" && to.Contains("@large") ? Reply : null);

        await letter.SendAsync();
        await site.AdvanceAsync(TimeSpan.FromMinutes(2));
        await site.AdvanceAsync(TimeSpan.FromMinutes(2));
        foreach (var sender in new[] { "MAILER-DAEMON@a.example", "ada@a.example", "root" })
            await ApiCall.SendAsync(
                site,
                "POST /_account/reports",
                Encoding.UTF8.GetBytes($"From: {sender}\r\n\r\nSorry.")
            );

        var page = WebUtility.HtmlDecode(await letter.Desk.GetPageAsync(TestNewsletter.Url));
        Assert.Matches($"large.example.? has refused this mail for .?6.? readers.*{Reply}", page);
        Assert.Matches(@"could not be read since .*: \W?1\W?\. Their", page);
        var mail = Assert.Single(site.Relay.ListTo(letter.Desk.Email));
        Assert.Contains($"large.example (6): {Reply}", mail.TextBody);
    }
}
