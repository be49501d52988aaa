using Broadsheet.Contracts;

namespace Broadsheet.Publication.Reads;

/// <summary>One gateway's part of a <see cref="ReadDay"/>.</summary>
/// <param name="Gateway">Name of its process; empty for the sum of a closed day.</param>
/// <param name="Total">Reads of all articles.</param>
/// <param name="Articles">Reads by id, of the most read articles.</param>
internal sealed record ReadShare(string Gateway, long Total, Dictionary<string, long> Articles) : ExtensibleRecord
{
    public VisitCounts? Visits { get; init; }

    public IReadOnlyList<SponsorCount>? Sponsors { get; init; }

    /// <summary>Whether it has all that another report of the same gateway has. Counts only grow.</summary>
    public bool Includes(ReadShare other) =>
        Total >= other.Total
        && (Visits?.Total ?? 0) >= (other.Visits?.Total ?? 0)
        && CountSponsors() >= other.CountSponsors();

    private long CountSponsors() => Sponsors?.Sum(count => count.Views + count.Clicks) ?? 0;
}
