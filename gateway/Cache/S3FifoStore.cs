using System.Collections.Concurrent;
using Broadsheet.Hosting.Metrics;

namespace Broadsheet.Gateway.Cache;

/// <summary>
/// Cached pages in bounded memory, with S3-FIFO eviction (Yang et al., "FIFO queues are all you need for cache
/// eviction", SOSP 2023). New pages enter a small queue with a tenth of the memory and leave it unless they are read
/// again. So a million addresses that are requested once evict each other and no popular page. Reads take no lock.
/// </summary>
/// <param name="maxBytes">Memory limit in bytes, as <see cref="RenderedPage.SizeBytes"/> counts.</param>
/// <param name="kind">The content, for metrics.</param>
internal sealed class S3FifoStore(long maxBytes, ContentKind kind = ContentKind.Page)
{
    /// <summary>Reads of an entry are counted up to this number.</summary>
    public const int MaxUses = 3;

    private const int MaxGhosts = 20_000;

    private readonly KeyValuePair<string, object?> kindLabel = new("kind", kind.ToString().ToLowerInvariant());
    private readonly Lock queueLock = new();
    private readonly ConcurrentDictionary<string, CacheEntry> pages = new(StringComparer.Ordinal);
    private readonly LinkedList<CacheEntry> smallQueue = new();
    private readonly LinkedList<CacheEntry> mainQueue = new();
    private readonly Queue<int> ghostOrder = new();
    private readonly HashSet<int> ghosts = [];
    private long smallQueueBytes;
    private long mainQueueBytes;

    /// <summary>Memory used by all pages, in bytes.</summary>
    public long SizeBytes => Volatile.Read(ref smallQueueBytes) + Volatile.Read(ref mainQueueBytes);

    /// <summary>Number of pages.</summary>
    public int Count => pages.Count;

    /// <summary>All entries, in no order. Concurrent changes are allowed.</summary>
    public IEnumerable<CacheEntry> All => pages.Select(pair => pair.Value);

    /// <summary>Finds the page at an address and counts the read.</summary>
    public CacheEntry? Find(ReadOnlySpan<char> target)
    {
        if (!pages.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(target, out var entry))
            return null;
        // Two concurrent reads may count as one, which does not matter for eviction.
        if (entry.Uses < MaxUses)
            entry.Uses++;
        return entry;
    }

    /// <summary>Adds a page, or replaces the one at the same address.</summary>
    public void Set(CacheEntry entry)
    {
        if (entry.Page.SizeBytes > maxBytes / 4)
        {
            Remove(entry.Target);
            return;
        }
        lock (queueLock)
        {
            var isForMainQueue = ghosts.Contains(entry.Target.GetHashCode());
            if (pages.TryGetValue(entry.Target, out var previous))
            {
                isForMainQueue = previous.QueueNode.List == mainQueue;
                entry.Uses = previous.Uses;
                Unlink(previous);
            }
            pages[entry.Target] = entry;
            Enqueue(entry, isForMainQueue);
            while (smallQueueBytes + mainQueueBytes > maxBytes)
                EvictOldest();
        }
    }

    /// <summary>Removes the page at an address.</summary>
    public void Remove(string target)
    {
        lock (queueLock)
            if (pages.TryRemove(target, out var entry))
                Unlink(entry);
    }

    /// <summary>Counts an eviction in the metrics.</summary>
    public void CountEviction(string reason) => SiteMetrics.CacheEvictions.Add(1, new("reason", reason), kindLabel);

    private void EvictOldest()
    {
        var isFromSmallQueue = smallQueue.Count > 0 && (smallQueueBytes > maxBytes / 10 || mainQueue.Count == 0);
        var oldest = (isFromSmallQueue ? smallQueue : mainQueue).First!.Value;
        Unlink(oldest);
        if (oldest.Uses > 0)
        {
            oldest.Uses = isFromSmallQueue ? 0 : oldest.Uses - 1;
            Enqueue(oldest, isForMainQueue: true);
            return;
        }
        pages.TryRemove(oldest.Target, out _);
        CountEviction("full");
        // Ghost entry: a second request soon after eviction admits the page straight to the main queue.
        var hash = oldest.Target.GetHashCode();
        if (isFromSmallQueue && ghosts.Add(hash))
            ghostOrder.Enqueue(hash);
        if (ghostOrder.Count > MaxGhosts)
            ghosts.Remove(ghostOrder.Dequeue());
    }

    private void Enqueue(CacheEntry entry, bool isForMainQueue)
    {
        (isForMainQueue ? mainQueue : smallQueue).AddLast(entry.QueueNode);
        (isForMainQueue ? ref mainQueueBytes : ref smallQueueBytes) += entry.Page.SizeBytes;
        SiteMetrics.CacheSize.Add(entry.Page.SizeBytes, kindLabel);
    }

    private void Unlink(CacheEntry entry)
    {
        (entry.QueueNode.List == mainQueue ? ref mainQueueBytes : ref smallQueueBytes) -= entry.Page.SizeBytes;
        SiteMetrics.CacheSize.Add(-entry.Page.SizeBytes, kindLabel);
        entry.QueueNode.List!.Remove(entry.QueueNode);
    }
}
