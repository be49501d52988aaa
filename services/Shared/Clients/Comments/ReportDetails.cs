using Broadsheet.Site.Comments;

namespace Broadsheet.Clients.Comments;

/// <summary>A reader's report of a comment. It does not name the reader.</summary>
/// <param name="Reason">The reason that the reader chose.</param>
/// <param name="Note">The reader's explanation; may be empty.</param>
/// <param name="Created">Its time.</param>
public sealed record ReportDetails(CommentReason Reason, string Note, DateTimeOffset Created);
