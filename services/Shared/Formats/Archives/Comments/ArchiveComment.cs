namespace Broadsheet.Formats.Archives.Comments;

/// <summary>A comment in an export.</summary>
/// <param name="Id">Identifies it within its thread, in every export of the same site.</param>
/// <param name="Name">Its author's name; may be empty.</param>
/// <param name="Text">Plain text.</param>
/// <param name="Created">The time at which it was written.</param>
public sealed record ArchiveComment(string Id, string Name, string Text, DateTimeOffset Created)
{
    /// <summary>Id of the outermost imported comment above it; null if there is none.</summary>
    public string? Parent { get; init; }

    /// <summary>Id of the comment that it answers; null if that is its parent, or is not imported.</summary>
    public string? ReplyTo { get; init; }

    /// <summary>Its author's e-mail address. It must be hashed before anything is stored.</summary>
    public string? Email { get; init; }

    /// <summary>Whether it was waiting for moderation.</summary>
    public bool IsHeld { get; init; }
}
