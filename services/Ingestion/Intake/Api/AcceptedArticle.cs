using Broadsheet.Contracts;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Review;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>The response to an accepted article or takedown.</summary>
/// <param name="Id">
/// Names the article in <c>/api/articles/{id}</c>. The same <c>guid</c> always gets the same id.
/// </param>
/// <param name="Page">Permanent URL that redirects to its page, once the page exists.</param>
/// <param name="Receipts">URL of its receipts, which show its progress.</param>
internal sealed record AcceptedArticle(string Id, string Page, string Receipts)
{
    /// <summary>
    /// Fields of the current version that the sent article leaves out, and which are now empty. A changed section is
    /// listed too. To change single fields, use <c>PATCH</c>.
    /// </summary>
    public IReadOnlyList<string>? Cleared { get; init; }

    /// <summary>The read-only fields of a stored article that was sent back; absent if there were none.</summary>
    public IReadOnlyList<string>? Ignored { get; init; }

    /// <summary>
    /// The reason why readers may not see the sent article, or not all of its pictures; absent if they will.
    /// </summary>
    public string? Notice
    {
        get => ChangeNotice.Join(Notices);
        init => Notices = ChangeNotice.Append(null, value);
    }

    /// <summary>The parts of <see cref="Notice"/>, one for each effect, with fields for programs.</summary>
    public IReadOnlyList<ChangeNotice>? Notices { get; init; }

    /// <summary>
    /// Id of the scheduled change that the text becomes, if it is under embargo and the article is public.
    /// </summary>
    public string? Plan { get; init; }

    /// <summary><c>review</c> or <c>rejected</c> if the sent article is not published; otherwise absent.</summary>
    public string? State { get; init; }

    /// <summary>The reasons for the review; absent if there is none.</summary>
    public ReviewReport? Review { get; init; }

    /// <summary>Content that was removed or changed, one sentence each; absent if there is none.</summary>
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
            Notices = review is null ? Notices : [new(ReviewReport.Describe(review))],
            Plan = review is null ? Plan : null,
        };
    }
}
