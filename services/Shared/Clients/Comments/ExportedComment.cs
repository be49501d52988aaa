namespace Broadsheet.Clients.Comments;

/// <summary>A comment for the site's export.</summary>
/// <param name="Id">Id of the comment.</param>
/// <param name="Name">Its author's name; may be empty.</param>
/// <param name="Text">Plain text.</param>
/// <param name="Created">The time at which it was written.</param>
public sealed record ExportedComment(string Id, string Name, string Text, DateTimeOffset Created)
{
    /// <summary>Id of the outermost comment above it; null if it is no reply.</summary>
    public string? ParentId { get; init; }

    /// <summary>Id of the comment that it answers: its parent, or one of that one's replies.</summary>
    public string? ReplyToId { get; init; }

    /// <summary>Whether those who read the article see it. It is not shown while its thread is hidden.</summary>
    public bool IsShown { get; init; }
}
