namespace Broadsheet.Newsroom.Mail.Dns;

/// <summary>
/// Judges a domain's SPF record with all that it includes, as a receiver would for a sender that matches last
/// (RFC 7208). Only the provider knows from which addresses the relay delivers, so this cannot tell whether the record
/// covers them.
/// </summary>
/// <param name="listTexts">Looks up the TXT records at a name; null if DNS does not answer.</param>
internal sealed class SpfCheck(Func<string, Task<IReadOnlyList<string>?>> listTexts)
{
    private const int MaxLookups = 10;

    private int lookups;

    /// <param name="domain">The sender's domain.</param>
    /// <param name="include">The provider's name in a record; null if it is unknown.</param>
    public async Task<DnsFinding> JudgeAsync(string domain, string? include)
    {
        var proposal = $"v=spf1 include:{include ?? "YOUR-PROVIDER"} ~all";
        var records = await ListRecordsAsync(domain);
        if (records is null)
            return new("SPF", DnsStatus.Unanswered, domain, []);
        if (records is [])
            return new("SPF", DnsStatus.Missing, domain, [], proposal);
        var wrong = new DnsFinding("SPF", DnsStatus.Wrong, domain, records, proposal);
        if (records is not [var record])
            return wrong;
        var result = await FollowAsync(record);
        if (result.IsUnanswered)
            return new("SPF", DnsStatus.Unanswered, domain, records);
        // Replacing the record would drop the domain's other senders.
        if (result.Fault is not null)
            return wrong with { Fault = result.Fault, Term = result.Term, Proposal = null };
        return result is { AllowsSome: true, AllowsAll: false } ? new("SPF", DnsStatus.Found, domain, records) : wrong;
    }

    private async Task<List<string>?> ListRecordsAsync(string domain) =>
        (await listTexts(domain))
            ?.Where(text => text.Split(' ')[0].Equals("v=spf1", StringComparison.OrdinalIgnoreCase))
            .ToList();

    private async Task<Verdict> FollowAsync(string record)
    {
        var terms = new List<SpfTerm>();
        // An error anywhere spoils the record, also after the term that matches (section 4.6).
        foreach (var text in record.Split(' ', StringSplitOptions.RemoveEmptyEntries).Skip(1))
        {
            var term = SpfTerm.Parse(text);
            if (term is null || (term.Name is "redirect=" or "exp=" && terms.Exists(known => known.Name == term.Name)))
                return new() { Fault = "syntax", Term = text };
            terms.Add(term);
        }
        var result = new Verdict();
        // A redirect applies only when no mechanism has matched (section 6.1).
        foreach (var term in terms.OrderBy(term => term.Name == "redirect="))
        {
            if (term.Name == "all")
                return result with { AllowsAll = result.AllowsAll || term.IsPass };
            if (term.NeedsLookup && ++lookups > MaxLookups)
                return new() { Fault = "lookups" };
            var inner = term.Name is "include" or "redirect="
                ? await FollowTargetAsync(term)
                : new() { AllowsSome = true };
            if (inner.Fault is not null || inner.IsUnanswered)
                return inner;
            if (term.IsPass || term.Name == "redirect=")
                result = new()
                {
                    AllowsSome = result.AllowsSome || inner.AllowsSome,
                    AllowsAll = result.AllowsAll || inner.AllowsAll,
                };
        }
        return result;
    }

    private async Task<Verdict> FollowTargetAsync(SpfTerm term)
    {
        // A macro is filled in from each mail.
        if (term.Domain.Contains('%'))
            return new() { AllowsSome = true };
        return await ListRecordsAsync(term.Domain) switch
        {
            null => new() { IsUnanswered = true },
            [var record] => await FollowAsync(record),
            _ => new() { Fault = "include", Term = term.Domain },
        };
    }

    private sealed record Verdict
    {
        public bool AllowsSome { get; init; }
        public bool AllowsAll { get; init; }
        public bool IsUnanswered { get; init; }
        public string? Fault { get; init; }
        public string? Term { get; init; }
    }
}
