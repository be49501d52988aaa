using Broadsheet.Contracts;
using Broadsheet.Search.Indexing;

namespace Broadsheet.Search.Engines.Lucene;

/// <summary>The default engine: every process has an <see cref="ArticleIndex"/> of its own.</summary>
internal sealed class LuceneEngine(Lazy<ArticleIndex> index) : ISearchEngine
{
    /// <summary>Half of the cores, because a query keeps one busy.</summary>
    public int MaxOptionalQueries => Math.Max(1, Environment.ProcessorCount / 2);

    /// <inheritdoc />
    public Task<IReadOnlyList<WriteResult>> WriteAsync(
        IReadOnlyList<Article> articles,
        bool rewrite,
        CancellationToken cancellation
    ) => Task.FromResult<IReadOnlyList<WriteResult>>([.. articles.Select(article => Write(article, rewrite))]);

    /// <inheritdoc />
    public Task WritePostsAsync(IReadOnlyList<LivePost> posts, CancellationToken cancellation) =>
        Task.FromResult(index.Value.WritePosts(posts));

    /// <inheritdoc />
    public Task WaitUntilVisibleAsync(CancellationToken cancellation) =>
        index.Value.WaitUntilVisibleAsync().WaitAsync(cancellation);

    /// <inheritdoc />
    public IIndexView OpenView(CancellationToken cancellation) => index.Value.OpenView();

    // An article that cannot be analysed must not stop the others.
    private WriteResult Write(Article article, bool rewrite)
    {
        try
        {
            var (version, isNew) = index.Value.Write(article, rewrite);
            return new(version, isNew);
        }
        catch (Exception exception) when (exception is not IOException and not ObjectDisposedException)
        {
            return new(0, false, exception);
        }
    }
}
