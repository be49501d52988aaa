using Broadsheet.Clients.Search;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Microsoft.Extensions.Caching.Memory;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// Asks Search for related articles and caches the answer, because it is the most expensive part of a page.
/// </summary>
internal sealed partial class RelatedArticlesClient(SearchClient search, ILogger<RelatedArticlesClient> logger)
    : IDisposable
{
    private static readonly TimeSpan CacheTime = TimeSpan.FromMinutes(10);

    private readonly MemoryCache cache = new(new MemoryCacheOptions { SizeLimit = 10_000 });

    /// <summary>The cached answer; null if <see cref="TryFindRelatedAsync"/> would ask Search.</summary>
    public IReadOnlyList<string>? FindCached(string id) => cache.Get<string[]>(id);

    /// <summary>Ids of related articles, the most similar first; null if Search cannot tell them yet.</summary>
    public async Task<IReadOnlyList<string>?> TryFindRelatedAsync(Article article, CancellationToken cancellation)
    {
        if (FindCached(article.Id) is { } cached)
            return cached;
        var response = await search.FindRelatedAsync(article.Id, cancellation).CatchOutageAsync();
        if (response.Value is not { } ids)
        {
            Log.NoAnswer(logger, article.Id, response.Problem?.Detail);
            return null;
        }
        cache.Set(
            article.Id,
            ids,
            new MemoryCacheEntryOptions { Size = 1, AbsoluteExpirationRelativeToNow = CacheTime }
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
