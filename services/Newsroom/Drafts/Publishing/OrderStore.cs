using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Keeps the unfinished orders, and lets one process at a time work on each.</summary>
internal sealed class OrderStore(DocumentCollection<StoredOrder> orders, TimeProvider time, ILogger<OrderStore> logger)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    // Longer than the lease of a crashed process, and shorter than the time-out of the gateway.
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(15);

    private static readonly LeaseTerms<StoredOrder> Terms = new(
        TimeSpan.FromSeconds(10),
        order => (order.Holder, order.LeaseEnd),
        (order, holder, end) => order with { Holder = holder, LeaseEnd = end }
    );

    public Task<IReadOnlyList<StoredOrder>> ListAsync(string draftId) =>
        orders.ListAsync(new(StoredOrder.ByDraftId.Is(draftId)), CancellationToken.None);

    /// <summary>Stores a new order; null if the draft has got another at the same moment.</summary>
    public async Task<RecordLease<StoredOrder>?> AddAsync(StoredOrder order)
    {
        var leased = Terms.Write(order, order.ActId, time.Now() + Terms.Duration);
        return await orders.TryAddAsync(leased, CancellationToken.None) ? Hold(leased, CancellationToken.None) : null;
    }

    /// <summary>Takes over an order; null if it is finished, or somebody works on it.</summary>
    public async Task<RecordLease<StoredOrder>?> ClaimAsync(string id, CancellationToken stopping)
    {
        var holder = $"{Guid.NewGuid():N}";
        var now = time.Now();
        var stored = await orders.ChangeAsync(id, Claim, stopping);
        return stored?.Holder == holder ? Hold(stored, stopping) : null;

        StoredOrder Claim(StoredOrder order) =>
            order.Holder is not null && StoredTimes.IsLeased(order.LeaseEnd, Terms.Duration, now)
                ? order
                : Terms.Write(order, holder, now + Terms.Duration);
    }

    /// <summary>Takes over an order once nobody works on it; null if it is finished, or that takes too long.</summary>
    public async Task<RecordLease<StoredOrder>?> WaitAndClaimAsync(string id)
    {
        var start = time.GetTimestamp();
        while (time.GetElapsedTime(start) < MaxWait && await ExistsAsync(id))
        {
            if (await ClaimAsync(id, CancellationToken.None) is { } lease)
                return lease;
            await Task.Delay(PollInterval, time);
        }
        return null;
    }

    public async Task<bool> ExistsAsync(string id) => await orders.FindAsync(id, CancellationToken.None) is not null;

    public Task CancelAsync(string id) =>
        orders.ChangeAsync(id, order => order with { Stop = OrderStop.Cancelled }, CancellationToken.None);

    public Task RemoveAsync(StoredOrder order) =>
        orders.RemoveAsync(
            new DocumentQuery<StoredOrder>(StoredOrder.ById.Is(order.Id), StoredOrder.ByActId.Is(order.ActId)),
            CancellationToken.None
        );

    private RecordLease<StoredOrder> Hold(StoredOrder order, CancellationToken stopping) =>
        new(order, orders, Terms, time, logger, stopping);
}
