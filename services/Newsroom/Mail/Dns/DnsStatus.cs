namespace Broadsheet.Newsroom.Mail.Dns;

/// <summary>The verdict of a <see cref="DnsFinding"/>.</summary>
public enum DnsStatus
{
    Found,
    Missing,
    Wrong,

    /// <summary>DNS did not answer, so the record may well exist.</summary>
    Unanswered,

    /// <summary>The site has no DKIM key to look for.</summary>
    Skipped,
}
