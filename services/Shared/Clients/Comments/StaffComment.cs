namespace Broadsheet.Clients.Comments;

/// <summary>A comment with the staff badge. It is published at once.</summary>
/// <param name="ArticleId">Id of the article below which it appears.</param>
/// <param name="Text">Plain text of 1 to 3,000 characters.</param>
/// <param name="ReplyTo">Id of the published comment that it answers.</param>
public sealed record StaffComment(string? ArticleId, string? Text, string? ReplyTo)
{
    /// <summary>The name to show, of at most 50 characters; by default that of the site.</summary>
    public string? Name { get; init; }

    /// <summary>Id of the person in the newsroom, whose export and erasure then cover the comment.</summary>
    public string? PersonId { get; init; }
}
