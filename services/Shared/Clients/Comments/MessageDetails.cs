namespace Broadsheet.Clients.Comments;

/// <summary>A message from the contact form.</summary>
/// <param name="Id">Names the message in <c>/api/comments/messages/{id}</c>.</param>
/// <param name="Text">The sender's words, as plain text.</param>
/// <param name="Email">The address that the sender typed, which nobody has verified.</param>
/// <param name="Created">Time at which the reader sent it.</param>
/// <param name="IsHandled">Whether an editor has dealt with it.</param>
public sealed record MessageDetails(string Id, string Text, string? Email, DateTimeOffset Created, bool IsHandled)
{
    /// <summary>For an error report, the id of its article.</summary>
    public string? ArticleId { get; init; }

    /// <summary>The article's headline; absent while the article is off the site.</summary>
    public string? Headline { get; init; }

    /// <summary>The version of the article that the sender had.</summary>
    public int? Version { get; init; }

    /// <summary>The version that readers get now.</summary>
    public int? CurrentVersion { get; init; }

    /// <summary>The faulty passage, as the sender quotes it.</summary>
    public string? Passage { get; init; }
}
