namespace Broadsheet.Newsroom.Drafts;

/// <summary>Some earlier texts of a draft, and the value of <c>before</c> for the next ones, or null.</summary>
public sealed record DraftVersionPage(IReadOnlyList<DraftVersionReport> Versions, int? Next);
