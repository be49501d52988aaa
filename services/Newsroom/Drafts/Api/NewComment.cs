namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>A remark for colleagues, which readers never see.</summary>
/// <param name="Id">Your own id of up to 64 characters. Sending it again adds nothing.</param>
/// <param name="Text">Plain text of 1 to 10,000 characters.</param>
/// <param name="Quote">The passage of the draft that is meant.</param>
/// <param name="Parent">Id of the comment to reply to, which must not be a reply itself.</param>
internal sealed record NewComment(string? Id, string? Text, string? Quote, string? Parent);
