namespace Broadsheet.Site.Comments;

/// <summary>A comment as the public sees it.</summary>
/// <param name="Id">Send it as <c>replyTo</c> to reply, or in <c>ids</c> of a decision.</param>
/// <param name="Name">Its author's name; empty for an imported comment without one.</param>
/// <param name="Text">Plain text; absent for the placeholder of a removed comment above its replies.</param>
public sealed record ShownComment(string Id, string Name, string? Text)
{
    /// <summary>Time at which it was first written. An edit does not change it.</summary>
    public DateTimeOffset Time { get; init; }

    /// <summary>The version of the article that its author had; absent for an imported comment.</summary>
    public int? Version { get; init; }

    /// <summary>Whether the newsroom wrote it, so that it has the staff badge.</summary>
    public bool IsStaff { get; init; }

    /// <summary>The author of the reply that it answers; absent if it answers the first comment, or nobody.</summary>
    public string? ReplyTo { get; init; }

    /// <summary>The published replies below it. Replies have none of their own.</summary>
    public IReadOnlyList<ShownComment> Replies { get; init; } = [];

    /// <summary>Whether its author has changed the text since writing it.</summary>
    public bool IsEdited { get; init; }

    /// <summary>Whether its text is missing because it waits for an editor, and not because it was removed.</summary>
    public bool IsWaiting { get; init; }
}
