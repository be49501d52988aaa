using Broadsheet.Site.Comments;

namespace Broadsheet.Clients.Comments;

/// <summary>A reader's report of a comment.</summary>
/// <param name="Reason">The reason that the reader chose.</param>
/// <param name="Note">The reader's explanation; may be empty.</param>
/// <param name="Created">Time at which the reader reported the comment.</param>
public sealed record ReportDetails(CommentReason Reason, string Note, DateTimeOffset Created)
{
    /// <summary>The e-mail address that the reader typed for a reply, which nobody has verified.</summary>
    public string? Email { get; init; }
}
