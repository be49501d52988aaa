namespace Broadsheet.Contracts;

/// <summary>A page of an import's report.</summary>
/// <param name="Notes">The lines, sorted by kind.</param>
/// <param name="Next">The value of <c>after</c> for the next page; absent on the last one.</param>
public sealed record ImportNotePage(IReadOnlyList<ImportNote> Notes, string? Next);
