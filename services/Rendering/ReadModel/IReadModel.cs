using Broadsheet.Contracts;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// The data that pages are made from. It comes from Storage alone and can be deleted at any time. Withdrawn articles
/// stay in it, so that their address answers 410 and a late older version does not restore them.
/// </summary>
internal interface IReadModel
{
    /// <summary>
    /// Suffix of the file, the collections and the queues. Raise it whenever the stored shape or the names of lists
    /// change. The new ones are filled from Storage; the old ones can be deleted.
    /// </summary>
    const string Shape = "7";

    /// <summary>
    /// Raised when all data was lost and must be read from Storage again. Handlers must return at once.
    /// </summary>
    event Action? Emptied;

    /// <summary>
    /// Stores each version unless the same or a newer one is known. Returns the results in the same order. With
    /// <paramref name="rewrite"/> the same version is written again, whatever its row contains. All writes are
    /// on disk when it returns.
    /// </summary>
    Task<IReadOnlyList<StoredVersion>> StoreAsync(
        IReadOnlyList<ArticlePublished> versions,
        CancellationToken cancellation,
        bool rewrite = false
    );

    /// <summary>The article, withdrawn or not; null if it is unknown.</summary>
    Task<Article?> FindAsync(string id, CancellationToken cancellation);

    /// <summary>Reads an article with its body, and others without their bodies, in one query.</summary>
    Task<(Article? Article, IReadOnlyList<Article> Others)> FindAsync(
        string id,
        IReadOnlyList<string> others,
        CancellationToken cancellation
    );

    /// <summary>
    /// The known articles among <paramref name="ids"/>, withdrawn or not, in the same order; each has an empty <see
    /// cref="Article.Body"/>.
    /// </summary>
    Task<IReadOnlyList<Article>> FindAsync(IReadOnlyList<string> ids, CancellationToken cancellation);

    /// <summary>
    /// Published articles of a list (<see cref="ListNames"/>), newest first. A section's list includes its subsections.
    /// Without <paramref name="bodies"/> each article has an empty <see cref="Article.Body"/>.
    /// </summary>
    Task<IReadOnlyList<Article>> ListArticlesAsync(
        string list,
        int skip,
        int take,
        bool bodies,
        CancellationToken cancellation
    );

    /// <summary>
    /// Articles of a list of corrections (<see cref="ListNames.Corrections"/>) without their bodies. The article with
    /// the latest note is first.
    /// </summary>
    Task<IReadOnlyList<Article>> ListCorrectedAsync(string list, int skip, int take, CancellationToken cancellation);

    /// <summary>
    /// Reads the data of a home page in as few queries as possible: sections as in <see cref="ListSubsectionsAsync"/>,
    /// and the first articles of some lists without their bodies. <paramref name="choose"/> selects the lists when the
    /// sections are known.
    /// </summary>
    Task<HomeContent> GetHomeContentAsync(
        string address,
        int take,
        Func<IReadOnlyList<Section>, IReadOnlyList<(string List, int Take)>> choose,
        CancellationToken cancellation
    );

    /// <summary>The articles of a list on one side of an article, the nearest first, without their bodies.</summary>
    Task<IReadOnlyList<Article>> ListAdjacentAsync(
        string list,
        Article article,
        bool isNewer,
        int take,
        CancellationToken cancellation
    );

    /// <summary>Number of articles in a list.</summary>
    Task<int> CountArticlesAsync(string list, CancellationToken cancellation);

    /// <summary>The same for several lists, in their order. A store on a server asks it for all at once.</summary>
    async Task<IReadOnlyList<int>> CountArticlesAsync(IReadOnlyList<string> lists, CancellationToken cancellation) =>
        await Task.WhenAll(lists.Select(list => CountArticlesAsync(list, cancellation)));

    /// <summary>The newest article of each of several lists, without its body; null for an empty list.</summary>
    async Task<IReadOnlyList<Article?>> FindNewestAsync(IReadOnlyList<string> lists, CancellationToken cancellation)
    {
        var pages = await Task.WhenAll(
            lists.Select(list => ListArticlesAsync(list, 0, 1, bodies: false, cancellation))
        );
        return [.. pages.Select(page => page.SingleOrDefault())];
    }

    /// <summary>All lists with a prefix that ends in a colon, and their numbers of articles.</summary>
    Task<IReadOnlyList<(string List, int Count)>> CountListsAsync(string prefix, CancellationToken cancellation);

    /// <summary>The section, or null if no published article is in it.</summary>
    Task<Section?> FindSectionAsync(string address, CancellationToken cancellation);

    /// <summary>All sections of all editions, the most recently updated first.</summary>
    Task<IReadOnlyList<Section>> ListSectionsAsync(CancellationToken cancellation);

    /// <summary>
    /// Sections directly below <paramref name="address"/> (<see cref="SectionAddresses.All"/>: the outermost), at most
    /// <paramref name="take"/>, the most recently updated first.
    /// </summary>
    Task<IReadOnlyList<Section>> ListSubsectionsAsync(string address, int take, CancellationToken cancellation);

    /// <summary>
    /// Sections as in <see cref="ListSubsectionsAsync"/>, but up to some seconds old: for the navigation of pages that
    /// are not rendered again when it changes.
    /// </summary>
    Task<IReadOnlyList<Section>> ListNavigationAsync(string address, int take, CancellationToken cancellation);

    /// <summary>All months (UTC) in which published articles were first published, newest first.</summary>
    Task<IReadOnlyList<MonthSummary>> ListMonthsAsync(CancellationToken cancellation);

    /// <summary>
    /// Published articles, without their bodies, that were first published at or after <paramref name="from"/> and
    /// before <paramref name="to"/>, newest first.
    /// </summary>
    Task<IReadOnlyList<Article>> ListPublishedAsync(
        DateTimeOffset from,
        DateTimeOffset to,
        int skip,
        int take,
        CancellationToken cancellation
    );

    /// <summary>
    /// Stores each post of a live blog unless the same or a newer revision is known. With <paramref name="rewrite"/>
    /// the same revision is written again.
    /// </summary>
    Task StorePostsAsync(IReadOnlyList<LivePost> posts, CancellationToken cancellation, bool rewrite = false);

    /// <summary>Deletes the posts of an erased article, and the names of the topics and authors that it had.</summary>
    Task DeletePostsAsync(string articleId, CancellationToken cancellation);

    /// <summary>The post, withdrawn or not; null if it is unknown.</summary>
    Task<LivePost?> FindPostAsync(string id, CancellationToken cancellation);

    /// <summary>The posts for a page of a live blog.</summary>
    /// <param name="articleId">Id of the article.</param>
    /// <param name="first">The newest post to list; null for the first page.</param>
    /// <param name="take">Most posts to list, besides the pinned one.</param>
    /// <param name="keyEvents">Most key events to list.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    Task<LivePostList> ListPostsAsync(
        string articleId,
        LivePost? first,
        int take,
        int keyEvents,
        CancellationToken cancellation
    );

    /// <summary>
    /// Start time of the last complete read of Storage's export; null if its data is gone. Also creates missing
    /// indexes.
    /// </summary>
    Task<DateTimeOffset?> GetCheckpointAsync(CancellationToken cancellation);

    /// <summary>Saves the start time of a complete read.</summary>
    Task SaveCheckpointAsync(DateTimeOffset asOf, CancellationToken cancellation);

    /// <summary>The progress of an unfinished read of the whole export; null if there is none.</summary>
    Task<string?> GetProgressAsync(CancellationToken cancellation);

    /// <summary>Saves the progress of a read of the whole export; null deletes it.</summary>
    Task SaveProgressAsync(string? progress, CancellationToken cancellation);
}
