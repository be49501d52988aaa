using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using MimeKit;

namespace Broadsheet.Tests.EndToEnd.Mail;

/// <summary>A site whose mail goes to a <see cref="ScriptedRelay"/>, and whose DNS server is a mock.</summary>
public sealed class StaffMailSite : OneProcessSite
{
    private int clients;

    public StaffMailSite()
    {
        Settings["ConnectionStrings__Smtp"] = Relay.Connection;
        Settings["Newsroom__DnsServer"] = Dns.Address;
        Settings["Mail__From"] = "desk@news.harbour.example";
        Settings["Mail__DkimKey"] = TestMailer.Key.ExportPkcs8PrivateKeyPem();
        Settings["Site__Name"] = "The Harbour Post";
        Settings["Site__Sections__0__Name"] = "Sport";
    }

    public ScriptedRelay Relay { get; } = new();

    public MockDnsServer Dns { get; } = new();

    /// <summary>The secret of the one link in a mail.</summary>
    public static string ReadToken(MimeMessage mail) => Regex.Match(mail.TextBody!, @"token=(\S+)").Groups[1].Value;

    /// <summary>A visitor who is not signed in, and whom a proxy reports with an IP address of their own.</summary>
    public NewsroomClient CreateVisitor()
    {
        var visitor = new NewsroomClient(Address);
        visitor.Http.DefaultRequestHeaders.Add("X-Forwarded-For", $"2001:db8:{Interlocked.Increment(ref clients)}::1");
        return visitor;
    }

    /// <summary>The mail that a person has got, once the site has settled.</summary>
    public async Task<IReadOnlyList<MimeMessage>> ListMailAsync(NewsroomClient person)
    {
        await SettleAsync();
        return Relay.ListTo(person.Email);
    }

    /// <summary>Asks for a reset link, and returns without waiting for it.</summary>
    public async Task RequestResetAsync(NewsroomClient person)
    {
        using var visitor = CreateVisitor();
        await visitor.SubmitAsync("/newsroom/forgot-password", ("email", person.Email));
    }

    /// <inheritdoc />
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        Relay.Dispose();
        Dns.Dispose();
    }
}
