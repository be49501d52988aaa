namespace Broadsheet.Formats.Archives.Comments;

/// <summary>A comment as its export has it, before its thread is flattened.</summary>
/// <param name="Comment">Its content. The id is empty if the export gives none.</param>
/// <param name="AnsweredId">Id of the comment that it answers.</param>
/// <param name="SkipKind">The <see cref="Contracts.SkippedComment"/> that the export gives it; otherwise null.</param>
internal sealed record WrittenComment(ArchiveComment Comment, string? AnsweredId, string? SkipKind);
