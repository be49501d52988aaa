using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Text;
using MassTransit;

namespace Broadsheet.Admin.FailedMessages;

/// <summary>
/// Lists failed messages, sends them again and drops them, for the API and the operators' page. Messages that failed
/// because of an outage are sent again without an operator.
/// </summary>
internal sealed class FailedMessageService(IFailedMessageStore store, IIntake acceptances, IBus bus, TimeProvider time)
    : Job(new("failed-messages", CheckEvery) { FirstPause = CheckEvery })
{
    private const int MaxConcurrency = 16;
    private static readonly TimeSpan CheckEvery = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan PauseAfterOutage = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan PublishLimit = TimeSpan.FromSeconds(10);

    /// <summary>All failed messages, grouped by cause.</summary>
    public async Task<IReadOnlyList<FailedGroup>> ListAsync(CancellationToken cancellation) =>
        FailedGroup.Create(await store.ListAsync(cancellation));

    /// <summary>One message with its content.</summary>
    public async Task<Result<FailedMessage>> FindAsync(string id, CancellationToken cancellation) =>
        await store.FindAsync(id, cancellation) is { } message ? message : NotFound(id);

    /// <summary>
    /// Sends messages again and takes them off the list. Returns how many.
    /// </summary>
    /// <param name="id">Id of a message or of a group; null for all.</param>
    /// <param name="cancellation">Ends the work. What was not sent again stays listed.</param>
    public async Task<Result<FailedCount>> RetryAsync(string? id, CancellationToken cancellation)
    {
        var selected = await SelectAsync(id, cancellation);
        if (!selected.Ok)
            return selected.Problem;
        var known = selected.Value.Where(message => message.Event is not null).ToList();
        if (known.Count == 0 && selected.Value.Count > 0)
            return new Problem(
                "This message is none of the site's events, so it cannot be sent again. Drop it.",
                StatusCodes.Status409Conflict
            ).WithCode("failed.foreign");
        await RetryAsync(known, cancellation);
        return new FailedCount(known.Count);
    }

    /// <summary>
    /// Deletes messages. An article that was never stored is lost with its message, so its sender must send it again.
    /// </summary>
    /// <param name="id">Id of a message or of a group; null for all.</param>
    /// <param name="cancellation">Ends the work.</param>
    public async Task<Result<FailedCount>> DropAsync(string? id, CancellationToken cancellation)
    {
        var selected = await SelectAsync(id, cancellation);
        if (!selected.Ok)
            return selected.Problem;
        foreach (var message in selected.Value)
        {
            // The acceptance is removed first. Otherwise the outbox would send it again when the message is off the
            // list.
            if (message.ReceiptId is { } receipt)
                await acceptances.DropAsync(receipt, cancellation);
            await store.RemoveAsync(message, cancellation);
        }
        return new FailedCount(selected.Value.Count);
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        var messages = await store.ListAsync(stopping);
        if (messages.Count == 0)
            return;
        var receipts = messages.Select(message => message.ReceiptId).OfType<Guid>().ToList();
        var waiting = await acceptances.FilterWaitingAsync(receipts, stopping);
        // Storage has confirmed them after all, for example because another copy of the message got through.
        foreach (var message in messages.Where(message => message.ReceiptId is { } id && !waiting.Contains(id)))
            await store.RemoveAsync(message, stopping);
        var before = time.Now() - PauseAfterOutage;
        var due = messages.Where(message =>
            message is { Outage: true, Event: not null } && message.LastFailed <= before
        );
        await RetryAsync([.. due], stopping);
    }

    private Task RetryAsync(IReadOnlyList<FailedMessage> messages, CancellationToken cancellation) =>
        Parallel.ForEachAsync(
            messages,
            new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrency, CancellationToken = cancellation },
            async (message, stopping) =>
            {
                // The outbox sends an acceptance again as soon as its message is off the list.
                if (
                    message.ReceiptId is null
                    && await store.FindAsync(message.Id, stopping) is { Content: { } content }
                )
                {
                    using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopping);
                    limit.CancelAfter(PublishLimit);
                    // All consumers get the event again. Those that had it do nothing.
                    await EventTypes.PublishAsync(
                        bus,
                        EventTypes.FindByName(message.Event!)!,
                        content.Body,
                        limit.Token
                    );
                }
                await store.RemoveAsync(message, stopping);
            }
        );

    private async Task<Result<IReadOnlyList<FailedMessage>>> SelectAsync(string? id, CancellationToken cancellation)
    {
        var all = await store.ListAsync(cancellation);
        if (id is null)
            return Result.Success(all);
        IReadOnlyList<FailedMessage> selected = [.. all.Where(message => message.Id == id || message.GroupId == id)];
        return selected.Count > 0 ? Result.Success(selected) : NotFound(id);
    }

    private static Problem NotFound(string id) =>
        new Problem(
            $"There is no failed message or group {PlainText.Truncate(id, 40)}. GET /api/failed lists them all.",
            StatusCodes.Status404NotFound
        ).WithCode("notFound");
}
