using Broadsheet.Contracts;

namespace Broadsheet.Search.Engines;

/// <summary>
/// Stores the index and runs queries on it. Analysis, ranking rules and extracts are the same for every engine. An
/// engine on another machine throws <see cref="EngineUnavailableException"/> during an outage.
/// </summary>
internal interface ISearchEngine
{
    /// <summary>The limit for concurrent queries that a page can do without.</summary>
    int MaxOptionalQueries { get; }

    /// <summary>
    /// Indexes each article unless the index has this version or a newer one, and returns the results in their order.
    /// With <paramref name="rewrite"/> the same version is indexed again.
    /// </summary>
    Task<IReadOnlyList<WriteResult>> WriteAsync(
        IReadOnlyList<Article> articles,
        bool rewrite,
        CancellationToken cancellation
    );

    /// <summary>
    /// Indexes posts with their live blogs, unless the index has these revisions or newer ones. They may arrive before
    /// the live blog.
    /// </summary>
    Task WritePostsAsync(IReadOnlyList<LivePost> posts, CancellationToken cancellation);

    /// <summary>Completes once all changes made so far are visible to searches.</summary>
    Task WaitUntilVisibleAsync(CancellationToken cancellation);

    /// <summary>Opens the visible state of the index for one request.</summary>
    IIndexView OpenView(CancellationToken cancellation);
}
