namespace Broadsheet.Audience.Comments;

/// <summary>A comment as a member has sent it.</summary>
/// <param name="Name">The name to show; null to keep the member's.</param>
/// <param name="Text">The text.</param>
/// <param name="ReplyTo">Id of the comment that it answers.</param>
/// <param name="Version">The version of the article when the form was opened.</param>
/// <param name="WantsReplies">Whether the member asks for mail about replies.</param>
internal sealed record CommentInput(string? Name, string? Text, string? ReplyTo, int? Version, bool WantsReplies);
