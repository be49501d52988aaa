using System.Net;
using Broadsheet.Hosting.Concurrency;
using Broadsheet.Hosting.Messaging;
using Microsoft.Extensions.Options;

namespace Broadsheet.Gateway.Cache;

/// <summary>
/// The page cache of this process. A page is served until an event names one of its tags or its lifetime ends.
/// Concurrent readers of a page share one rendering, and never get a page rendered before a change that preceded their
/// request. An expired page that no event has named is served once more while it is refreshed. While Rendering is
/// unreachable, cached pages are served at any age, except withdrawn ones. One page at a time is then requested to
/// detect when Rendering is back. Without the broker too, that ends after <see cref="CutOffTimer.Limit"/>.
/// </summary>
/// <remarks>
/// <see cref="S3FifoStore"/> bounds the memory; <see cref="InvalidationLog"/> orders changes and renderings. General
/// caches were not suitable. They compare a removal by tag with the time after a rendering, so they keep a page that
/// changed while it was rendered. They also serialise readers of uncacheable pages, and look up all tags of a page at
/// each read.
/// </remarks>
internal class PageCache(
    RenderingClient rendering,
    IOptions<GatewayOptions> options,
    TimeProvider time,
    ContentKind kind = ContentKind.Page
)
{
    // After three renderings that became outdated while they ran, the last is served without caching it.
    private const int MaxAttempts = 3;

    // One that a takedown has overtaken cannot be served, so giving up means an error page. Storage and each release
    // of Rendering announce a kill separately.
    private const int MaxAttemptsAfterTakedown = 10;

    // No event tells that the final rendition is ready.
    private static readonly TimeSpan ProvisionalLife = TimeSpan.FromSeconds(1);

    private readonly GatewayOptions options = options.Value;
    private readonly S3FifoStore store = new(
        (kind == ContentKind.Page ? options.Value.CacheMegabytes : options.Value.PictureCacheMegabytes) * 1024L * 1024,
        kind
    );
    private readonly SingleFlight<string, RenderOutcome> renderings = new(StringComparer.Ordinal);
    private readonly InvalidationLog invalidations = new();
    private readonly CutOffTimer cutOff = new(time);
    private volatile bool isDisconnected = true;
    private volatile bool isRenderingDown;
    private long nextProbeAt;

    /// <summary>Memory used by cached pages, in bytes.</summary>
    public long SizeBytes => store.SizeBytes;

    /// <summary>Number of cached pages.</summary>
    public int Count => store.Count;

    /// <summary>
    /// Raised when a page has had <see cref="CacheEntry.PopularReads"/> since it was rendered. Handlers must return at
    /// once.
    /// </summary>
    public event Action<CacheEntry>? PageBecamePopular;

    /// <summary>Current page lifetime; shorter while the broker is unreachable.</summary>
    public TimeSpan TimeToLive => isDisconnected ? options.LifeWhileCutOff : options.Life;

    /// <summary>
    /// Gets the page at a canonical address, from the cache or from Rendering. Cancellation ends the wait of this
    /// reader; the rendering continues for the others. <paramref name="client"/>: the reader, for a service that limits
    /// its work per client.
    /// </summary>
    public async Task<CacheResult> GetPageAsync(string target, CancellationToken cancellation, IPAddress? client = null)
    {
        var arrivalSequence = invalidations.CurrentSequence;
        while (true)
        {
            if (TryServe(target, out var cached))
                return cached;
            var outcome = await RenderOnceAsync(target, client).WaitAsync(cancellation);
            if (outcome.IsFailed && !cutOff.IsExpired && FindStale(target) is { Page: not null } stale)
                return stale;
            // Another client's limit is not this reader's.
            if (outcome.Page is { Status: StatusCodes.Status429TooManyRequests } && !Equals(outcome.Client, client))
                continue;
            // A rendering that began before this request may miss a change. Then the loop runs again and starts a newer
            // one.
            if (
                outcome.Sequence >= arrivalSequence
                || outcome.Page is { Tags.Length: > 0 } page
                    && invalidations.GetValidity(page.Tags, outcome.Sequence) == PageValidity.Valid
            )
                return new(outcome.Page, outcome.IsCached ? CacheState.Miss : CacheState.Pass, TimeSpan.Zero);
        }
    }

    /// <summary>Gets the page at a canonical address if it is cached and may be served now. Never waits.</summary>
    public bool TryServe(ReadOnlySpan<char> target, out CacheResult result)
    {
        result = default;
        if (store.Find(target) is not { } entry)
            return false;
        var validity = GetValidity(entry);
        if (validity == PageValidity.Withdrawn)
            return false;
        if (entry.CountRead())
            PageBecamePopular?.Invoke(entry);
        var age = time.GetElapsedTime(entry.RequestedAt);
        if (validity == PageValidity.Valid && IsYoung(entry, age))
        {
            result = new(entry.Page, CacheState.Hit, age);
            return true;
        }
        if (isRenderingDown && !cutOff.IsExpired)
        {
            ProbeRendering(entry.Target);
            result = new(entry.Page, CacheState.Stale, age);
            return true;
        }
        // Not while the broker is unreachable: the page may have changed without an event.
        if (validity != PageValidity.Valid || isDisconnected || age >= 2 * GetLife(entry.Page))
            return false;
        if (entry.TryClaimRefresh())
            _ = RenderOnceAsync(entry.Target);
        result = new(entry.Page, CacheState.Hit, age);
        return true;
    }

    /// <summary>The path of an article's newest cached page that is not withdrawn. It looks at every page.</summary>
    public string? FindArticlePath(string id) =>
        cutOff.IsExpired
            ? null
            : store
                .All.Where(entry => entry.Page.ArticleId == id && GetValidity(entry) != PageValidity.Withdrawn)
                // Variants, mirrors and the posts of a live blog have keys around the article's own.
                .Where(entry => entry.Target.StartsWith('/') && entry.Target.EndsWith(id, StringComparison.Ordinal))
                .MaxBy(entry => entry.Page.MainArticle?.Version)
                ?.Target;

    /// <summary>Whether the entry is still the current and valid one at its address.</summary>
    public bool IsCurrent(CacheEntry entry) =>
        store.Find(entry.Target) == entry && GetValidity(entry) == PageValidity.Valid;

    /// <summary>
    /// Marks pages under <paramref name="tags"/> as outdated and removes those under <paramref name="withdrawn"/>,
    /// which are never served again. <paramref name="versions"/> are the new versions of the articles.
    /// </summary>
    public void Evict(
        IReadOnlyCollection<string> tags,
        IReadOnlyCollection<string> withdrawn,
        params IReadOnlyCollection<ArticleTagVersion> versions
    )
    {
        invalidations.RecordChanges(tags, withdrawn, versions);
        // The log already prevents serving withdrawn pages. They must not stay in memory either.
        if (withdrawn.Count > 0)
            foreach (var entry in store.All)
                if (entry.Page.Tags.Any(withdrawn.Contains))
                {
                    store.Remove(entry.Target);
                    store.CountEviction("withdrawn");
                }
    }

    /// <summary>Shortens page lifetimes, because events may be missed from now on.</summary>
    public void OnBusLost()
    {
        isDisconnected = true;
        cutOff.OnBusLost();
    }

    /// <summary>
    /// Marks all pages as outdated, because events may have been missed, and restores the normal lifetime.
    /// </summary>
    public void OnBusRestored()
    {
        invalidations.InvalidateAll();
        // Kills may have been reported complete without this process, so its pages must not come back as stale ones.
        if (cutOff.IsExpired)
            foreach (var entry in store.All)
                store.Remove(entry.Target);
        cutOff.OnBusRestored();
        isDisconnected = false;
    }

    private PageValidity GetValidity(CacheEntry entry)
    {
        if (entry.Page.Expires is { } end && end <= time.GetUtcNow())
            return PageValidity.Withdrawn;
        var now = invalidations.CurrentSequence;
        if (entry.ValidAtSequence == now)
            return PageValidity.Valid;
        var validity = invalidations.GetValidity(entry.Page.Tags, entry.Sequence);
        if (validity == PageValidity.Valid)
            entry.ValidAtSequence = now;
        return validity;
    }

    private bool IsYoung(CacheEntry entry, TimeSpan age) =>
        age < GetLife(entry.Page) && (!entry.Page.IsProvisional || age < ProvisionalLife);

    private TimeSpan GetLife(RenderedPage page) =>
        page.IsIncomplete && RenderedPage.IncompleteLife < TimeToLive ? RenderedPage.IncompleteLife : TimeToLive;

    private CacheEntry? FindFresh(string target)
    {
        if (store.Find(target) is not { } entry || GetValidity(entry) != PageValidity.Valid)
            return null;
        return IsYoung(entry, time.GetElapsedTime(entry.RequestedAt)) ? entry : null;
    }

    private CacheResult FindStale(string target) =>
        store.Find(target) is { } entry && GetValidity(entry) != PageValidity.Withdrawn
            ? new(entry.Page, CacheState.Stale, time.GetElapsedTime(entry.RequestedAt))
            : default;

    private void ProbeRendering(string target)
    {
        var due = Volatile.Read(ref nextProbeAt);
        if (time.GetTimestamp() >= due && Interlocked.CompareExchange(ref nextProbeAt, GetNextProbeTime(), due) == due)
            _ = RenderOnceAsync(target);
    }

    private long GetNextProbeTime() =>
        time.GetTimestamp() + (long)(options.RestAfterFailure.TotalSeconds * time.TimestampFrequency);

    private Task<RenderOutcome> RenderOnceAsync(string target, IPAddress? client = null) =>
        renderings.RunAsync(target, key => RenderPageAsync(key, client));

    private async Task<RenderOutcome> RenderPageAsync(string target, IPAddress? client)
    {
        // Another rendering may have ended since this reader missed the cache.
        if (FindFresh(target) is { } fresh)
            return new(fresh.Page, fresh.Sequence, IsCached: true);
        for (var attempt = 1; ; attempt++)
        {
            var (sequence, requestedAt) = (invalidations.CurrentSequence, time.GetTimestamp());
            var cachedPage = FindStale(target).Page;
            var reply = await rendering.RequestPageAsync(
                target,
                cachedPage?.RenderingETag,
                cachedPage is not null,
                client
            );
            if (reply.IsBusy)
                return new(null, sequence, IsCached: false, IsFailed: true);
            var page = reply.Page ?? (reply.IsUnchanged ? cachedPage : null);
            var isFailed = page is null or { Status: 502 or 503 or 504, IsSupplement: false };
            if (isFailed)
                Volatile.Write(ref nextProbeAt, GetNextProbeTime());
            isRenderingDown = isFailed;
            if (page is null or { Status: >= 500 or StatusCodes.Status429TooManyRequests })
                return new(page, sequence, IsCached: false, IsFailed: true, client);
            // Another release lacks this one's stylesheet, which cached pages still name.
            if (!page.IsCacheable && cachedPage is { IsStylesheet: true, Tags: [] })
                page = cachedPage;
            var validity = invalidations.RecordRendering(page.Tags, page.MainArticle, ref sequence);
            if (!page.IsCacheable)
            {
                store.Remove(target);
                return new(page, sequence, IsCached: false);
            }
            if (validity == PageValidity.Valid)
            {
                store.Set(new CacheEntry(target, page, sequence, requestedAt));
                KeepStylesheets(page);
                return new(page, sequence, IsCached: true);
            }
            if (validity == PageValidity.Outdated && attempt >= MaxAttempts)
                return new(page, sequence, IsCached: false);
            if (attempt == MaxAttemptsAfterTakedown)
                return new(null, sequence, IsCached: false, IsFailed: true);
        }
    }

    // The page's first readers may have them already, and later ones may come while Rendering is down. Looking an entry
    // up also protects it from eviction.
    private void KeepStylesheets(RenderedPage page)
    {
        foreach (var path in page.Stylesheets)
            if (store.Find(path) is null)
                _ = RenderOnceAsync(path);
    }

    /// <summary>
    /// The result of a rendering, shared by all waiting readers. If it failed, a cached page is preferred.
    /// </summary>
    private readonly record struct RenderOutcome(
        RenderedPage? Page,
        long Sequence,
        bool IsCached,
        bool IsFailed = false,
        IPAddress? Client = null
    );
}
