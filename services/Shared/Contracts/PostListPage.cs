namespace Broadsheet.Contracts;

/// <summary>A page of posts. Send <c>next</c> as <c>after</c>; the last page has none.</summary>
public sealed record PostListPage(IEnumerable<LivePost> Posts, string? Next);
