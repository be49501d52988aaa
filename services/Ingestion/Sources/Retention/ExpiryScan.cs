using Broadsheet.Clients;
using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Ingestion.Sources.Retention;

/// <summary>One pass over the archive. It collects the old items of sources, and the links that keep some.</summary>
internal sealed class ExpiryScan(
    IReadOnlyDictionary<string, DateTimeOffset> cutoffs,
    ExpiryClient storage,
    ErasureCleanup modules,
    TimeProvider time
)
{
    // Bounds the memory when a retention is first set for a large archive.
    private const int MaxItems = 100_000;

    private readonly HashSet<string> linked = [];
    private DateTimeOffset readUntil = DateTimeOffset.UnixEpoch;

    /// <summary>The old items, the oldest first.</summary>
    public List<OldItem> Items { get; } = [];

    /// <summary>Whether <see cref="Items"/> has all old items.</summary>
    public bool IsComplete { get; private set; } = true;

    /// <summary>Whether an article or a live post links to this article or file.</summary>
    public bool IsLinked(string id) => linked.Contains(id);

    /// <summary>Reads the archive, or as much of it as the time allows.</summary>
    public async Task ReadAsync(TimeSpan patience, bool includesExpired, CancellationToken cancellation)
    {
        var started = time.GetTimestamp();
        var unkept = 0;
        await ReadChangesAsync(Collect, includesExpired, cancellation);

        bool Collect(ExpiryPage page)
        {
            var hasTime = page.Next is null || time.GetElapsedTime(started) < patience;
            IsComplete &= hasTime && unkept < MaxItems;
            if (unkept < MaxItems)
                Items.AddRange(page.Items);
            unkept += page.Items.Count(item => !item.IsKept);
            return hasTime;
        }
    }

    /// <summary>Selects the items that nothing keeps at this moment.</summary>
    public async Task<List<OldItem>> SelectExpiringAsync(IEnumerable<OldItem> items, CancellationToken cancellation)
    {
        await ReadChangesAsync(_ => true, includesExpired: false, cancellation);
        var unlinked = items.Where(item => !item.IsKept && !IsAmong(item, linked)).ToList();
        var kept = await modules.FindKeptAsync([.. unlinked.SelectMany(item => item.Ids)], cancellation);
        return unlinked.FindAll(item => !IsAmong(item, kept));
    }

    // Nothing keeps the files of an item that has expired already.
    private static bool IsAmong(OldItem item, ICollection<string> ids) =>
        item.SourceIds.Count > 0 && item.Ids.Any(ids.Contains);

    private async Task ReadChangesAsync(
        Func<ExpiryPage, bool> goesOn,
        bool includesExpired,
        CancellationToken cancellation
    )
    {
        var query = new ExpiryQuery(cutoffs, readUntil, includesExpired);
        readUntil = time.Now() - StoredTimes.Tolerance;
        while (true)
        {
            var page = await storage.ReadPageAsync(query, cancellation).RequireAsync();
            linked.UnionWith(page.Linked);
            if (!goesOn(page) || page.Next is null)
                return;
            query = query with { Cursor = page.Next };
        }
    }
}
