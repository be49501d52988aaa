namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>A finding of the checklist.</summary>
/// <param name="Message">The fault and its remedy.</param>
/// <param name="Target">
/// The part to fix: a field's name, <c>lead</c> for the lead picture, <c>picture:N</c> for the body's pictures from 0,
/// or <c>comments</c>. Absent if it is about no single part.
/// </param>
/// <param name="IsRequired">Whether it stops the publication. Otherwise it is advice.</param>
public sealed record ChecklistItem(string Message, string? Target, bool IsRequired);
