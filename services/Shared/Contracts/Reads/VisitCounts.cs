namespace Broadsheet.Contracts;

/// <summary>Arrivals of readers on the site's pages. Crawlers and links within the site do not count.</summary>
/// <param name="Total">Number of all arrivals, direct or referred.</param>
/// <param name="Direct">Arrivals for which the browser named no other site: bookmarks, apps and mail.</param>
/// <param name="Sites">The others by the host name of the referring site, the most frequent ones.</param>
/// <param name="Campaigns">Arrivals by the <c>utm_source</c> and <c>utm_campaign</c> of their link.</param>
public sealed record VisitCounts(
    long Total,
    long Direct,
    IReadOnlyDictionary<string, long> Sites,
    IReadOnlyDictionary<string, long> Campaigns
) : ExtensibleRecord
{
    /// <summary>The most sites, and the most campaigns, that are named for a day.</summary>
    public const int MaxNames = 100;

    /// <summary>The sum of some counts, with the <paramref name="limit"/> most frequent names first.</summary>
    public static VisitCounts Sum(IEnumerable<VisitCounts?> parts, int limit = MaxNames)
    {
        var all = parts.OfType<VisitCounts>().ToList();
        return new(
            all.Sum(part => part.Total),
            all.Sum(part => part.Direct),
            Rank(part => part.Sites),
            Rank(part => part.Campaigns)
        );

        Dictionary<string, long> Rank(Func<VisitCounts, IEnumerable<KeyValuePair<string, long>>> select) =>
            all.SelectMany(select)
                .AggregateBy(name => name.Key, 0L, (sum, name) => sum + name.Value)
                .OrderByDescending(name => name.Value)
                .ThenBy(name => name.Key, StringComparer.Ordinal)
                .Take(limit)
                .ToDictionary();
    }
}
