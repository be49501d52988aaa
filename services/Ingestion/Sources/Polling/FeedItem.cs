using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Intake.Acceptances;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>An item of a feed, and its article.</summary>
/// <param name="Draft">The item as the feed has it.</param>
/// <param name="Article">The article.</param>
/// <param name="HasAssumedTimes">Whether the feed has no plausible date.</param>
/// <param name="HasTitle">Whether the item has a title. Otherwise its page must have one.</param>
internal sealed record FeedItem(ArticleDraft Draft, Article Article, bool HasAssumedTimes, bool HasTitle)
{
    /// <summary>The policy's outcome, with the article before its id was matched.</summary>
    public PendingArticle? Pending { get; init; }
}
