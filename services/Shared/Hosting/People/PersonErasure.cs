namespace Broadsheet.Hosting.People;

/// <summary>An order to erase a person's data.</summary>
/// <param name="Subject">The person.</param>
/// <param name="Time">Time at which it was first given.</param>
/// <param name="IsRepeated">Whether it spares later records, because the person may have come back since.</param>
public sealed record PersonErasure(DataSubject Subject, DateTimeOffset Time, bool IsRepeated);
