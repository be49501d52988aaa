using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>An embargo that its source no longer names. It runs on until an editor decides.</summary>
/// <param name="End">The end of the embargo. The question is void once the article has another.</param>
/// <param name="IsAnswered">Whether an editor has chosen to keep the embargo.</param>
internal sealed record DroppedEmbargo(DateTimeOffset End, bool IsAnswered) : ExtensibleRecord;
