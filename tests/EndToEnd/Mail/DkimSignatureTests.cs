using System.Diagnostics;
using System.Text;
using Broadsheet.Mail;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Mail;

/// <summary>Sends to a real SMTP server, and gives what arrived to a verifier that shares no code with us.</summary>
[Trait("level", "all")]
public sealed class DkimSignatureTests
{
    private static readonly string Folder = Path.Combine(TestEnvironment.Root, "tests", "client");

    [Fact]
    public async Task Mailauth_accepts_the_signature_until_the_unsubscribe_URL_is_altered()
    {
        InstalledProgram.Require("node");
        Assert.SkipUnless(
            Directory.Exists(Path.Combine(Folder, "node_modules", "mailauth")),
            "No npm packages: run npm ci in tests/client."
        );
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
        Assert.Equal("pass", await VerifyAsync(arrived, limit.Token));
        Assert.Equal("fail", await VerifyAsync(arrived.Replace("/unsubscribe/ada", "/unsubscribe/eve"), limit.Token));
    }

    private static async Task<string> VerifyAsync(string message, CancellationToken limit)
    {
        string[] arguments = ["verify-dkim.js", "broadsheet._domainkey.harbour.example", TestMailer.DkimRecord];
        using var node = Process.Start(
            new ProcessStartInfo("node", arguments)
            {
                WorkingDirectory = Folder,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            }
        )!;
        await using var stop = limit.Register(node.Kill);
        await node.StandardInput.WriteAsync(message);
        node.StandardInput.Close();
        return (await node.StandardOutput.ReadToEndAsync(limit)).Trim();
    }
}
