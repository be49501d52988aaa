using Broadsheet.Site.Comments;

namespace Broadsheet.Clients.Comments;

/// <summary>One decision about some comments.</summary>
/// <param name="Ids">Ids of 1 to 100 comments.</param>
/// <param name="Action">The decision to apply to each comment. <c>Reject</c> needs a <see cref="Reason"/>.</param>
/// <param name="Reason">The reason for a rejection. Its author gets a mail, unless it is spam.</param>
public sealed record CommentOrder(IReadOnlyList<string>? Ids, CommentAction? Action, CommentReason? Reason)
{
    /// <summary>
    /// The states in which the sender saw the comments, by their ids. One that somebody else has decided since then is
    /// left alone, with status 412.
    /// </summary>
    public IReadOnlyDictionary<string, CommentState>? Seen { get; init; }

    /// <summary>
    /// The numbers of earlier texts that the sender saw, by ids. A comment that has been edited since is not approved,
    /// with status 412.
    /// </summary>
    public IReadOnlyDictionary<string, int>? SeenEdits { get; init; }

    /// <summary>The name of the act in the audit log.</summary>
    public string GetAuditAction() => $"comment.{Action}".ToLowerInvariant();

    /// <summary>The audit log gets the id and the reason's code, and no word of a comment.</summary>
    public string GetAuditSubject(string id) => Action == CommentAction.Reject ? $"{id} {Reason}" : id;
}
