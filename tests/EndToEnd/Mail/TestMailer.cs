using System.Security.Cryptography;
using Broadsheet.Hosting.Disk;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace Broadsheet.Tests.EndToEnd.Mail;

/// <summary>Creates a signing <see cref="Mailer"/> without a site.</summary>
public static class TestMailer
{
    public static RSA Key { get; } = RSA.Create(2048);

    /// <summary>The DNS record of <see cref="Key"/>.</summary>
    public static string DkimRecord => "v=DKIM1; k=rsa; p=" + Convert.ToBase64String(Key.ExportSubjectPublicKeyInfo());

    public static Mailer Create(string relay, string siteName = "The Harbour Post", string? bulkRelay = null) =>
        new(
            new ConfigurationBuilder()
                .AddInMemoryCollection([
                    new("ConnectionStrings:Smtp", relay),
                    new("ConnectionStrings:NewsletterSmtp", bulkRelay),
                ])
                .Build(),
            Options.Create(
                new MailOptions
                {
                    From = "desk@harbour.example",
                    DkimKey = Key.ExportPkcs8PrivateKeyPem(),
                    NewsletterHeaders = { "X-PM-Message-Stream: broadcast" },
                }
            ),
            Options.Create(new SiteOptions { Name = siteName }),
            new(new DataFolder(TestEnvironment.CreateFolder("mailer"))),
            TimeProvider.System
        );
}
