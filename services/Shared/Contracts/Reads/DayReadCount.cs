namespace Broadsheet.Contracts;

/// <summary>The reads of one day.</summary>
/// <param name="Day">The date in the publication's time zone, like <c>2026-05-03</c>.</param>
/// <param name="Reads">Requests for article pages on that day.</param>
public sealed record DayReadCount(DateOnly Day, long Reads);
