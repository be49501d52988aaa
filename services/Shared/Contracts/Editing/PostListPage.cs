namespace Broadsheet.Contracts;

/// <summary>A page of a live blog's posts.</summary>
/// <param name="Posts">The posts on this page, each with its text.</param>
/// <param name="Next">The value of <c>after</c> for the next page; absent on the last.</param>
public sealed record PostListPage(IEnumerable<LivePost> Posts, string? Next)
{
    /// <summary>On the first page, the pinned post if it is older than those of the page; otherwise absent.</summary>
    public LivePost? Pinned { get; init; }
}
