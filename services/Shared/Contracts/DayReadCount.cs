namespace Broadsheet.Contracts;

/// <summary>The reads of one day in a <see cref="ReadReport"/>.</summary>
public sealed record DayReadCount(DateOnly Day, long Reads);
