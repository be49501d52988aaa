using MimeKit;

namespace Broadsheet.Mail;

/// <summary>Reads e-mail addresses as people type them.</summary>
public static class EmailAddress
{
    /// <summary>The most characters that SMTP allows (RFC 5321, section 4.5.3.1.3).</summary>
    public const int MaxLength = 254;

    /// <summary>
    /// The address with its domain in lower case and in ASCII. Null unless the text is one bare address at a domain
    /// with a dot.
    /// </summary>
    public static string? Parse(string? text)
    {
        text = text?.Trim() ?? "";
        // Quoted names, comments, routes and IP literals are legal, but nobody types them into a form.
        if (text.Length > MaxLength || text.Any(sign => char.IsControl(sign) || char.IsWhiteSpace(sign)))
            return null;
        if (text.AsSpan().ContainsAny("\"(),:;<>[\\]") || text.Split('@') is not [[_, ..] name, var domain])
            return null;
        if (Uri.CheckHostName(domain) != UriHostNameType.Dns || domain.EndsWith('.') || !domain.Contains('.'))
            return null;
        try
        {
            var ascii = new System.Globalization.IdnMapping().GetAscii(domain).ToLowerInvariant();
            return MailboxAddress.TryParse($"{name}@{ascii}", out _) ? $"{name}@{ascii}" : null;
        }
        catch (ArgumentException)
        {
            return null;
        }
    }
}
