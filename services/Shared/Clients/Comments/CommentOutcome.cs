namespace Broadsheet.Clients.Comments;

/// <summary>The result of a decision about one comment.</summary>
/// <param name="Id">One of the request's <c>ids</c>.</param>
/// <param name="Status">
/// 200 if it was carried out. 404: there is no such comment. 409: its state does not allow it. 412: it has changed
/// since the sender saw it.
/// </param>
/// <param name="Detail">The reason why the decision was not carried out; absent if it was.</param>
public sealed record CommentOutcome(string Id, int Status, string? Detail);
