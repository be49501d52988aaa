using Broadsheet.Site.Comments;

namespace Broadsheet.Clients.Comments;

/// <summary>Bans a member from commenting.</summary>
/// <param name="Reason">The reason, which the member sees.</param>
/// <param name="End">Time at which the ban ends; by default never.</param>
/// <param name="RemoveComments">Whether all the member's comments are rejected. Lifting the ban can undo that.</param>
public sealed record BanOrder(CommentReason? Reason, DateTimeOffset? End, bool RemoveComments);
