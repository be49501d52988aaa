using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Storage.Articles;

/// <summary>Storage's part of the decision which items of a source expire. Other modules have their own.</summary>
internal static class ExpiryRules
{
    // A restore must have brought back all articles and drafts before a picture counts as unused.
    private static readonly TimeSpan CleanupDelay = TimeSpan.FromDays(1);

    /// <summary>Null unless the article is old for one of its sources, or its expiry is unfinished.</summary>
    public static OldItem? DescribeOld(
        StoredArticle stored,
        IReadOnlyDictionary<string, DateTimeOffset> cutoffs,
        DateTimeOffset now
    )
    {
        if (stored.Article.IsExpired() && stored.MediaToErase is not null && now - stored.StoredAt > CleanupDelay)
            return new([stored.Id], "", [], IsKept: false);
        var sources = ListSources(stored);
        if (!sources.Exists(id => stored.StoredAt < cutoffs.GetValueOrDefault(id)))
            return null;
        return new([stored.Id, .. stored.Copies], stored.Article.Headline, sources, !MayExpire(stored, cutoffs, now));
    }

    /// <summary>Whether the article is old for all its sources, and nobody has worked on it or waits for it.</summary>
    public static bool MayExpire(
        StoredArticle stored,
        IReadOnlyDictionary<string, DateTimeOffset> cutoffs,
        DateTimeOffset now
    ) =>
        ListSources(stored).TrueForAll(id => stored.StoredAt < cutoffs.GetValueOrDefault(id))
        && !IsHandledByDesk(stored)
        && stored.Plans is []
        && !(stored.Article.Embargo > now);

    /// <summary>Whether the desk has ever edited, pinned or killed the article.</summary>
    public static bool IsHandledByDesk(StoredArticle stored) =>
        stored is not { IsKeptByDesk: false, PinOrdered: null, KillOrdered: null, Article: { Pin: null, Kill: null } };

    /// <summary>Ids of the other articles and media that it refers to, also in a scheduled change.</summary>
    public static IEnumerable<string> ListLinks(StoredArticle stored) =>
        stored
            .Plans.Select(plan => plan.To)
            .Append(stored.Article)
            .SelectMany(ListTexts)
            .SelectMany(ArticleMentions.ListIds)
            .Except(ArticlePictures.ListMediaIds(stored.Article))
            .Where(id => !stored.Has(id));

    private static IEnumerable<string?> ListTexts(Article article) =>
        [
            article.Body,
            article.Standfirst,
            article.TranslationOf?.Id,
            article.CanonicalUrl,
            .. article.KeyPoints ?? [],
            .. article.Notes.Select(note => note.Text),
        ];

    private static List<string> ListSources(StoredArticle stored) =>
        [.. stored.Others.Select(other => other.Article).Append(stored.Article).Select(copy => copy.Source.Id ?? "")];
}
