using Broadsheet.Audience.Members;
using Broadsheet.Clients.Audience;
using Broadsheet.Site.Members;

namespace Broadsheet.Audience.Payments;

/// <summary>The state of one of a member's customers at Stripe.</summary>
internal sealed record CustomerStatement
{
    /// <summary>The subscriptions to this site that have not ended.</summary>
    public List<PaidSubscription> Running { get; } = [];

    public List<Discrepancy> Findings { get; } = [];

    /// <summary>The running subscriptions to other products.</summary>
    public List<Discrepancy> Foreign { get; } = [];

    public bool HasSubscribed { get; set; }

    /// <summary>Whether a running subscription is to a product of another system that a tier names.</summary>
    public bool HasListedProduct { get; set; }

    /// <summary>The member with the statements of all its customers.</summary>
    public static Member Apply(Member member, IReadOnlyList<CustomerStatement> statements)
    {
        var running = statements
            .SelectMany(statement => statement.Running)
            .OrderBy(paid => paid.Id, StringComparer.Ordinal)
            .ToList();
        var findings = statements.SelectMany(statement => statement.Findings).ToList();
        var hasMembership = running.Exists(paid => paid.Tier is not null);
        if (hasMembership)
            findings.RemoveAll(finding => finding.Kind == DiscrepancyKind.EndedEarly);
        // Unless the imported subscription is found, one to another product may be it.
        var foreign = statements.SelectMany(statement => statement.Foreign).ToList();
        var isExplained = statements.Any(statement => statement.HasListedProduct) || (hasMembership && foreign is []);
        var lost = member.Subscriptions.FirstOrDefault(paid => foreign.Exists(found => found.Subscription == paid.Id));
        var claimed = isExplained ? null : member.ClaimedTier ?? lost?.Tier;
        if (claimed is not null || (member.IsImported && !isExplained))
            findings.AddRange(foreign.Select(found => found with { Tier = claimed }));
        if (claimed is not null && findings is [] && member.CustomerId is { } customer)
            findings.Add(new(DiscrepancyKind.NoSubscription, customer) { Tier = claimed });
        findings.AddRange(member.Findings.Where(finding => finding.Kind == DiscrepancyKind.Disputed));
        findings.AddRange(
            member.Findings.Where(finding =>
                finding.Kind == DiscrepancyKind.OtherAccount && !member.ListCustomers().Contains(finding.Customer)
            )
        );
        // Changed stays, because a mere copy of Stripe's state must not outweigh a backup's newer grants.
        return member with
        {
            Subscriptions = running,
            Findings = findings,
            ClaimedTier = claimed,
            HasSubscribed = statements.Any(statement => statement.HasSubscribed),
        };
    }
}
