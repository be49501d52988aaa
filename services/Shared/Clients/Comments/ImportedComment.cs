namespace Broadsheet.Clients.Comments;

/// <summary>A comment of an old site.</summary>
/// <param name="ArticleId">Id of its article, which need not be stored yet.</param>
/// <param name="Source">
/// Its system and its id there, such as <c>wordpress:12</c>. It is unique within the article.
/// </param>
/// <param name="Name">Its author's name; may be empty.</param>
/// <param name="Text">Plain text of any length.</param>
/// <param name="Created">The time at which it was written.</param>
public sealed record ImportedComment(string ArticleId, string Source, string Name, string Text, DateTimeOffset Created)
{
    /// <summary>The <see cref="Source"/> of the outermost comment above it; null if it is no reply.</summary>
    public string? Parent { get; init; }

    /// <summary>The <see cref="Source"/> of the comment that it answers, if that is a reply itself.</summary>
    public string? ReplyTo { get; init; }

    /// <summary>The hash of its author's address, see <c>DataSubject.DeriveId</c>; null without one.</summary>
    public string? AddressHash { get; init; }

    /// <summary>Whether it was waiting for moderation.</summary>
    public bool IsHeld { get; init; }
}
