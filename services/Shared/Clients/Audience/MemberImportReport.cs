namespace Broadsheet.Clients.Audience;

/// <summary>The effect of an import of members.</summary>
/// <param name="Added">Members who are imported.</param>
/// <param name="Customers">Those of them with a customer at Stripe.</param>
/// <param name="Granted">Those of them with a complimentary tier or a gift.</param>
/// <param name="Skipped">Members who were imported before, or erased.</param>
/// <param name="Remaining">Members who were not reached in the time of one request.</param>
/// <param name="Rejected">One sentence for each row that was left out.</param>
public sealed record MemberImportReport(
    int Added,
    int Customers,
    int Granted,
    int Skipped,
    int Remaining,
    IReadOnlyList<string> Rejected
);
