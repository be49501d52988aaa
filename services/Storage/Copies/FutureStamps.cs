using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Storage.Articles;

namespace Broadsheet.Storage.Copies;

/// <summary>Keeps a copy that is stamped in the future from outranking the one that its sender sends now.</summary>
internal static class FutureStamps
{
    /// <summary>The article with that sender's stamps moved before the received copy, if they are ahead.</summary>
    public static StoredArticle Rewind(StoredArticle current, ArticleReceived received, DateTimeOffset now)
    {
        var id = received.Article.Id;
        return current with
        {
            Newest = id == current.ShownId ? Rewind(current.Newest, received, now) : current.Newest,
            Others =
            [
                .. current.Others.Select(other =>
                    other.Article.Id == id ? other with { Newest = Rewind(other.Newest, received, now) } : other
                ),
            ],
        };
    }

    private static CopyStamp Rewind(CopyStamp stamp, ArticleReceived received, DateTimeOffset now)
    {
        if (!StoredTimes.Follows(received.ReceivedAt, stamp.ReceivedAt, now))
            return stamp;
        var wasClockAhead = stamp.ReceivedAt > received.ReceivedAt;
        // A source's own dates keep their order even if they are ahead, as with a wrong time zone.
        var isDatedNow = received.Origin is { IsUndated: true, IsOpenOrder: not true };
        var isDateVoid = (wasClockAhead || isDatedNow) && StoredTimes.IsAhead(stamp.Updated, now);
        return stamp with
        {
            Updated = isDateVoid ? DateTimeOffset.UnixEpoch : stamp.Updated,
            ReceivedAt = wasClockAhead ? received.ReceivedAt.AddMilliseconds(-1) : stamp.ReceivedAt,
        };
    }
}
