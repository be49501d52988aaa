namespace Broadsheet.Contracts;

/// <summary>The requests for pages with a sponsor, and for its link.</summary>
public sealed record SponsorCount(string SponsorId, long Views, long Clicks) : ExtensibleRecord
{
    /// <summary>One count for each sponsor.</summary>
    public static List<SponsorCount> Sum(IEnumerable<SponsorCount> counts) =>
        [
            .. counts.GroupBy(
                count => count.SponsorId,
                (id, own) => new SponsorCount(id, own.Sum(one => one.Views), own.Sum(one => one.Clicks))
            ),
        ];
}
