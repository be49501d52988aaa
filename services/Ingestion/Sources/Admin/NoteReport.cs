namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>A note about a source for operators.</summary>
/// <param name="Text">What happened and what to do.</param>
/// <param name="At">Time of the note.</param>
internal sealed record NoteReport(string Text, DateTimeOffset At);
