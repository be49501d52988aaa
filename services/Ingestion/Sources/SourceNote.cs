namespace Broadsheet.Ingestion.Sources;

/// <summary>A note about a source for operators, about a problem with its items.</summary>
/// <param name="SourceId">Id of the source, or <c>api</c>.</param>
/// <param name="Key">Identifies the problem, so that it is noted only once.</param>
/// <param name="Kind">The subject.</param>
/// <param name="Text">What happened and what to do.</param>
/// <param name="At">Time of the note.</param>
internal sealed record SourceNote(string SourceId, string Key, SourceNoteKind Kind, string Text, DateTimeOffset At)
{
    /// <summary>Most notes that are kept for a source.</summary>
    public const int Most = 50;
}
