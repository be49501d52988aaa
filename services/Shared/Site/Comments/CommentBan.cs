using Broadsheet.Contracts;

namespace Broadsheet.Site.Comments;

/// <summary>Stops a member from commenting. Reading, paying and cancelling go on.</summary>
/// <param name="Reason">The reason, which the member sees.</param>
/// <param name="End">Time at which the ban ends; absent if it never does.</param>
public sealed record CommentBan(CommentReason Reason, DateTimeOffset? End) : ExtensibleRecord
{
    public bool IsRunning(DateTimeOffset now) => End is null || End > now;
}
