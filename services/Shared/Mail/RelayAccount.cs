using System.Globalization;
using System.Net;
using Broadsheet.Hosting.Outside;
using MailKit.Security;

namespace Broadsheet.Mail;

/// <summary>A relay that an administrator has entered, without its password.</summary>
/// <param name="Host">Its name or IP address.</param>
/// <param name="Port">Its port.</param>
/// <param name="Security">One of <see cref="Securities"/>.</param>
/// <param name="User">The user name; empty if the relay asks for none.</param>
/// <param name="NewsletterHost">Another host of the same account for newsletters; usually empty.</param>
/// <param name="From">The address of the sender.</param>
public sealed record RelayAccount(
    string Host,
    int Port = 587,
    string Security = "starttls",
    string User = "",
    string NewsletterHost = "",
    string From = ""
)
{
    public const string PasswordKey = "password";

    public static readonly IReadOnlyList<string> Securities = ["starttls", "tls", "none"];

    /// <summary>A header of newsletters, as <c>Name: value</c>; usually empty.</summary>
    public string NewsletterHeader { get; init; } = "";

    /// <summary>Reads the fields of a form or of a saved connection.</summary>
    public static RelayAccount Read(Func<string, string> field)
    {
        var account = new RelayAccount(
            field("host"),
            int.TryParse(field("port"), CultureInfo.InvariantCulture, out var port) ? port : 0,
            field("security"),
            field("user"),
            field("newsletterHost"),
            field("from")
        );
        // Release 0.6 saved Postmark's hosts without the header.
        var usual = RelayPreset.FindByHost(account.Host)?.Account.NewsletterHeader ?? "";
        return account with { NewsletterHeader = field("newsletterHeader") is { Length: > 0 } own ? own : usual };
    }

    public static RelayAccount Read(SavedConnection saved) => Read(name => saved.Values.GetValueOrDefault(name, ""));

    /// <summary>Whether a password of this account would travel to the same place, and as safely.</summary>
    public bool SharesPasswordWith(RelayAccount other) =>
        this == other with { From = From, NewsletterHeader = NewsletterHeader };

    public SavedConnection ToConnection(string password)
    {
        var values = new Dictionary<string, string>
        {
            ["host"] = Host,
            ["port"] = Port.ToString(CultureInfo.InvariantCulture),
            ["security"] = Security,
            ["user"] = User,
            ["newsletterHost"] = NewsletterHost,
            ["newsletterHeader"] = NewsletterHeader,
            ["from"] = From,
        };
        var secrets = User == "" ? [] : new Dictionary<string, string> { [PasswordKey] = password };
        return new(MailRegistration.RelayName, values, secrets);
    }

    internal SmtpRelay ToRelay(string? password, bool isBulk)
    {
        var security = Security switch
        {
            "tls" => SecureSocketOptions.SslOnConnect,
            "none" => SecureSocketOptions.None,
            _ => SecureSocketOptions.StartTls,
        };
        var host = isBulk && NewsletterHost != "" ? NewsletterHost : Host;
        return new(host, Port, security, User == "" ? null : new NetworkCredential(User, password))
        {
            Header = isBulk && NewsletterHeader != "" ? NewsletterHeader : null,
        };
    }
}
