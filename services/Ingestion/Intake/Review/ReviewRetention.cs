using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Review;

/// <summary>Ends the retention of review items, and records the size and age of the queue.</summary>
internal sealed partial class ReviewRetention(
    DocumentCollection<ReviewItem> reviews,
    IOptions<IngestionOptions> options,
    TimeProvider time,
    ILogger<ReviewRetention> logger
) : Job(new("review-expiry", Interval) { FirstPause = Interval, ExclusiveIn = ServiceOptions.IngestionName })
{
    private const int BatchSize = 100;

    private static readonly DocumentQuery<ReviewItem> WaitingItems = new(ReviewItem.ByState.Is(ReviewItem.Waiting));
    private static readonly DocumentQuery<ReviewItem> ExpiringItems = WaitingItems.And(ReviewItem.ByIsKept.Is(null));
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    public async Task RecordMetricsAsync(CancellationToken cancellation)
    {
        var oldest = await reviews.ListAsync(
            ExpiringItems with
            {
                OrderBy = ReviewItem.BySince,
                Limit = 1,
            },
            cancellation
        );
        SiteMetrics.ReviewItems.Record(await reviews.CountAsync(WaitingItems, cancellation));
        SiteMetrics.OldestReviewAge.Record(
            oldest is [var item] ? Math.Max(0, (time.Now() - item.Since).TotalSeconds) : 0
        );
    }

    public override Task RunAsync(CancellationToken stopping) => ExpireAsync(stopping);

    /// <summary>
    /// Rejects items that nobody has decided in time. Decided ones are deleted after the same time again, so that a
    /// feed which still lists one does not bring it back at once.
    /// </summary>
    public async Task ExpireAsync(CancellationToken cancellation)
    {
        var (now, retention) = (time.Now(), options.Value.ReviewRetention);

        var expired = ExpiringItems.And(ReviewItem.BySince.LessThan(now - retention));
        foreach (var item in await reviews.ListAsync(expired with { Limit = BatchSize }, cancellation))
        {
            await reviews.ChangeAsync(
                item.Id,
                known =>
                    known.State != ReviewItem.Waiting
                        ? known
                        : known with
                        {
                            State = ReviewItem.Rejected,
                            Since = now,
                            Decision = "Nobody decided in time.",
                        },
                cancellation
            );
            Log.Expired(logger, item.Id, retention.TotalDays);
        }
        DocumentQuery<ReviewItem> Old(string state) =>
            new(ReviewItem.ByState.Is(state), ReviewItem.BySince.LessThan(now - retention));
        foreach (var state in (string[])[ReviewItem.Rejected, ReviewItem.Released])
        {
            // A release time that is still to come must go on holding against the source's updates.
            await reviews.RemoveAsync(Old(state).And(ReviewItem.ByReleaseAt.Is(null)), cancellation);
            await reviews.RemoveAsync(Old(state).And(ReviewItem.ByReleaseAt.AtMost(now)), cancellation);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Rejected article {Id}, which waited for review for {Days} days"
        )]
        public static partial void Expired(ILogger logger, string id, double days);
    }
}
