namespace Broadsheet.Clients.Comments;

/// <summary>A comment with the staff badge. It is published at once.</summary>
/// <param name="ArticleId">Id of the article.</param>
/// <param name="Text">Plain text.</param>
/// <param name="ReplyTo">Id of the published comment that it answers.</param>
public sealed record StaffComment(string? ArticleId, string? Text, string? ReplyTo)
{
    /// <summary>The name to show; by default that of the site.</summary>
    public string? Name { get; init; }

    /// <summary>Id of the person in the newsroom, whose export and erasure then cover the comment.</summary>
    public string? PersonId { get; init; }
}
