using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Mail;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Mail;

/// <summary>Sends to a real SMTP server, and gives what arrived to a verifier that shares no code with us.</summary>
[Trait("level", "all")]
public sealed class DkimSignatureTests
{
    [Fact]
    public async Task Mailauth_accepts_the_signature_until_the_unsubscribe_URL_is_altered()
    {
        await using var mailpit = await MailpitServer.StartAsync();
        using var limit = new CancellationTokenSource(TestSite.DefaultTimeout);
        var mail = new OutgoingMail("ada@example.org", "خبرنامهٔ بامداد: the morning letter", "Grüße  \n.\nسلام\n\n")
        {
            Html = "<p>Grüße</p>",
            UnsubscribeUrl = "https://harbour.example/unsubscribe/ada-" + new string('7', 90),
        };
        var result = await TestMailer.Create(mailpit.Connection, "پیک بندر").SendAsync(mail, limit.Token);
        Assert.Equal(new(MailOutcome.Accepted), result);

        var arrived = Encoding.ASCII.GetString(Assert.Single(await mailpit.ListRawAsync()));
        Assert.Contains($"List-Unsubscribe: <{mail.UnsubscribeUrl}>\r\n", arrived);
        Assert.Equal("pass", await VerifyAsync(arrived));
        // Amazon SES replaces these two.
        Assert.Equal("pass", await VerifyAsync(Regex.Replace(arrived, "(?im)^(Date|Message-Id): ", "$0x")));
        Assert.Equal("fail", await VerifyAsync(arrived.Replace("/unsubscribe/ada", "/unsubscribe/eve")));
    }

    private static Task<string> VerifyAsync(string message) =>
        NodeScript.RunAsync(
            ["verify-dkim.js", "broadsheet._domainkey.harbour.example", TestMailer.DkimRecord],
            message
        );
}
