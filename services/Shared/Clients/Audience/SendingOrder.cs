using Broadsheet.Contracts;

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

    /// <summary>Id of the scheduled change that the mail follows.</summary>
    public string? PlanId { get; init; }

    /// <summary>For a preview or test, a text that is not public yet.</summary>
    public Article? Draft { get; init; }

    /// <summary>Whether a preview or test has what a member with every tier gets.</summary>
    public bool IsForMember { get; init; }
}
