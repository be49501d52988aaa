using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>
/// Finds the article of each item of a feed, usually by its guid. Several stories with the same guid become several
/// articles. A story that returns with another guid stays the same article.
/// </summary>
internal sealed class ItemMatcher
{
    // Items stay known for some time after they leave the feed, because they may come back.
    private const int MaxOlderItems = 50;

    private readonly ILookup<string, KnownItem> before;
    private readonly Dictionary<string, List<KnownItem>> listed = [];
    private readonly HashSet<string> takenIds = [];

    private ItemMatcher(IEnumerable<KnownItem> before) =>
        this.before = before
            .SelectMany(item => item.GetKeys().Select(key => (key, item)))
            .ToLookup(pair => pair.key, pair => pair.item);

    /// <summary>Gives each item the id of its article.</summary>
    /// <param name="items">The items of a document, in its order.</param>
    /// <param name="known">Items that the source has listed lately.</param>
    /// <returns>The stories in the same order, then the orders; and the known items for the next poll.</returns>
    public static (IReadOnlyList<FeedItem> Items, IReadOnlyList<KnownItem> Known) Identify(
        IReadOnlyList<FeedItem> items,
        IReadOnlyList<KnownItem> known
    )
    {
        var byIsOrder = items.ToLookup(item => item.Draft is { Status: ArticleStatus.Withdrawn, Guid: not null });
        var (stories, remembered) = IdentifyStories([.. byIsOrder[false]], known);
        var byGuid = remembered.ToLookup(item => item.Guid);
        var ids = remembered.Select(item => item.Id).ToHashSet();
        return (
            [.. stories, .. byIsOrder[true].Select(order => order with { Article = IdentifyOrder(order) })],
            remembered
        );

        // An order has a title and a date of its own, so only its guid counts. A story that has since come back under
        // another guid is not meant.
        Article IdentifyOrder(FeedItem order) =>
            byGuid[KnownItem.FromArticle(order.Article, order.Draft.Guid, null).Guid].FirstOrDefault() is { } story
                ? order.Article with
                {
                    Id = story.Id,
                }
            : ids.Contains(order.Article.Id) ? WithOwnId(order.Article, order.Draft.Guid)
            : order.Article;
    }

    /// <summary>
    /// Keeps the dates of a known item that was read in UTC before the publication's zone applied. With other dates it
    /// could count as another story, and its corrections as older versions.
    /// </summary>
    public static ArticleDraft KeepKnownDates(ArticleDraft draft, ILookup<DateTimeOffset?, KnownItem> knownByDate)
    {
        return
            (draft.FirstPublished ?? draft.Updated) is { Offset.Ticks: not 0 } date
            && !IsKnownAt(date)
            && IsKnownAt(AsUtc(date))
            ? draft with
            {
                FirstPublished = AsUtc(draft.FirstPublished),
                Updated = AsUtc(draft.Updated),
            }
            : draft;

        bool IsKnownAt(DateTimeOffset? time) => knownByDate[time].Any(known => known.SharesName(draft));

        static DateTimeOffset? AsUtc(DateTimeOffset? time) =>
            time is { } local ? new DateTimeOffset(local.DateTime, TimeSpan.Zero) : null;
    }

    private static (IReadOnlyList<FeedItem> Items, IReadOnlyList<KnownItem> Known) IdentifyStories(
        List<FeedItem> items,
        IReadOnlyList<KnownItem> known
    )
    {
        var matcher = new ItemMatcher(known);
        var keys = items
            .Select(item =>
                KnownItem.FromArticle(
                    item.Article,
                    item.Draft.Guid,
                    item.HasAssumedTimes ? null : item.Article.FirstPublished
                )
            )
            .ToList();
        // An item that is in the document twice is the same story.
        var first = keys.Select(matcher.FindEarlier).ToList();
        var ids = new string?[keys.Count];
        // The best matches come first. A match by the guid alone counts only while no other item has that guid.
        foreach (var score in new[] { KnownItem.SureMatch, KnownItem.WeakMatch, KnownItem.RenamedMatch })
            for (var at = 0; at < keys.Count; at++)
                if (first[at] is null && (score == KnownItem.SureMatch || matcher.IsAlone(keys[at])))
                    ids[at] ??= matcher.FindKnownId(keys[at], score);
        var result = new List<FeedItem>(items.Count);
        var remembered = new Dictionary<KnownItem, KnownItem>(ReferenceEqualityComparer.Instance);
        for (var at = 0; at < keys.Count; at++)
        {
            var article = items[at].Article;
            if (first[at] is { } earlier)
                article = article with { Id = remembered[earlier].Id };
            else if (ids[at] is { } id)
                article = article with { Id = id };
            else if (matcher.IsTaken(keys[at]))
                article = WithOwnId(article, items[at].Draft.Guid);
            matcher.takenIds.Add(article.Id);
            remembered[keys[at]] = keys[at] with { Id = article.Id };
            result.Add(items[at] with { Article = article });
        }
        var now = remembered.Values.Distinct().ToList();
        return (result, [.. now, .. known.Where(item => !matcher.takenIds.Contains(item.Id)).Take(MaxOlderItems)]);
    }

    private KnownItem? FindEarlier(KnownItem item)
    {
        var earlier = item.GetKeys()
            .SelectMany(key => listed.GetValueOrDefault(key) ?? [])
            .FirstOrDefault(other => item.Match(other, isSameDocument: true) > 0);
        if (earlier is null)
            foreach (var key in item.GetKeys())
                if (listed.TryGetValue(key, out var others))
                    others.Add(item);
                else
                    listed[key] = [item];
        return earlier;
    }

    private bool IsAlone(KnownItem item) => item.GetKeys().FirstOrDefault() is { } key && listed[key].Count == 1;

    private string? FindKnownId(KnownItem item, int minScore)
    {
        var found = item.GetKeys()
            .SelectMany(key => before[key])
            .Where(other => !takenIds.Contains(other.Id))
            .Select(other => (other.Id, Score: item.Match(other, isSameDocument: false)))
            .Where(match => match.Score >= minScore)
            .OrderByDescending(match => match.Score)
            .Select(match => match.Id)
            .FirstOrDefault();
        if (found is not null)
            takenIds.Add(found);
        return found;
    }

    // Whether the id that the guid or link gives belongs to another story.
    private bool IsTaken(KnownItem item) =>
        takenIds.Contains(item.Id)
        || item.GetKeys()
            .SelectMany(key => before[key])
            .Any(other => other.Id == item.Id || (item.Guid is not null && other.Guid == item.Guid));

    private static Article WithOwnId(Article article, string? guid) =>
        article with
        {
            Id = ArticleIdentity.GetId(
                article.Source.Id!,
                $"{guid}\n{article.Source.Address}\n{article.Headline}",
                null,
                "",
                ""
            ),
            Names = ArticleIdentity.GetNames(null, WebAddress.Resolve(article.Source.Address)),
        };
}
