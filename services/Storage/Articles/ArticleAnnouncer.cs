using Broadsheet.Contracts;
using Broadsheet.Hosting.Concurrency;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Storage.LivePosts;
using Broadsheet.Storage.Media;
using Broadsheet.Storage.Recordings;
using MassTransit;

namespace Broadsheet.Storage.Articles;

/// <summary>Publishes new versions on the bus and marks them as announced.</summary>
internal sealed class ArticleAnnouncer(
    IArticleStore store,
    IBus bus,
    ILivePostStore? posts = null,
    OriginalKill? originals = null
)
{
    private readonly RequestBatcher<ArticlePublished> publishedBatcher = new(
        (events, cancellation) =>
            bus.PublishEventsAsync(events, published => Paywall.Join(published.Article).Body.Length, cancellation)
    );
    private readonly RequestBatcher<ArticleWithdrawn> withdrawnBatcher = new(
        (events, cancellation) =>
            bus.PublishEventsAsync(events, withdrawn => Paywall.Join(withdrawn.Article).Body.Length, cancellation)
    );

    /// <summary>
    /// Announces a version unless it was announced before or is under embargo. The sweep announces it when the embargo
    /// ends.
    /// </summary>
    public async Task AnnounceAsync(StoredArticle stored, CancellationToken cancellation, StoredArticle? before = null)
    {
        if (stored.Announced || stored is { WasPublic: false, Article.Status: ArticleStatus.Published })
            return;
        if (posts is not null && stored.Article.Status == ArticleStatus.Withdrawn)
            await LinkIndexer.IndexAsync(posts, stored.Id, cancellation);
        await PicturePurge.PurgeAsync(store.MediumUses, bus, stored, cancellation);
        // Nobody has the article, so nobody may learn of it by its withdrawal.
        if (!stored.WasPublic)
        {
            await CompleteAsync(stored, cancellation);
            return;
        }
        if (Takedown.CreateEvent(stored, before) is { } takedown)
            await bus.PublishCancellableAsync(takedown, cancellation);
        if (stored.Article.Status == ArticleStatus.Withdrawn)
            await withdrawnBatcher.SubmitAsync(
                new ArticleWithdrawn { Article = Paywall.Split(stored.ToPublic()), StoredAt = stored.StoredAt },
                cancellation
            );
        else
            await publishedBatcher.SubmitAsync(
                new ArticlePublished
                {
                    Article = Paywall.Split(stored.ToPublic()),
                    StoredAt = stored.StoredAt,
                    FirstPublicVersion = stored.FirstPublicVersion,
                    IsRefiled = stored.RefiledVersion == stored.Article.Version ? true : null,
                },
                cancellation
            );
        await CompleteAsync(stored, cancellation);
        SiteMetrics.RecordNewest("storage", stored.StoredAt);
        SiteMetrics.Announcements.Add(
            1,
            new KeyValuePair<string, object?>(
                "kind",
                stored.Article.Status == ArticleStatus.Withdrawn ? "withdrawn" : "published"
            )
        );
    }

    // After the events, because deleting large files must not delay a takedown.
    private async Task CompleteAsync(StoredArticle stored, CancellationToken cancellation)
    {
        if (originals is not null && stored.Article.Kill is not null)
            await originals.DeleteOriginalsAsync(stored, cancellation);
        await store.MarkAnnouncedAsync(stored.Id, stored.Article.Version, cancellation);
    }
}
