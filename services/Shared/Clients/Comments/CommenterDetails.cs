using Broadsheet.Site.Comments;

namespace Broadsheet.Clients.Comments;

/// <summary>The record of a member who has commented.</summary>
/// <param name="Id">The commenter's id in the members API.</param>
/// <param name="Name">The name of the latest comment; empty once the member is erased.</param>
/// <param name="Published">Number of published comments.</param>
/// <param name="Rejected">Number of rejected comments.</param>
/// <param name="IsWatched">Whether all new comments wait for an editor.</param>
/// <param name="Ban">The ban that is in force; absent if there is none.</param>
public sealed record CommenterDetails(
    string Id,
    string Name,
    long Published,
    long Rejected,
    bool IsWatched,
    CommentBan? Ban
);
