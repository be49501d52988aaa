using Broadsheet.Contracts;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Review;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>The answer for an accepted article or order.</summary>
/// <param name="Id">Id of the article.</param>
/// <param name="Page">Permanent address that redirects to its page, once the page exists.</param>
/// <param name="Receipts">Address of its receipts, which show its progress.</param>
internal sealed record AcceptedArticle(string Id, string Page, string Receipts)
{
    /// <summary>
    /// Members of the current version that the sent article leaves out, and which are now empty. A changed section is
    /// listed too. To change single members, use <c>PATCH</c>.
    /// </summary>
    public IReadOnlyList<string>? Cleared { get; init; }

    /// <summary>
    /// Members of the request that an article does not have, such as a misspelt one; the first 20.
    /// </summary>
    public IReadOnlyList<string>? Ignored { get; init; }

    /// <summary>Why readers may not see the sent article, or not all of its pictures; null if they will.</summary>
    public string? Notice { get; init; }

    /// <summary>Id of the plan that the text becomes, if it is under embargo and the article is public.</summary>
    public string? Plan { get; init; }

    /// <summary><c>review</c> or <c>rejected</c> if the sent article is not published; otherwise null.</summary>
    public string? State { get; init; }

    /// <summary>The reasons for the review; null if there is none.</summary>
    public ReviewReport? Review { get; init; }

    /// <summary>Content that was removed or changed, one sentence each; null if there is none.</summary>
    public IReadOnlyList<string>? Changes { get; init; }

    /// <summary>The response with the changes of the sent article, and with its review if it has one.</summary>
    public AcceptedArticle AddOutcome(PendingArticle sent, ReviewItem? review)
    {
        var changes = sent.Changes.Union(review?.Pending?.Changes ?? []).ToList();
        return this with
        {
            Changes = changes is [] ? null : changes,
            State = review?.State,
            Review = ReviewReport.Create(review),
            Notice = review is null ? Notice : ReviewReport.Describe(review),
            Plan = review is null ? Plan : null,
        };
    }
}
