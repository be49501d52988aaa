namespace Broadsheet.Clients.Comments;

/// <summary>The result of a decision about one comment.</summary>
/// <param name="Id">Id of the comment.</param>
/// <param name="Status">
/// 200 if it was carried out. 404: there is no such comment. 409: its state does not allow it.
/// </param>
/// <param name="Detail">The reason why it was not.</param>
public sealed record CommentOutcome(string Id, int Status, string? Detail);
