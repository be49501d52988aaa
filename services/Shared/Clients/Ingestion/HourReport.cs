using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The reads of the last 60 minutes.</summary>
/// <param name="Total">Reads of all articles.</param>
/// <param name="Articles">The most read articles.</param>
/// <param name="Visits">The referring sites and campaigns.</param>
public sealed record HourReport(long Total, IReadOnlyList<ArticleReadCount> Articles, VisitCounts Visits);
