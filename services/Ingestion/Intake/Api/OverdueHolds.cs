using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// Finishes the <see cref="EmbargoHold"/> of updates that went to review while Storage did not answer. Storage ends no
/// embargo of their articles meanwhile.
/// </summary>
internal sealed class OverdueHolds(DocumentCollection<ReviewItem> reviews, EmbargoHold hold, TimeProvider time)
    : Job(new("embargo-holds", TimeSpan.FromSeconds(5)) { IsPolling = true })
{
    private const int BatchSize = 200;

    private readonly DueWatch<ReviewItem> watch = new(reviews, SelectDue, time);

    public override async Task RunAsync(CancellationToken stopping)
    {
        foreach (var item in await reviews.ListAsync(SelectDue(time.Now()), stopping))
        {
            try
            {
                await FinishAsync(item, stopping);
            }
            catch (OutageException)
            {
                // Storage or the broker is still down, which has its own alerts. Another article may get through.
            }
        }
    }

    protected override Task<bool> MayBeDueAsync(CancellationToken stopping) => watch.MayBeDueAsync(stopping);

    private static DocumentQuery<ReviewItem> SelectDue(DateTimeOffset until) =>
        new(ReviewItem.ByHoldDue.AtMost(until)) { OrderBy = ReviewItem.ByHoldDue, Limit = BatchSize };

    /// <summary>Extends the embargo for an item, and returns the item as it is then.</summary>
    /// <exception cref="OutageException">Storage still does not answer.</exception>
    public async Task<ReviewItem?> FinishAsync(ReviewItem item, CancellationToken stopping)
    {
        var (update, end) = item.AwaitsHold ? await hold.PostponeAsync(item.Pending!, stopping) : (item.Pending, null);
        var from = end is null || end == EmbargoHold.UntilDecided ? item.PostponedFrom : end;
        var finished = await reviews.ChangeAsync(
            item.Id,
            known =>
                known.Tag == item.Tag && known.Pending is not null
                    ? known with
                    {
                        Pending = update,
                        PostponedFrom = from,
                        HoldDue = null,
                    }
                    : known,
            stopping
        );
        // Somebody has rejected the update meanwhile, without knowing of the postponement.
        if (end is not null && finished is { State: ReviewItem.Rejected, IsSuperseded: false })
            await hold.RestoreAsync(update!, from ?? end.Value, stopping);
        return finished;
    }
}
