using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.LivePosts;

namespace Broadsheet.Storage.Backup;

/// <summary>
/// Brings articles and live posts to their state in a backup. The site may have them from an earlier backup, and may
/// have changed them since: it polls sources and runs schedules by itself.
/// </summary>
internal static class ArticleRestore
{
    /// <summary>Plays the versions in order, so that the store fills its history and lookup tables as always.</summary>
    public static async Task RestoreVersionsAsync(
        IArticleStore store,
        IReadOnlyList<StoredArticle> versions,
        CancellationToken cancellation
    )
    {
        var last = versions[^1];
        while (true)
        {
            var current = await store.FindAsync(last.Id, cancellation);
            if (current?.Id != last.Id)
                current = null;
            var next = versions.FirstOrDefault(version =>
                current is null || version.Article.Version > current.Article.Version
            ) ?? await ReconcileAsync(store, current!, last, cancellation);
            if (next is null)
                return;
            var isLast = next.Article.Version >= last.Article.Version;
            next = next with
            {
                // The sweep must not announce a version that is about to be replaced.
                Announced = next.Announced || !isLast,
                Revision = Math.Max(next.Revision, (current?.Revision ?? 0) + 1),
            };
            if (await store.SaveAsync(next, current, cancellation) && isLast)
                return;
        }
    }

    /// <summary>Writes the later revision of a post. A withdrawal on either site is final.</summary>
    public static async Task RestorePostAsync(
        ILivePostStore store,
        StoredLivePost saved,
        CancellationToken cancellation
    )
    {
        while (true)
        {
            var current = (await store.FindAsync(saved.Id, cancellation))?.Post;
            var revision = current?.Revision ?? 0;
            if (
                current?.Status == ArticleStatus.Withdrawn
                || (saved.Post.Revision <= revision && saved.Post.Status != ArticleStatus.Withdrawn)
            )
                return;
            var post = saved.Post with { Revision = Math.Max(saved.Post.Revision, revision + 1) };
            if (await store.SaveAsync(saved with { Post = post }, revision, cancellation))
                return;
        }
    }

    // The state to write if the site's version number is not below the backup's; null to keep the site's.
    private static async Task<StoredArticle?> ReconcileAsync(
        IArticleStore store,
        StoredArticle current,
        StoredArticle saved,
        CancellationToken cancellation
    )
    {
        if (IsSameVersion(current, saved))
        {
            // Schedules, proposals and copies change without a new version.
            var next = Renumber(saved, current.Article.Version) with
            {
                StoredAt = current.StoredAt,
                Announced = current.Announced,
                Revision = current.Revision,
            };
            return HasSameJson(next, current) ? null : next;
        }
        var isSiteAhead =
            current.StoredAt >= saved.StoredAt
            && (await store.FindVersionsAsync(saved.Id, cancellation)).Any(version => IsSameVersion(version, saved));
        // Otherwise both sites have used the number. The backup's version may be a kill, so it goes on top.
        return isSiteAhead ? null : Renumber(saved, current.Article.Version + 1);
    }

    private static bool IsSameVersion(StoredArticle own, StoredArticle saved) =>
        (own.Article.Version == saved.Article.Version && own.StoredAt == saved.StoredAt)
        || (
            own.Article.Version >= saved.Article.Version
            && HasSameJson(own.Article, Renumber(saved, own.Article.Version).Article)
        );

    private static StoredArticle Renumber(StoredArticle stored, int version) =>
        stored with
        {
            Article = stored.Article with { Version = version },
        };

    private static bool HasSameJson<T>(T one, T other) =>
        JsonSerializer.Serialize(one, JsonDefaults.Options) == JsonSerializer.Serialize(other, JsonDefaults.Options);
}
