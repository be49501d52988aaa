namespace Broadsheet.Gateway.Cache;

/// <summary>
/// A cached page, with its address and with the sequence number and time of its request to Rendering.
/// </summary>
internal sealed class CacheEntry
{
    /// <summary>
    /// The reads after which full compression pays. It saves each reader about a tenth, and most pages of a busy site
    /// change again before they have had so many.
    /// </summary>
    public const int PopularReads = 100;

    private long validAtSequence;
    private int refreshClaimed;
    private int reads;

    /// <summary>
    /// Creates an entry. <paramref name="sequence"/> is from the <see cref="InvalidationLog"/>, <paramref
    /// name="requestedAt"/> a timestamp of the <see cref="TimeProvider"/>.
    /// </summary>
    public CacheEntry(string target, RenderedPage page, long sequence, long requestedAt)
    {
        (Target, Page, Sequence, RequestedAt, validAtSequence) = (target, page, sequence, requestedAt, sequence);
        QueueNode = new(this);
    }

    public string Target { get; }

    public RenderedPage Page { get; }

    public long Sequence { get; }

    public long RequestedAt { get; }

    /// <summary>
    /// The last sequence number at which the page was found valid. It needs no new check until something changes.
    /// </summary>
    public long ValidAtSequence
    {
        get => Volatile.Read(ref validAtSequence);
        set => Volatile.Write(ref validAtSequence, value);
    }

    /// <summary>Recent reads, up to <see cref="S3FifoStore.MaxUses"/>.</summary>
    public int Uses { get; set; }

    /// <summary>The entry's node in one of the store's queues.</summary>
    public LinkedListNode<CacheEntry> QueueNode { get; }

    /// <summary>Returns true to the first caller only, which then refreshes the page.</summary>
    public bool TryClaimRefresh() => refreshClaimed == 0 && Interlocked.Exchange(ref refreshClaimed, 1) == 0;

    /// <summary>Counts reads until the page is popular. Returns true for the read that makes it so.</summary>
    public bool CountRead() => reads < PopularReads && Interlocked.Increment(ref reads) == PopularReads;
}
