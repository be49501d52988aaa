using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Search;
using Broadsheet.Search.Engines;
using Broadsheet.Search.Engines.Lucene;
using Broadsheet.Search.Engines.OpenSearch;
using Broadsheet.Search.Indexing;
using Broadsheet.Search.Queries;
using Lucene.Net.Search;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Broadsheet.Bench.Search;

/// <summary>The product's index in a folder or in OpenSearch.</summary>
internal sealed class BenchIndex : IDisposable
{
    private static readonly IOptions<SearchOptions> Settings = Options.Create(new SearchOptions());

    private readonly ISearchEngine engine;
    private readonly Action commit;
    private readonly Action close;
    private readonly Func<string> describe;
    private readonly Func<TimeSpan> getServerTime = () => TimeSpan.Zero;

    /// <summary>Opens or creates an index.</summary>
    /// <param name="place">A folder, or a URL as in <c>ConnectionStrings__OpenSearch</c>.</param>
    /// <param name="isTemporary">Whether it is deleted with this object.</param>
    public BenchIndex(string place, bool isTemporary = false)
    {
        if (place.Contains("://", StringComparison.Ordinal))
        {
            var client = new OpenSearchClient(new(place), Settings);
            var indexes = new OpenSearchIndexes(client, Settings);
            Wait(indexes.CreateLiveAsync(default));
            var name = Wait(indexes.ReadAsync(default)).Live!.ToString();
            Name = "OpenSearch";
            engine = new OpenSearchEngine(
                client,
                indexes,
                new(client, new(client, TimeProvider.System)),
                TimeProvider.System
            );
            commit = () => Wait(indexes.RefreshAsync(default));
            describe = () =>
            {
                var all = Wait(client.ReadAsync($"{name}/_stats/store,segments", null, default))["_all"]!["primaries"]!;
                return Describe((long)all["store"]!["size_in_bytes"]!, (int)all["segments"]!["count"]!);
            };
            getServerTime = () =>
                TimeSpan.FromMilliseconds(
                    Wait(client.ReadAsync("_nodes/stats/process", null, default))["nodes"]!
                        .AsObject()
                        .Sum(node => (long)node.Value!["process"]!["cpu"]!["total_in_millis"]!)
                );
            close = () =>
            {
                if (isTemporary)
                    Wait(client.WriteAsync(HttpMethod.Delete, name, null, null, default));
                client.Dispose();
            };
            return;
        }
        var data = new DataFolder(place);
        var index = new ArticleIndex(data, Settings, NullLogger<ArticleIndex>.Instance);
        Name = "Lucene";
        engine = new LuceneEngine(new(index));
        commit = () =>
        {
            index.Refresh();
            index.Commit();
        };
        describe = () =>
            Describe(
                new DirectoryInfo(place).EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Length),
                index.UseSearcher(searcher => searcher.IndexReader.Leaves.Count)
            );
        close = () =>
        {
            index.Dispose();
            data.Dispose();
            if (isTemporary)
                Directory.Delete(place, recursive: true);
        };
    }

    /// <summary>The name of the engine.</summary>
    public string Name { get; }

    /// <summary>Number of searchable articles.</summary>
    public int Count => Read(view => view.CountAsync(new(new MatchAllDocsQuery())));

    /// <summary>Processor time of this process and of all nodes of OpenSearch so far.</summary>
    public TimeSpan ProcessorTime => Environment.CpuUsage.TotalTime + getServerTime();

    /// <summary>Creates a temporary index in a folder, or beside the index at a URL.</summary>
    public static BenchIndex CreateTemporary(string? url) =>
        new(
            url is null ? Directory.CreateTempSubdirectory("broadsheet-bench-").FullName : $"{url}-{Guid.NewGuid():N}",
            isTemporary: true
        );

    /// <summary>
    /// Writes articles by two writers, as Search has several consumers, and makes them visible and durable.
    /// </summary>
    public void Write(IEnumerable<Article> articles)
    {
        Wait(
            Parallel.ForEachAsync(
                articles.Chunk(500),
                new ParallelOptions { MaxDegreeOfParallelism = 2 },
                async (batch, cancellation) =>
                {
                    foreach (var result in await engine.WriteAsync(batch, rewrite: false, cancellation))
                        if (result.Error is { } error)
                            throw error;
                }
            )
        );
        commit();
    }

    public string DescribeSize() => describe();

    public SearchResponse Find(string query, int hits = SearchRequest.PageSize) =>
        Read(view =>
            view.FindAsync(new(query, Order: SearchOrder.Relevance), DateTimeOffset.UnixEpoch.AddYears(50), hits)
        );

    public IReadOnlyList<string> FindRelated(string id, int count, DateTimeOffset now) =>
        Read(view => view.FindRelatedAsync(id, count, now)) ?? [];

    public void Dispose() => close();

    private T Read<T>(Func<IIndexView, Task<T>> read)
    {
        using var view = engine.OpenView(default);
        return Wait(read(view));
    }

    private static string Describe(long bytes, int segments) => $"{bytes / 1e9:0.00} GB in {segments} segments";

    private static T Wait<T>(Task<T> task) => task.GetAwaiter().GetResult();

    private static void Wait(Task task) => task.GetAwaiter().GetResult();
}
