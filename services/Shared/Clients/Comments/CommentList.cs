namespace Broadsheet.Clients.Comments;

/// <summary>A page of comments.</summary>
/// <param name="Items">At most 50. A caller with a section limit may get fewer, although more follow.</param>
/// <param name="Next">The parameter <c>after</c> of the next page; absent on the last.</param>
public sealed record CommentList(IReadOnlyList<CommentDetails> Items, string? Next);
