namespace Broadsheet.Clients.Audience;

/// <summary>The effect of an import of members.</summary>
/// <param name="Added">Members who are imported.</param>
/// <param name="Customers">Those of them with a customer at Stripe.</param>
/// <param name="Granted">Those of them with a complimentary tier or a gift.</param>
/// <param name="Skipped">Members who are unchanged since their import, or erased.</param>
/// <param name="Remaining">Members who were not reached in the time of one request.</param>
/// <param name="Rejected">One sentence for each row that was left out.</param>
public sealed record MemberImportReport(
    int Added,
    int Customers,
    int Granted,
    int Skipped,
    int Remaining,
    IReadOnlyList<string> Rejected
)
{
    /// <summary>Members whose row has changed since their import.</summary>
    public int Updated { get; init; }

    /// <summary>Members of earlier imports who are not in the file.</summary>
    public int Missing { get; init; }

    /// <summary>One sentence for each imported row that a person should look at.</summary>
    public IReadOnlyList<string> Remarks { get; init; } = [];
}
