using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>
/// Carries an order out step by step, and stores its progress after each. A refusal before the article has changed ends
/// the order. An outage leaves it for the next attempt.
/// </summary>
internal sealed class OrderRunner(OrderStore orders, StepRunner steps, DraftMarker drafts, UiText text)
{
    /// <summary>Stores a new order, and carries it out as far as it can.</summary>
    public async Task<Result<PublishReport>> StartAsync(StoredOrder order)
    {
        await using var lease = await orders.AddAsync(order);
        if (lease is null)
            return new Problem(text["order.running"], StatusCodes.Status409Conflict);
        var run = await RunAsync(lease, isLate: false);
        if (run.Refusal is { } refusal)
            return refusal;
        return OrderReports.CreateReport(run.Progress, run.Outage, text);
    }

    /// <summary>Goes on with an order that was left. Nobody waits for it, so the draft is told of a refusal.</summary>
    public async Task<OrderRun> ResumeAsync(RecordLease<StoredOrder> lease)
    {
        var order = lease.Record;
        var run = await RunAsync(lease, isLate: true);
        if (run.Refusal is { } refusal && order.Stop == OrderStop.None)
            await drafts.CommentAsync(order, text["order.dropped", refusal.Detail]);
        return run;
    }

    /// <summary>Settles the order that a new one would collide with. False if the draft has none.</summary>
    /// <exception cref="OutageException">It is not known yet whether that order has reached the article.</exception>
    public async Task<bool> SupersedeAsync(Draft draft)
    {
        var id = StoredOrder.GetId(draft);
        if (!await orders.ExistsAsync(id))
            return false;
        await using var lease = await orders.WaitAndClaimAsync(id);
        if (lease is null)
            return true;
        await lease.ChangeAsync(order =>
            order.Stop == OrderStop.None ? order with { Stop = OrderStop.Superseded } : order
        );
        var run = await ResumeAsync(lease);
        return run is { Outage: { } outage, Progress.Outcome: null } ? throw new OutageException(outage) : true;
    }

    private async Task KeepWordsAsync(StoredOrder order, OrderProgress progress)
    {
        await drafts.KeepNotesAsync(order, progress);
        if (progress.ListOwnWords().ToList() is [_, ..] words)
            await drafts.CommentAsync(order, string.Join('\n', [text["order.unsentWords"], .. words]));
    }

    private async Task<OrderRun> RunAsync(RecordLease<StoredOrder> lease, bool isLate)
    {
        var progress = lease.Record.ReadProgress();
        while (progress.Steps is [var step, ..])
        {
            Result<OrderProgress> done;
            try
            {
                done = await steps.RunAsync(step, new(lease.Record, progress, isLate));
            }
            catch (OutageException outage)
            {
                await drafts.KeepNotesAsync(lease.Record, progress);
                await lease.ChangeAsync(order => order with { Obstacle = outage.Problem.Detail });
                return new(progress, Outage: outage.Problem);
            }
            if (!done.Ok && progress.IsBeforeArticle)
            {
                // An editor who still waits has all that in the dialog.
                if (isLate)
                    await KeepWordsAsync(lease.Record, progress);
                await orders.RemoveAsync(lease.Record);
                return new(progress, Refusal: done.Problem);
            }
            if (!done.Ok && isLate)
                await drafts.CommentAsync(lease.Record, done.Problem.Detail);
            progress = (done.Value ?? progress.AddNotices(done.Problem!.Detail)) with
            {
                Steps = [.. progress.Steps.Skip(1)],
            };
            if (progress.Steps.Count > 0)
                await lease.ChangeAsync(order => order.Advance(progress));
        }
        await orders.RemoveAsync(lease.Record);
        return new(progress);
    }
}
