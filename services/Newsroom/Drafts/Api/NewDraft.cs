using System.Text.Json.Nodes;
using Broadsheet.Newsroom.Planning;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>The content of a new draft, or the article or page whose draft is opened.</summary>
/// <param name="Article">The content of a new article. It is checked when the draft is published.</param>
/// <param name="ArticleId">In place of <c>article</c>: a stored article, or an item in review.</param>
/// <param name="PageId">In place of <c>article</c>: an existing static page.</param>
/// <param name="TranslateTo">With <c>articleId</c>: opens its translation into the language of an edition.</param>
/// <param name="IsPage">
/// With <c>article</c>: makes a static page from headline, standfirst, body, pictures and language. The slug is
/// its path.
/// </param>
/// <param name="IsQuickFix">With <c>articleId</c>: a draft of the live text, beside the shared draft.</param>
internal sealed record NewDraft(
    JsonObject? Article,
    string? ArticleId,
    string? PageId,
    string? TranslateTo,
    bool IsPage = false,
    bool IsQuickFix = false
)
{
    /// <summary>The person who is asked to write it, from <c>/api/people</c>. They become a missing byline.</summary>
    public string? AssigneeId { get; init; }

    /// <summary>The desk's instructions, as plain text of at most 10,000 characters. Readers never get them.</summary>
    public string? Brief { get; init; }

    /// <summary>The day on which it should run, like <c>2027-05-17</c>. It schedules and dates nothing.</summary>
    public string? PlannedDay { get; init; }

    /// <summary>
    /// Time by which the text is due; without an offset in the publication's zone. A day alone means its end.
    /// </summary>
    public string? Deadline { get; init; }

    internal PlanChange ToPlan() => new(Brief, PlannedDay, Deadline);
}
