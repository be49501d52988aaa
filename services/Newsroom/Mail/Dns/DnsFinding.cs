namespace Broadsheet.Newsroom.Mail.Dns;

/// <summary>The result of checking one TXT record of the sender's domain.</summary>
/// <param name="Standard"><c>SPF</c>, <c>DKIM</c> or <c>DMARC</c>.</param>
/// <param name="Status">The verdict.</param>
/// <param name="Name">The DNS name of the record.</param>
/// <param name="Found">The records of that standard that DNS has there.</param>
/// <param name="Proposal">The value to publish; null if nothing needs to change, or if that is not known.</param>
public sealed record DnsFinding(
    string Standard,
    DnsStatus Status,
    string Name,
    IReadOnlyList<string> Found,
    string? Proposal = null
)
{
    /// <summary>The kind of a permanent error. Its text is <c>mail.STANDARD.</c> and this name.</summary>
    public string? Fault { get; init; }

    /// <summary>The part of the record that causes it.</summary>
    public string? Term { get; init; }
}
