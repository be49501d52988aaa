using Broadsheet.Clients.Audience;

namespace Broadsheet.Audience.Members;

/// <summary>
/// The entries of <see cref="Member.ByLabel"/>. An index cannot follow the clock, so a label also stands for a grant
/// that has ended, and the caller tests each record.
/// </summary>
internal static class MemberLabels
{
    public const string Billed = "billed";
    public const string Doubtful = "doubtful";
    public const string Unannounced = "unannounced";

    public static string ForTier(string id) => "tier:" + id;

    public static string ForFormerAddress(string readerId) => "former:" + readerId;

    public static IEnumerable<string> List(Member member)
    {
        List<string> labels =
        [
            .. member.OtherCustomerIds,
            .. member.FormerReaderIds.Select(ForFormerAddress),
            .. member.ListTiers(DateTimeOffset.MinValue).Select(ForTier),
        ];
        if (member.Subscriptions.Count > 0)
            labels.Add(Billed);
        if (member.Grants.Count > 0 || member.Subscriptions.Any(paid => paid.Price.Amount == 0))
            labels.Add(MemberQuery.Granted);

        if (MemberAudit.List(member, DateTimeOffset.MaxValue).Any())
            labels.Add(Doubtful);
        if (member.Announced?.Fingerprint != MemberAnnouncement.GetFingerprint(member, DateTimeOffset.MinValue))
            labels.Add(Unannounced);
        return labels;
    }
}
