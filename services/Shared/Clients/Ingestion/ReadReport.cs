using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The reads of the site's articles, or of one, in some days. A read is a request for a page.</summary>
/// <param name="TimeZone">The publication's time zone, in which days begin.</param>
/// <param name="Total">Reads of all these days.</param>
/// <param name="Days">Every day, the oldest first.</param>
/// <param name="Articles">The most read articles of these days; absent in the report of one article.</param>
public sealed record ReadReport(
    string TimeZone,
    long Total,
    IReadOnlyList<DayReadCount> Days,
    IReadOnlyList<ArticleReadCount>? Articles
)
{
    /// <summary>The referring sites and campaigns of these days; absent in the report of one article.</summary>
    public VisitCounts? Visits { get; init; }
}
