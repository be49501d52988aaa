using System.Net.Mail;
using Broadsheet.Contracts;

namespace Broadsheet.Site.Settings;

/// <summary>
/// The sender and logo of mail. Each field is one line of at most <see cref="MaxLength"/> characters. An empty field
/// takes the edition's value, and then the site's.
/// </summary>
public sealed record MailIdentity
{
    private const int MaxLength = 254;

    /// <summary>The sender's name.</summary>
    public string? Name
    {
        get;
        set => field = Clean(value);
    }

    /// <summary>The sender's address. The relay must accept it.</summary>
    public string? From
    {
        get;
        set => field = Clean(value);
    }

    /// <summary>The address that gets replies.</summary>
    public string? ReplyTo
    {
        get;
        set => field = Clean(value);
    }

    /// <summary>A PNG or JPEG file for the top of the mail: a path on this site, or an HTTPS URL.</summary>
    public string? Logo
    {
        get;
        set => field = Clean(value);
    }

    public MailIdentity? NullIfEmpty() => this == new MailIdentity() ? null : this;

    /// <summary>The first fault; null if there is none.</summary>
    public Problem? FindProblem()
    {
        if (
            (
                CheckLine("name", Name)
                ?? CheckLine("from", From)
                ?? CheckLine("replyTo", ReplyTo)
                ?? CheckLine("logo", Logo)
            ) is
            { } problem
        )
            return problem;
        if (!new[] { From, ReplyTo }.OfType<string>().All(IsAddress))
            return new Problem("give the sender and the reply address without a name, like news@example.org.")
                .WithCode("email")
                .At(From is null || IsAddress(From) ? "replyTo" : "from");
        var isUrl = Uri.TryCreate(Logo, UriKind.Absolute, out var url) && url.Scheme == Uri.UriSchemeHttps;
        return Logo is null or ['/', ..] || isUrl
            ? null
            : new Problem("begin the URL of its mail's logo with / or https://.").WithCode("httpsUrl").At("logo");
    }

    private static Problem? CheckLine(string field, string? text) =>
        text is not null && (text.Length > MaxLength || text.Any(char.IsControl))
            ? new Problem($"shorten each field of its mail to one line of {MaxLength} characters.")
                .WithCode("line", ("count", MaxLength))
                .At(field)
            : null;

    private static string? Clean(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();

    private static bool IsAddress(string text) =>
        MailAddress.TryCreate(text, out var parsed) && parsed.Address == text && parsed.Host.Contains('.');
}
