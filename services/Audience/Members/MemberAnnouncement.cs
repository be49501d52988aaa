using Broadsheet.Audience.Readers;
using Broadsheet.Contracts;
using Broadsheet.Site.Members;

namespace Broadsheet.Audience.Members;

/// <summary>The state of a member that webhooks know.</summary>
/// <param name="Fingerprint">The hash of the record, with ended grants.</param>
/// <param name="Current">The hash of the same without them.</param>
/// <param name="HasTier">Whether the member had a tier.</param>
/// <param name="Time">Time of the announcement.</param>
internal sealed record MemberAnnouncement(string Fingerprint, string Current, bool HasTier, DateTimeOffset Time)
    : ExtensibleRecord
{
    public static MemberAnnouncement Create(Member member, DateTimeOffset now) =>
        new(
            GetFingerprint(member, DateTimeOffset.MinValue),
            GetFingerprint(member, now),
            member.ListTiers(now).Count > 0,
            now
        );

    public static string GetFingerprint(Member member, DateTimeOffset now)
    {
        var grants = member.ListGrants(now).Select(grant => $"{grant.Tier} {grant.End?.ToUnixTimeSeconds()}");
        var plans = member.Subscriptions.Select(paid =>
            $"{paid.Id} {paid.Status} {paid.Price} {paid.CancelAt is null}"
        );
        return Secrets.Hash(string.Join('\n', [member.ReaderId, .. grants, .. plans]));
    }

    /// <summary>The changes since the last announcement. Their ids repeat until the next one is stored.</summary>
    public static IEnumerable<MembershipChange> ListChanges(Member member, DateTimeOffset now)
    {
        var next = Create(member, now);
        // An account from before an upgrade is no news.
        var time = member.Announced is null ? member.Changed : now;
        return ListTypes(member, next)
            .Select(type => new MembershipChange(
                Secrets.Hash($"{member.Id} {type} {member.Announced?.Time:O} {next.Current}"),
                type,
                time,
                member.Id,
                member.ListTiers(now)
            ));
    }

    private static string[] ListTypes(Member member, MemberAnnouncement next) =>
        member.Announced switch
        {
            _ when member.MergedInto is not null => [],
            _ when member.ReaderId is null => [MembershipChange.Erased],
            null when next.HasTier => [MembershipChange.Created, MembershipChange.Joined],
            null => [MembershipChange.Created],
            { HasTier: false } when next.HasTier => [MembershipChange.Joined],
            { HasTier: true } when !next.HasTier => [MembershipChange.Left],
            var last when last.Current != next.Current => [MembershipChange.Changed],
            _ => [],
        };
}
