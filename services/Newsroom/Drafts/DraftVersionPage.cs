namespace Broadsheet.Newsroom.Drafts;

/// <summary>A page of a draft's earlier texts.</summary>
/// <param name="Versions">Up to 50 versions, the newest first, without their content.</param>
/// <param name="Next">The value of <c>before</c> for the next page; absent on the last.</param>
public sealed record DraftVersionPage(IReadOnlyList<DraftVersionReport> Versions, int? Next);
