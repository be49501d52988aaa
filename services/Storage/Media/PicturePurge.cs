using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Storage.Articles;
using MassTransit;

namespace Broadsheet.Storage.Media;

/// <summary>Purges withdrawn pictures from the CDN. Their return needs no purge, because 410 is never cached.</summary>
internal static class PicturePurge
{
    /// <summary>
    /// Purges the pictures that a version took off the site. Call it before the version is marked as announced, so
    /// that the sweep repeats it after a crash.
    /// </summary>
    public static async Task PurgeAsync(
        IMediumUses uses,
        IBus bus,
        StoredArticle stored,
        CancellationToken cancellation
    )
    {
        if (stored.Article is { Version: 1, Status: ArticleStatus.Published })
            return;
        var dropped = await uses.ListDroppedAsync(stored.Article, cancellation);
        await PurgeAsync(uses, bus, dropped, stored.StoredAt, cancellation);
    }

    /// <summary>Purges those of the media that are withdrawn.</summary>
    public static async Task PurgeAsync(
        IMediumUses uses,
        IBus bus,
        IEnumerable<string> mediumIds,
        DateTimeOffset changedAt,
        CancellationToken cancellation
    )
    {
        var tags = new List<string>();
        foreach (var id in mediumIds)
            if (await uses.IsWithdrawnAsync(id, cancellation))
                tags.Add(PictureKill.GetPageTag(id));
        if (tags.Count > 0)
            await bus.PublishCancellableAsync(
                new PagesChanged
                {
                    Tags = tags,
                    Gone = tags,
                    ChangedAt = changedAt,
                },
                cancellation
            );
    }
}
