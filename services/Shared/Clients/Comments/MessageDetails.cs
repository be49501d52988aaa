namespace Broadsheet.Clients.Comments;

/// <summary>A message from the contact form.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Text">Plain text.</param>
/// <param name="Email">The address that the sender typed, which nobody has verified.</param>
/// <param name="Created">Its time.</param>
/// <param name="IsHandled">Whether an editor has dealt with it.</param>
public sealed record MessageDetails(string Id, string Text, string? Email, DateTimeOffset Created, bool IsHandled)
{
    /// <summary>For an error report, the id of its article.</summary>
    public string? ArticleId { get; init; }

    /// <summary>The article's headline; null while the article is off the site.</summary>
    public string? Headline { get; init; }

    /// <summary>The version of the article that the sender had.</summary>
    public int? Version { get; init; }

    /// <summary>The version that readers get now.</summary>
    public int? CurrentVersion { get; init; }

    /// <summary>The faulty passage, as the sender quotes it.</summary>
    public string? Passage { get; init; }
}
