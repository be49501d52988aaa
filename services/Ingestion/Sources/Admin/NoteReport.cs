namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>A note about a source for operators.</summary>
/// <param name="Text">The event or problem, and any remedy, in English.</param>
/// <param name="At">Time of the note.</param>
internal sealed record NoteReport(string Text, DateTimeOffset At);
