using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Storage.Copies;

namespace Broadsheet.Storage.Articles;

/// <summary>Decides how an operator's order changes a stored article.</summary>
internal static class ArticleOrders
{
    /// <summary>The last place at the top of the home page; articles below it are unpinned.</summary>
    public const int LastPlace = 20;

    /// <summary>The article after an order; the same object if a later order is known.</summary>
    public static StoredArticle Apply(StoredArticle current, ArticleOrdered order, DateTimeOffset now) =>
        order switch
        {
            { Kill: not null } or { Revive: true } => SetKill(current, order, now),
            { Pin: { } pin } => Pin(current, pin, order, now),
            _ => current,
        };

    /// <summary>
    /// The articles that must move, because a newer order gave their place to another one. Each moves down by one
    /// place; the caller repeats this until nothing moves.
    /// </summary>
    public static IReadOnlyList<StoredArticle> FindDisplaced(IReadOnlyList<StoredArticle> pinned, DateTimeOffset now) =>
        [
            .. pinned
                .GroupBy(stored => (stored.Article.Edition, stored.Article.Pin))
                .SelectMany(same =>
                    same.OrderBy(stored => StoredTimes.IsAhead(stored.PinOrdered, now))
                        .ThenByDescending(stored => stored.PinOrdered)
                        .ThenBy(stored => stored.Id)
                        .Skip(1)
                ),
        ];

    /// <summary>
    /// The order that an earlier release sent as an article without words, or null if the message is a copy. Such
    /// messages may still wait in the broker or in Ingestion's store during an upgrade.
    /// </summary>
    public static ArticleOrdered? FromEarlierRelease(ArticleReceived received)
    {
        var isWithdrawal = received.Article is { Status: ArticleStatus.Withdrawn, Source.Id: null };
        return received.Pin is null && !isWithdrawal
            ? null
            : new ArticleOrdered
            {
                ReceiptId = received.ReceiptId,
                OrderedAt = received.ReceivedAt,
                ArticleId = received.Article.Id,
                Kill = received.Pin is null ? new KillNotice() : null,
                Pin = received.Pin,
            };
    }

    /// <summary>Moves the article down by one place, if it still has the place that another one was given.</summary>
    public static StoredArticle DisplacePin(StoredArticle current, int place) =>
        current.Article.Pin != place
            ? current
            : current.Change(
                place < LastPlace
                    ? current.Article with
                    {
                        Pin = place + 1,
                    }
                    : current.Article with
                    {
                        Pin = null,
                        PinnedUntil = null,
                    },
                null,
                "Another article was pinned at its place"
            );

    /// <summary>The article without a picture, also in its plans and in the copies beside it.</summary>
    public static StoredArticle RemovePicture(StoredArticle current, string id, string? by) =>
        ChangeAllTexts(current, by, "A picture was killed", article =>
            ArticlePictures.Remove(article, picture => picture.MediaId == id)
        );

    public static StoredArticle RemoveFile(StoredArticle current, string id) =>
        ChangeAllTexts(current, null, "A file was deleted", article =>
            article with
            {
                Body = LinkedDocument.RemoveLinks(article.Body, id),
                Videos = [.. article.Videos.Where(video => video.MediaId != id)],
                Audio = [.. article.Audio.Where(file => file.MediaId != id)],
            }
        );

    // Scheduled changes and other sources' copies would otherwise bring the file back.
    private static StoredArticle ChangeAllTexts(
        StoredArticle current,
        string? by,
        string note,
        Func<Article, Article> change
    ) =>
        current.Change(change(current.Article), by, note) with
        {
            Plans = [.. current.Plans.Select(plan => plan with { From = change(plan.From), To = change(plan.To) })],
            Others = [.. current.Others.Select(other => other with { Article = change(other.Article) })],
        };

    private static StoredArticle SetKill(StoredArticle current, ArticleOrdered order, DateTimeOffset now)
    {
        if (!StoredTimes.Follows(order.OrderedAt, current.KillOrdered, now))
            return current;
        var article = order.Kill is null ? current.Article : current.Article with { Pin = null, PinnedUntil = null };
        return current.Change(article with { Kill = order.Kill }, order.By, order.Reason) with
        {
            KillOrdered = order.OrderedAt,
            KilledWithOriginal = null,
            Newest = current.Article.Kill is null ? current.Newest : FindNewest(current),
        };
    }

    // A copy that came while the article was killed must not be applied when its event is delivered again.
    private static CopyStamp FindNewest(StoredArticle current) =>
        current.Others.FirstOrDefault(other => other.Article.Id == (current.Lead ?? current.Id)) is { } beside
        && beside.Newest.CompareTo(current.Newest) > 0
            ? beside.Newest
            : current.Newest;

    private static StoredArticle Pin(StoredArticle current, PinOrder pin, ArticleOrdered order, DateTimeOffset now)
    {
        if (!StoredTimes.Follows(order.OrderedAt, current.PinOrdered, now))
            return current;
        var place =
            pin.Until <= now || current.Article is not { Status: ArticleStatus.Published, Kill: null }
                ? null
                : pin.Place;
        var article = current.Article with { Pin = place, PinnedUntil = place is null ? null : pin.Until };
        return current.Change(article, order.By, order.Reason) with { PinOrdered = order.OrderedAt };
    }
}
