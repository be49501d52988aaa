using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;

namespace Broadsheet.Ingestion.Policy;

/// <summary>Holds an item that is dated far ahead. The date may be its release, an event's day or a mistake.</summary>
internal static class FutureDateRule
{
    // A wrong time zone explains up to a day.
    private static readonly TimeSpan MaxLead = TimeSpan.FromDays(1);

    public static ArticleDraft Apply(ArticleDraft draft, DateTimeOffset now)
    {
        var date = draft.FirstPublished ?? draft.Updated;
        var isStated = draft.IsVerbatim || draft.Embargo > now || draft.Status == ArticleStatus.Withdrawn;
        if (isStated || !(date > now + MaxLead))
            return draft;
        return draft.AddDoubt($"It is dated {date:u}, more than a day ahead.") with
        {
            SuggestedTime = date,
            FirstPublished = null,
            Updated = draft.Updated > now ? null : draft.Updated,
        };
    }
}
