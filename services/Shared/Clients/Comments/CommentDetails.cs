using Broadsheet.Site.Comments;

namespace Broadsheet.Clients.Comments;

/// <summary>A comment with all that an editor needs to decide about it.</summary>
/// <param name="Id">Send it in <c>ids</c> of <c>POST /api/comments/decisions</c>.</param>
/// <param name="ArticleId">Id of the article below which it was written.</param>
/// <param name="Name">The author's name as readers see it.</param>
/// <param name="Text">The current wording, as plain text.</param>
/// <param name="State">
/// Whether it is held, published, rejected or deleted. Send it in <c>seen</c> with a decision.
/// </param>
/// <param name="Created">The time at which it was written.</param>
public sealed record CommentDetails(
    string Id,
    string ArticleId,
    string Name,
    string Text,
    CommentState State,
    DateTimeOffset Created
)
{
    /// <summary>The article's headline; absent while the article is off the site.</summary>
    public string? Headline { get; init; }

    /// <summary>Whether it waits for a decision, because it is held or reported.</summary>
    public bool IsQueued { get; init; }

    /// <summary>Whether the newsroom wrote it, so that it has the staff badge.</summary>
    public bool IsStaff { get; init; }

    /// <summary>Whether it is also shown above its thread.</summary>
    public bool IsFeatured { get; init; }

    /// <summary>The reason why it was held for an editor; absent if there is none.</summary>
    public HoldReason? HoldReason { get; init; }

    /// <summary>The reason for a rejection.</summary>
    public CommentReason? Reason { get; init; }

    /// <summary>
    /// Whether it was rejected with all others of its author, so that lifting the ban can bring it back.
    /// </summary>
    public bool IsRemovedByBan { get; init; }

    /// <summary>The comment that it answers.</summary>
    public ShownComment? Parent { get; init; }

    /// <summary>The newest 20 reports since the last decision.</summary>
    public IReadOnlyList<ReportDetails> Reports { get; init; } = [];

    /// <summary>The member who wrote it; absent for staff and for imported comments.</summary>
    public CommenterDetails? Author { get; init; }

    /// <summary>The words of the settings for which it is held.</summary>
    public IReadOnlyList<string> ListedWords { get; init; } = [];

    /// <summary>Its texts before each of its author's edits, the oldest first.</summary>
    public IReadOnlyList<string> EarlierTexts { get; init; } = [];

    /// <summary>
    /// Whether its author has deleted it, so that only editors still see it. Approving it then deletes it.
    /// </summary>
    public bool IsDeletedByAuthor { get; init; }

    /// <summary>Whether it was imported with an e-mail address, by which its author can be erased.</summary>
    public bool HasGuestAddress { get; init; }
}
