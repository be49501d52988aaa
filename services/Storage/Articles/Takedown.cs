using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Tells gateways and the CDN to drop pages that readers may no longer see. Rendering does so too once it has the new
/// version, but a takedown must not wait for it.
/// </summary>
internal static class Takedown
{
    /// <summary>The event for a version; null if it hides nothing.</summary>
    /// <param name="stored">The new version.</param>
    /// <param name="before">The version that it replaces, if that is known.</param>
    public static PagesChanged? CreateEvent(StoredArticle stored, StoredArticle? before)
    {
        var article = stored.Article;
        // An expiry can wait for Rendering, which drops only the pages that had the item.
        if (article.IsExpired())
            return null;
        if (article.Status == ArticleStatus.Withdrawn)
        {
            string[] all = [.. ArticleTag.ListAll(article.Id), ArticleTag.Any];
            return new()
            {
                Tags = all,
                Gone = all,
                ChangedAt = stored.StoredAt,
            };
        }

        // Cached pages would go on making the claim without its mark.
        var wasRetracted = before is { Announced: true } && before.Article.IsRetracted();
        if (article.IsRetracted() && !wasRetracted && article.Version > 1)
            return CreateDrop(stored, [.. ArticleTag.ListAll(article.Id), ArticleTag.Any]);

        if (article.RestrictedTo is null || article.Version == 1 || article.Version == stored.FirstPublicVersion)
            return null;
        if (before is { Announced: true } && HasSamePaywall(before.Article, article))
            return null;

        return CreateDrop(stored, [ArticleTag.FromId(article.Id), ArticleTag.Any]);
    }

    private static PagesChanged CreateDrop(StoredArticle stored, string[] tags) =>
        new()
        {
            Tags = tags,
            Restricted = tags,
            ChangedAt = stored.StoredAt,
        };

    private static bool HasSamePaywall(Article before, Article after) =>
        before.RestrictedTo?.SequenceEqual(after.RestrictedTo!) == true
        && Paywall.Split(before).Body == Paywall.Split(after).Body;
}
