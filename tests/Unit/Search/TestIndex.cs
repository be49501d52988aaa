using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Search;
using Broadsheet.Search.Engines;
using Broadsheet.Search.Engines.Lucene;
using Broadsheet.Search.Indexing;
using Broadsheet.Search.Queries;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>An index of either engine. It is created by its first use, and deleted with this object.</summary>
internal sealed class TestIndex : IDisposable
{
    private readonly string root;
    private readonly DataFolder data;
    private readonly Lazy<OpenSearchTestIndex>? remote;
    private readonly List<Article> queued = [];

    public TestIndex(Engine engine = Engine.Lucene, int shards = 1)
        : this(Directory.CreateTempSubdirectory("broadsheet-search-").FullName)
    {
        if (engine == Engine.OpenSearch)
            remote = new(() => OpenSearchTestIndex.CreateAsync(shards).GetAwaiter().GetResult());
    }

    private TestIndex(string root)
    {
        this.root = root;
        data = new DataFolder(root);
        Index = Open();
    }

    /// <summary>The time from which the age of articles is counted.</summary>
    public static DateTimeOffset Now { get; } = new(2026, 5, 4, 8, 0, 0, TimeSpan.Zero);

    /// <summary>The index of Lucene.</summary>
    public ArticleIndex Index { get; private set; }

    public ISearchEngine SearchEngine => remote?.Value.Engine ?? (ISearchEngine)new LuceneEngine(new(Index));

    public string Folder => Path.Combine(root, "search");

    /// <summary>Creates an article; a test sets only the values that matter to it.</summary>
    public static Article Article(
        string id,
        string headline = "Headline",
        string body = "<p>Body.</p>",
        string language = "en",
        int version = 1
    ) =>
        new()
        {
            Id = id,
            Version = version,
            Language = language,
            Section = ["News"],
            Headline = headline,
            Body = body,
            FirstPublished = new DateTimeOffset(2026, 5, 3, 8, 0, 0, TimeSpan.Zero),
            Updated = new DateTimeOffset(2026, 5, 3, 9, 0, 0, TimeSpan.Zero),
            Source = new Source { Name = "The Gazette" },
            Path = $"/news/2026/05/03/{id}",
        };

    /// <summary>Writes articles and makes them visible to searches.</summary>
    public TestIndex Add(params ReadOnlySpan<Article> articles)
    {
        queued.AddRange(articles);
        Refresh();
        return this;
    }

    /// <summary>Adds an article to those that the next <see cref="Refresh"/> writes together.</summary>
    public void Queue(Article article) => queued.Add(article);

    /// <summary>Writes an article at once, and returns the indexed version and whether it is new.</summary>
    public (int Version, bool New) Write(Article article, bool rewrite = false) =>
        Write([article], rewrite).Select(result => (result.Version, result.IsNew)).Single();

    public void WritePosts(IReadOnlyList<LivePost> posts) =>
        SearchEngine.WritePostsAsync(posts, default).GetAwaiter().GetResult();

    /// <summary>Makes all articles visible to searches.</summary>
    public void Refresh()
    {
        if (queued.Count > 0)
        {
            Write(queued, rewrite: false);
            queued.Clear();
        }
        if (remote is null)
            Index.Refresh();
        else
            remote.Value.Indexes.RefreshAsync(default).GetAwaiter().GetResult();
    }

    public IReadOnlyList<string> FindRelated(string id)
    {
        using var view = SearchEngine.OpenView(default);
        return view.FindRelatedAsync(id, 4, Now).GetAwaiter().GetResult() ?? [];
    }

    /// <summary>Returns the ids that a query string finds, in order.</summary>
    public string FindIds(string queryString) => string.Join(' ', Query(queryString).Hits.Select(hit => hit.Id));

    /// <summary>Returns the ids that a text query finds, in order.</summary>
    public string FindIdsByText(string text) => FindIds("q=" + Uri.EscapeDataString(text));

    /// <summary>Returns the response to a query string, which must be valid.</summary>
    public SearchResponse Query(string queryString)
    {
        var request = SearchRequest.Parse(new QueryCollection(QueryHelpers.ParseQuery(queryString)));
        using var view = SearchEngine.OpenView(default);
        return view.FindAsync(request.Value ?? throw new ArgumentException(request.Problem!.Detail), Now)
            .GetAwaiter()
            .GetResult();
    }

    /// <summary>Shuts the index down cleanly and opens it again. OpenSearch has no state in this process.</summary>
    public void Restart()
    {
        Index.Dispose();
        Index = Open();
    }

    /// <summary>Shuts the index down cleanly, changes its folder and opens it again.</summary>
    public void Restart(Action<string> change)
    {
        Index.Dispose();
        change(Folder);
        Index = Open();
    }

    /// <summary>Opens a copy of the files as they are now, as after a crash.</summary>
    public TestIndex OpenAfterCrash()
    {
        var copy = Directory.CreateTempSubdirectory("broadsheet-search-").FullName;
        Directory.CreateDirectory(Path.Combine(copy, "search"));
        foreach (var file in Directory.GetFiles(Folder))
            File.Copy(file, Path.Combine(copy, "search", Path.GetFileName(file)));
        return new TestIndex(copy);
    }

    private IReadOnlyList<WriteResult> Write(IReadOnlyList<Article> articles, bool rewrite)
    {
        var results = SearchEngine.WriteAsync(articles, rewrite, default).GetAwaiter().GetResult();
        return results.FirstOrDefault(result => result.Error is not null).Error is { } error ? throw error : results;
    }

    private ArticleIndex Open() => new(data, Options.Create(new SearchOptions()), NullLogger<ArticleIndex>.Instance);

    public void Dispose()
    {
        if (remote is { IsValueCreated: true })
            remote.Value.Dispose();
        Index.Dispose();
        data.Dispose();
        Directory.Delete(root, recursive: true);
    }
}
