using Broadsheet.Contracts;
using Broadsheet.Storage.Copies;
using Broadsheet.Storage.Media;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Stores articles: in SQLite for one process, in MongoDB for several. Each write of an article is atomic.
/// </summary>
internal interface IArticleStore
{
    /// <summary>The index by which copies and similar articles are found.</summary>
    ICopyIndex CopyIndex { get; }

    /// <summary>The index by which lists find the articles of an author, a section and so on.</summary>
    IFilterIndex FilterIndex { get; }

    /// <summary>The index of the media that articles and their posts use.</summary>
    IMediumUses MediumUses { get; }

    /// <summary>
    /// The current version of the article that has this id, or that includes the copy received under this id. Null if
    /// there is none.
    /// </summary>
    Task<StoredArticle?> FindAsync(string id, CancellationToken cancellation);

    /// <summary>The existing articles among these ids, in any order.</summary>
    Task<IReadOnlyList<StoredArticle>> FindAllAsync(IReadOnlyList<string> ids, CancellationToken cancellation);

    /// <summary>
    /// Writes <paramref name="next"/> if the stored revision is still <paramref name="replaced"/> (null: no article).
    /// Keeps the replaced version in the history. Returns false if another writer was first; the caller must then
    /// decide again.
    /// </summary>
    Task<bool> SaveAsync(StoredArticle next, StoredArticle? replaced, CancellationToken cancellation);

    /// <summary>
    /// Deletes the earlier versions of an erased article, its uses of media and, if wanted, its claims.
    /// </summary>
    Task DeleteHistoryAsync(string id, bool keepsClaims, CancellationToken cancellation);

    /// <summary>Marks a version as announced. Does nothing if a newer version exists.</summary>
    Task MarkAnnouncedAsync(string id, int version, CancellationToken cancellation);

    /// <summary>
    /// The oldest unannounced articles that were stored before <paramref name="storedBefore"/> or whose embargo has
    /// ended.
    /// </summary>
    Task<IReadOnlyList<StoredArticle>> FindUnannouncedAsync(
        DateTimeOffset storedBefore,
        DateTimeOffset now,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Counts the articles by whether they are announced.</summary>
    Task<ArticleCounts> CountArticlesAsync(DateTimeOffset now, CancellationToken cancellation);

    /// <summary>Current versions after a position, ordered by time of storing and id.</summary>
    Task<IReadOnlyList<StoredArticle>> FindStoredAfterAsync(
        DateTimeOffset storedAt,
        string id,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Current versions of a subset that follow a position, in its order. Reads no other articles.</summary>
    Task<IReadOnlyList<StoredArticle>> ListAsync(
        ArticleSubset subset,
        ListPosition after,
        int limit,
        DateTimeOffset now,
        CancellationToken cancellation
    );

    /// <summary>
    /// Articles with a date of publication in a period that follow a position, in its order. Those that a feed or
    /// document brought are left out unless the desk keeps them, so a busy wire costs nothing.
    /// </summary>
    Task<IReadOnlyList<StoredArticle>> ListDeskStoriesAsync(
        DateTimeOffset since,
        DateTimeOffset before,
        ListPosition after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Articles whose <see cref="StoredArticle.Due"/> is not after a time, the earliest first.</summary>
    Task<IReadOnlyList<StoredArticle>> FindDueAsync(DateTimeOffset until, int limit, CancellationToken cancellation);

    /// <summary>All articles with a place at the top of the home page.</summary>
    Task<IReadOnlyList<StoredArticle>> FindPinnedAsync(CancellationToken cancellation);

    /// <summary>All articles that show a medium. Reads every article, so it is for rare orders only.</summary>
    Task<IReadOnlyList<StoredArticle>> FindByMediumAsync(
        string mediumId,
        CancellationToken cancellation,
        int limit = int.MaxValue
    );

    /// <summary>The articles of a story.</summary>
    Task<IReadOnlyList<StoredArticle>> FindByStoryAsync(string story, int limit, CancellationToken cancellation);

    /// <summary>Every version of an article, the current one last. Empty if there is no such article.</summary>
    Task<IReadOnlyList<StoredArticle>> FindVersionsAsync(string id, CancellationToken cancellation) =>
        FindVersionsAsync(id, 0, int.MaxValue, cancellation);

    /// <summary>Lists the versions between a given one and the current one, in order, without their texts.</summary>
    Task<List<ListedVersion>> ListEarlierVersionsAsync(
        StoredArticle current,
        int after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>The next versions of an article after a version, in order.</summary>
    Task<IReadOnlyList<StoredArticle>> FindVersionsAsync(
        string id,
        int after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Whether the store has no article.</summary>
    Task<bool> IsEmptyAsync(CancellationToken cancellation);

    /// <summary>The reason why the store is unavailable, or null if it is ready.</summary>
    Task<string?> GetUnavailableReasonAsync(CancellationToken cancellation);
}
