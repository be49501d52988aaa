namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>One page of drafts.</summary>
/// <param name="Drafts">The drafts, without their content and comments.</param>
/// <param name="Next">The value of <c>after</c> for the next page; absent on the last one.</param>
internal sealed record DraftList(IReadOnlyList<DraftReport> Drafts, string? Next);
