namespace Broadsheet.Newsroom.Mail.Dns;

/// <summary>Judges the TXT records at a DNS name. Null instead of records means that DNS did not answer.</summary>
internal static class SenderRecordRules
{
    /// <summary>Checks that the one record has the site's public key (RFC 6376, section 3.6.1).</summary>
    public static DnsFinding JudgeDkim(string name, IReadOnlyList<string>? records, string publicKey) =>
        Judge(
            "DKIM",
            name,
            records?.Where(record => ReadTag(record, "p") is not null),
            record => ReadTag(record, "p") == publicKey && ReadTag(record, "k") is null or "rsa",
            "v=DKIM1; k=rsa; p=" + publicKey
        );

    /// <summary>Checks that there is one DMARC record with a policy (RFC 7489, section 6.3).</summary>
    public static DnsFinding JudgeDmarc(string name, IReadOnlyList<string>? records) =>
        Judge(
            "DMARC",
            name,
            records?.Where(record => ReadTag(record.Split(';')[0], "v") == "DMARC1"),
            record => ReadTag(record, "p")?.ToLowerInvariant() is "none" or "quarantine" or "reject",
            "v=DMARC1; p=none"
        );

    private static DnsFinding Judge(
        string standard,
        string name,
        IEnumerable<string>? records,
        Func<string, bool> isValid,
        string proposal
    ) =>
        records?.ToList() switch
        {
            null => new(standard, DnsStatus.Unanswered, name, []),
            [] => new(standard, DnsStatus.Missing, name, [], proposal),
            [var only] when isValid(only) => new(standard, DnsStatus.Found, name, [only]),
            var found => new(standard, DnsStatus.Wrong, name, found, proposal),
        };

    // White space may stand anywhere in a list of tags, also inside a key.
    private static string? ReadTag(string record, string tag) =>
        string.Concat(record.Where(sign => !char.IsWhiteSpace(sign)))
            .Split(';')
            .FirstOrDefault(pair => pair.StartsWith(tag + "=", StringComparison.Ordinal))
            ?[(tag.Length + 1)..];
}
