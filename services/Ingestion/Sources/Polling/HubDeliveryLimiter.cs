using System.Threading.RateLimiting;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>
/// Limits how many deliveries of hubs are read at the same time, in all and for each subscription, because each takes
/// as much memory as its feed. Further ones wait unread. If too many wait, they are refused.
/// </summary>
internal sealed class HubDeliveryLimiter : IDisposable
{
    private const int AtOnce = 8;
    private const int Waiting = 100;
    private const int AtOncePerSubscription = 2;
    private const int WaitingPerSubscription = 4;

    private readonly PartitionedRateLimiter<string> perSubscription = CreateLimiter(
        subscription => subscription,
        AtOncePerSubscription,
        WaitingPerSubscription
    );
    private readonly PartitionedRateLimiter<string> all = CreateLimiter(_ => "", AtOnce, Waiting);
    private readonly PartitionedRateLimiter<string> both;

    public HubDeliveryLimiter() => both = PartitionedRateLimiter.CreateChained(perSubscription, all);

    /// <summary>
    /// Waits for a turn. The turn ends when the lease is disposed. If the lease is not acquired, the delivery is
    /// refused.
    /// </summary>
    public ValueTask<RateLimitLease> AcquireAsync(string subscription, CancellationToken cancellation) =>
        both.AcquireAsync(subscription, 1, cancellation);

    /// <inheritdoc />
    public void Dispose()
    {
        both.Dispose();
        perSubscription.Dispose();
        all.Dispose();
    }

    private static PartitionedRateLimiter<string> CreateLimiter(Func<string, string> partition, int atOnce, int waiting)
    {
        var options = new ConcurrencyLimiterOptions { PermitLimit = atOnce, QueueLimit = waiting };
        return PartitionedRateLimiter.Create<string, string>(subscription =>
            RateLimitPartition.GetConcurrencyLimiter(partition(subscription), _ => options)
        );
    }
}
