using System.Collections.Concurrent;
using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Search.Engines;
using Broadsheet.Search.Engines.Lucene;
using Broadsheet.Search.Language;
using Lucene.Net.Index;
using Lucene.Net.Search;
using Lucene.Net.Store;
using Lucene.Net.Util;
using Microsoft.Extensions.Options;
using Lock = System.Threading.Lock;

namespace Broadsheet.Search.Indexing;

/// <summary>
/// The index on disk, in <c>search</c> of the data folder. It holds the newest version of each article. Of withdrawn
/// ones it holds only the version number, and the posts of a live blog, because they return with it. All members are
/// thread-safe. Changes are visible after the next <see cref="Refresh"/> and durable after the next
/// <see cref="Commit"/>.
/// </summary>
internal sealed partial class ArticleIndex : IDisposable
{
    private const string CheckpointKey = "checkpoint";
    private const string ProgressKey = "progress";
    private const string AnalysisKey = "analysis";

    private static readonly ArticleSimilarity Similarity = new();

    // One lock per 64th of the ids. Versions of one article are checked one at a time, while different articles seldom
    // wait.
    private readonly Lock[] articleLocks = [.. Enumerable.Range(0, 64).Select(_ => new Lock())];
    private readonly SemaphoreSlim changed = new(0, 1);

    // Posts that arrived before their live blog, by its id. A crash loses them, but they are newer than the checkpoint.
    private readonly ConcurrentDictionary<string, IReadOnlyList<LivePost>> earlyPosts = [];

    // In MiB. Small segments and their merges stay in memory until the next commit, up to this total.
    private const double MaxSegmentMegabytes = 2;
    private const double MaxCacheMegabytes = 16;

    private readonly FSDirectory folder;
    private readonly IndexWriter writer;
    private readonly SearcherManager searchers;
    private readonly VersionLookup versions;
    private TaskCompletionSource nextRefresh = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Opens the index, or creates an empty one if there is none or it is unreadable.</summary>
    /// <exception cref="IOException">The folder cannot be read or written, or another process has it.</exception>
    public ArticleIndex(DataFolder data, IOptions<SearchOptions> options, ILogger<ArticleIndex> logger)
    {
        folder = new MemoryMappedDirectory(data.GetFolderPath("search"));
        try
        {
            writer = Open(folder, options.Value, logger);
            searchers = new SearcherManager(writer, true, new ArticleSearcherFactory());
            versions = new VersionLookup(searchers);
        }
        catch
        {
            writer?.Rollback();
            folder.Dispose();
            throw;
        }
    }

    /// <summary>
    /// The start time of the last complete export read whose articles are all in the index; null if there was none.
    /// </summary>
    public DateTimeOffset? Checkpoint =>
        writer.CommitData.TryGetValue(CheckpointKey, out var text)
            ? DateTimeOffset.Parse(text, CultureInfo.InvariantCulture)
            : null;

    /// <summary>
    /// Indexes the article unless the index has this version or a newer one. Returns the indexed version, and whether
    /// it is new. With <paramref name="rewrite"/> the same version is indexed again.
    /// </summary>
    public (int Version, bool New) Write(Article article, bool rewrite = false)
    {
        lock (GetLock(article.Id))
        {
            var indexedVersion = versions.Get(article.Id);
            if (indexedVersion > article.Version || (indexedVersion == article.Version && !rewrite))
                return (indexedVersion, false);
            var liveBlog = article.Kind == ArticleKind.Live ? CreateLiveBlog(article, indexedVersion) : null;
            WriteDocument(article, liveBlog, isNew: indexedVersion == 0);
            versions.Add(article.Id, article.Version);
            return (article.Version, true);
        }
    }

    /// <summary>
    /// Indexes posts with their live blogs, unless the index has these revisions or newer ones. They may arrive before
    /// the live blog. Returns whether any is new.
    /// </summary>
    public bool WritePosts(IReadOnlyList<LivePost> posts)
    {
        var isNew = false;
        foreach (var group in posts.GroupBy(post => post.ArticleId))
            lock (GetLock(group.Key))
                isNew |= WritePosts(group.Key, [.. group]);
        return isNew;
    }

    /// <summary>Completes once all changes made so far are visible to searches.</summary>
    public Task WaitUntilVisibleAsync()
    {
        var visible = Volatile.Read(ref nextRefresh).Task;
        if (changed.CurrentCount == 0)
            SignalChange();
        return visible;
    }

    /// <summary>
    /// Waits until <see cref="WaitUntilVisibleAsync"/> is called, but at most <paramref name="timeout"/>.
    /// </summary>
    public Task WaitForChangeAsync(TimeSpan timeout, CancellationToken cancellation) =>
        changed.WaitAsync(timeout, cancellation);

    /// <summary>Makes all changes visible to searches.</summary>
    public void Refresh()
    {
        // Callers that wait for this refresh wrote before it began.
        var completion = Interlocked.Exchange(ref nextRefresh, new(TaskCreationOptions.RunContinuationsAsynchronously));
        try
        {
            searchers.MaybeRefreshBlocking();
            completion.SetResult();
        }
        catch (Exception exception)
        {
            completion.SetException(exception);
            throw;
        }
    }

    /// <summary>Commits all changes to disk. Also stores the start time of a complete export read, if given.</summary>
    public void Commit(DateTimeOffset? checkpoint = null)
    {
        if (checkpoint is { } asOf)
            writer.SetCommitData(CreateCommitData(asOf, Progress));
        writer.TryCommit();
    }

    /// <summary>The progress of an unfinished read of the whole export; null if there is none.</summary>
    public string? Progress => writer.CommitData.TryGetValue(ProgressKey, out var text) ? text : null;

    /// <summary>Commits all changes together with the progress of a read of the whole export.</summary>
    public void CommitProgress(string? progress)
    {
        // A commit that is under way could otherwise take the new progress without the articles before it.
        Commit();
        writer.SetCommitData(CreateCommitData(Checkpoint, progress));
        Commit();
    }

    /// <summary>Opens the visible state of the index for one request.</summary>
    public IIndexView OpenView() => new LuceneView(searchers);

    /// <summary>Runs a query on the visible state of the index.</summary>
    public T UseSearcher<T>(Func<IndexSearcher, T> query)
    {
        var searcher = searchers.Acquire();
        try
        {
            return query(searcher);
        }
        finally
        {
            searchers.Release(searcher);
        }
    }

    /// <summary>Commits all changes and releases the folder.</summary>
    public void Dispose()
    {
        versions.Dispose();
        searchers.Dispose();
        if (writer.TryCommit())
            writer.Dispose(waitForMerges: false);
        else
            writer.Rollback();
        folder.Dispose();
        changed.Dispose();
    }

    private Lock GetLock(string id) =>
        articleLocks[(uint)string.GetHashCode(id, StringComparison.Ordinal) % articleLocks.Length];

    private bool WritePosts(string articleId, IReadOnlyList<LivePost> posts)
    {
        if (versions.Get(articleId) == 0)
        {
            earlyPosts[articleId] = IndexedLiveBlog.Merge(earlyPosts.GetValueOrDefault(articleId) ?? [], posts);
            return true;
        }
        // Posts of an article that is no live blog (any more) are not on its page either.
        if (FindLiveBlog(articleId) is not { } liveBlog)
            return false;
        var merged = IndexedLiveBlog.Merge(liveBlog.Posts, posts);
        if (merged.SequenceEqual(liveBlog.Posts))
            return false;
        WriteDocument(liveBlog.Article, liveBlog with { Posts = merged }, isNew: false);
        return true;
    }

    private void WriteDocument(Article article, IndexedLiveBlog? liveBlog, bool isNew)
    {
        var (document, analyzer) = (
            IndexedArticle.DocumentOf(article, liveBlog),
            TextAnalyzer.GetAnalyzer(TextAnalyzer.LanguageOf(article.Language))
        );
        if (isNew)
            writer.AddDocument(document, analyzer);
        else
            writer.UpdateDocument(new Term(IndexFields.Id, article.Id), document, analyzer);
    }

    private IndexedLiveBlog CreateLiveBlog(Article article, int indexedVersion)
    {
        earlyPosts.TryRemove(article.Id, out var posts);
        if (indexedVersion > 0)
            posts = FindLiveBlog(article.Id)?.Posts;
        return new IndexedLiveBlog(article, posts ?? []);
    }

    private IndexedLiveBlog? FindLiveBlog(string id)
    {
        // Searches see the last write only after a refresh.
        searchers.MaybeRefreshBlocking();
        return UseSearcher(searcher =>
            searcher.Search(new TermQuery(new Term(IndexFields.Id, id)), 1).ScoreDocs is [var found]
                ? IndexedLiveBlog.FromDocument(searcher.Doc(found.Doc))
                : null
        );
    }

    private void SignalChange()
    {
        try
        {
            changed.Release();
        }
        catch (SemaphoreFullException)
        {
            // Already signalled by another caller.
        }
    }

    private static IndexWriter Open(FSDirectory folder, SearchOptions options, ILogger logger)
    {
        try
        {
            if (!DirectoryReader.IndexExists(folder))
                DeleteFiles(folder);
            else if (GetRebuildReason(folder) is { } reason)
            {
                Log.Outdated(logger, reason);
                DeleteFiles(folder);
            }
            return NewWriter(folder, options);
        }
        catch (Exception exception) when (exception is not LockObtainFailedException)
        {
            // An unreadable index is rebuilt, because Storage has all articles.
            Log.Unreadable(logger, exception);
            DeleteFiles(folder);
            return NewWriter(folder, options);
        }
    }

    private static IndexWriter NewWriter(FSDirectory folder, SearchOptions options)
    {
        var writer = new IndexWriter(
            new NRTCachingDirectory(folder, MaxSegmentMegabytes, MaxCacheMegabytes),
            new IndexWriterConfig(LuceneVersion.LUCENE_48, TextAnalyzer.GetAnalyzer(TextAnalyzer.OtherLanguage))
            {
                RAMBufferSizeMB = options.BufferMegabytes,
                Similarity = Similarity,
                // Lucene keeps compound files in memory, so only small segments may use them.
                MergePolicy = new TieredMergePolicy { MaxCFSSegmentSizeMB = MaxSegmentMegabytes },
            }
        );
        if (!writer.CommitData.ContainsKey(AnalysisKey))
            writer.SetCommitData(CreateCommitData(null));
        return writer;
    }

    private static void DeleteFiles(FSDirectory folder)
    {
        foreach (var file in folder.Directory.EnumerateFiles())
            file.Delete();
    }

    // The reason to rebuild the index, or null. Throws if the index cannot be read. Verifies every byte, about a second
    // per 100,000 articles, because a fault found later would make searches fail.
    private static string? GetRebuildReason(FSDirectory folder)
    {
        using var reader = DirectoryReader.Open(folder);
        foreach (var segment in reader.Leaves)
            segment.AtomicReader.CheckIntegrity();
        var version = reader.IndexCommit.UserData.TryGetValue(AnalysisKey, out var text) ? text : "none";
        return version == AnalysisVersion ? null : $"outdated (analysis version {version}, current {AnalysisVersion})";
    }

    private static string AnalysisVersion => TextAnalyzer.Version.ToString(CultureInfo.InvariantCulture);

    private static Dictionary<string, string> CreateCommitData(DateTimeOffset? checkpoint, string? progress = null)
    {
        var data = new Dictionary<string, string> { [AnalysisKey] = AnalysisVersion };
        if (checkpoint is { } asOf)
            data[CheckpointKey] = asOf.ToString("O", CultureInfo.InvariantCulture);
        if (progress is not null)
            data[ProgressKey] = progress;
        return data;
    }

    private sealed class ArticleSearcherFactory : SearcherFactory
    {
        public override IndexSearcher NewSearcher(IndexReader reader) =>
            new ArticleSearcher(reader) { Similarity = Similarity };
    }

    // Versions written since the last refresh come from memory, all others from the index.
    private sealed class VersionLookup(SearcherManager searchers)
        : LiveFieldValues<IndexSearcher, int>(searchers, int.MinValue)
    {
        protected override int LookupFromSearcher(IndexSearcher searcher, string id) =>
            ((ArticleSearcher)searcher).FindVersion(id);
    }

    // Reuses cursors for lookups by id. Creating one per segment takes far longer than using it.
    private sealed class ArticleSearcher(IndexReader reader) : IndexSearcher(reader)
    {
        private readonly ConcurrentBag<TermsEnum?[]> cursors = [];

        /// <summary>The indexed version of an article, or 0.</summary>
        public int FindVersion(string id)
        {
            var segments = IndexReader.Leaves;
            if (!cursors.TryTake(out var segmentCursors))
                segmentCursors =
                [
                    .. segments.Select(leaf => leaf.AtomicReader.GetTerms(IndexFields.Id)?.GetEnumerator()),
                ];
            try
            {
                var term = new BytesRef(id);
                for (var index = 0; index < segmentCursors.Length; index++)
                {
                    var segment = segments[index].AtomicReader;
                    if (
                        segmentCursors[index] is { } cursor
                        && cursor.SeekExact(term)
                        && cursor.Docs(segment.LiveDocs, null, DocsFlags.NONE).NextDoc()
                            is var document
                                and not DocIdSetIterator.NO_MORE_DOCS
                    )
                        return (int)segment.GetNumericDocValues(IndexFields.Version).Get(document);
                }
                return 0;
            }
            finally
            {
                cursors.Add(segmentCursors);
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "The search index is {Reason}; rebuilding it from Storage's export"
        )]
        public static partial void Outdated(ILogger logger, string reason);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "The search index cannot be read; rebuilding it from Storage's export"
        )]
        public static partial void Unreadable(ILogger logger, Exception exception);
    }
}
