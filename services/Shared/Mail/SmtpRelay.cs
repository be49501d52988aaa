using System.Net;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Outside;
using MailKit.Security;

namespace Broadsheet.Mail;

/// <summary>The server that takes the site's mail.</summary>
internal sealed record SmtpRelay(string Host, int Port, SecureSocketOptions Security, NetworkCredential? Credential)
{
    /// <summary>The connection that an administrator has entered; null for the operator's relay.</summary>
    public SavedConnection? Origin { get; init; }

    /// <summary>A header that it needs in each message, as <c>Name: value</c>.</summary>
    public string? Header { get; init; }

    /// <summary>
    /// Reads <c>smtp://user:password@host:587</c>, which requires STARTTLS unless it ends in <c>?tls=off</c>, or
    /// <c>smtps://user:password@host:465</c>. Null for an empty text.
    /// </summary>
    /// <exception cref="StartException">The text has another form.</exception>
    public static SmtpRelay? Parse(string? text, string setting = "Smtp")
    {
        if (string.IsNullOrWhiteSpace(text))
            return null;
        Uri.TryCreate(text.Trim(), UriKind.Absolute, out var url);
        var (security, usualPort) = url switch
        {
            { Host: "" } or { AbsolutePath: not ("/" or "") } or { Fragment: not "" } => throw Reject(setting),
            { Scheme: "smtps", Query: "" } => (SecureSocketOptions.SslOnConnect, 465),
            { Scheme: "smtp", Query: "" } => (SecureSocketOptions.StartTls, 587),
            { Scheme: "smtp", Query: "?tls=off" } => (SecureSocketOptions.None, 25),
            _ => throw Reject(setting),
        };
        NetworkCredential? credential = url.UserInfo.Split(':', 2) switch
        {
            [""] => null,
            [var user, var password] => new(Uri.UnescapeDataString(user), Uri.UnescapeDataString(password)),
            _ => throw Reject(setting),
        };
        return new(url.IdnHost, url.Port > 0 ? url.Port : usualPort, security, credential);
    }

    public override string ToString() => $"{Host}:{Port}";

    // The value is not quoted, because it has a password.
    private static StartException Reject(string setting) =>
        new(
            $"ConnectionStrings__{setting} must be like smtp://user:password@host:587 "
                + "or smtps://user:password@host:465. "
                + "Percent-encode characters such as @ and / in the user and the password. "
                + "For a relay without TLS, write smtp://host:25?tls=off."
        );
}
