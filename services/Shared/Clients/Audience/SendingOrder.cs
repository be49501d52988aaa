namespace Broadsheet.Clients.Audience;

/// <summary>Asks for an article to be mailed to a newsletter's readers. Repeating it sends nothing more.</summary>
/// <param name="Newsletter">Id of the newsletter.</param>
/// <param name="ArticleId">Id of the article; null for the next digest, in a preview or test.</param>
/// <param name="Due">Time to send at; null for now.</param>
public sealed record SendingOrder(string Newsletter, string? ArticleId, DateTimeOffset? Due = null)
{
    /// <summary>The article's embargo, if it has one. The mail follows when the article is released earlier.</summary>
    public DateTimeOffset? Embargo { get; init; }

    /// <summary>The address that gets a test.</summary>
    public string? TestTo { get; init; }
}
