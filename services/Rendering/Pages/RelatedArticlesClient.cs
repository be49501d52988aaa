using Broadsheet.Clients.Search;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Microsoft.Extensions.Caching.Memory;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// Asks Search for related articles and caches the answer, because it is the most expensive part of a page. If Search
/// is slow or fails, the page has no related articles.
/// </summary>
internal sealed partial class RelatedArticlesClient(SearchClient search, ILogger<RelatedArticlesClient> logger)
    : IDisposable
{
    private static readonly TimeSpan CacheTime = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan EmptyCacheTime = TimeSpan.FromMinutes(1);

    private readonly MemoryCache cache = new(new MemoryCacheOptions { SizeLimit = 10_000 });

    /// <summary>The cached answer; null if <see cref="FindRelatedAsync"/> would ask Search.</summary>
    public IReadOnlyList<string>? FindCached(string id) => cache.Get<string[]>(id);

    /// <summary>Ids of related articles, the most similar first.</summary>
    public async Task<IReadOnlyList<string>> FindRelatedAsync(Article article, CancellationToken cancellation)
    {
        if (FindCached(article.Id) is { } cached)
            return cached;
        var response = await search.FindRelatedAsync(article.Id, cancellation).CatchOutageAsync();
        if (response.Value is not { } ids)
        {
            Log.NoAnswer(logger, article.Id, response.Problem?.Detail);
            return [];
        }
        // An empty answer is cached for a shorter time: Search may not have indexed the article yet.
        cache.Set(
            article.Id,
            ids,
            new MemoryCacheEntryOptions
            {
                Size = 1,
                AbsoluteExpirationRelativeToNow = ids.Length > 0 ? CacheTime : EmptyCacheTime,
            }
        );
        return ids;
    }

    /// <inheritdoc />
    public void Dispose() => cache.Dispose();

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Debug, Message = "Search returned no related articles for {Id}: {Reason}")]
        public static partial void NoAnswer(ILogger logger, string id, string? reason);
    }
}
