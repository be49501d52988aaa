namespace Broadsheet.Newsroom.Planning;

/// <summary>The entries of a period.</summary>
/// <param name="Entries">The entries, in no order.</param>
/// <param name="Notice">The key of a text that says what is missing; null if nothing is.</param>
public sealed record CalendarContent(IReadOnlyList<CalendarEntry> Entries, string? Notice);
