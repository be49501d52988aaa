using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Push;

/// <summary>
/// Hands the devices of the due notifications to the <see cref="PushQueues"/>, the earliest notification first. One
/// process runs it at a time. The queues are not stored: a new run fills them again, and skips the devices that have a
/// record.
/// </summary>
internal sealed class PushDispatcher(
    PushChannel channel,
    DocumentCollection<Sending> sendings,
    DocumentCollection<Recipient> recipients,
    SendingStore store,
    BounceRecorder bounces,
    RenderingServiceClient rendering,
    TimelineClient timelines,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<SendingBatch> logger
) : Job(new("push-sendings", TimeSpan.FromSeconds(10)) { IsPolling = true, ExclusiveIn = AudienceService.Name })
{
    private const int BatchSize = 500;

    private static readonly TimeSpan Patience = TimeSpan.FromHours(1);
    private static readonly TimeSpan NewsInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(10);

    private readonly DueWatch<Sending> watch = new(
        sendings,
        until => Sending.SelectDue(isPush: true, until),
        time,
        () => site.Value.Notifications
    );

    public override async Task RunAsync(CancellationToken stopping)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        using var queues = new PushQueues();
        // An order or a marking changes Moved. It begins a new step, whether or not the last one has ended.
        var steps = new Dictionary<(string Id, DateTimeOffset Moved), Task>();
        try
        {
            while (!ending.IsCancellationRequested)
            {
                foreach (var (key, ended) in steps.Where(step => step.Value.IsCompleted).ToList())
                {
                    steps.Remove(key);
                    await ended;
                }
                var due = await sendings.ListAsync(Sending.SelectDue(isPush: true, time.Now()), stopping);
                foreach (var listed in due.OrderBy(sending => sending.Due))
                {
                    if (steps.ContainsKey((listed.Id, listed.Moved)) || ending.IsCancellationRequested)
                        continue;
                    if (await PrepareAsync(listed, queues, ending) is not { } step)
                        continue;
                    await QueueAsync(step, stopping);
                    steps[(listed.Id, listed.Moved)] = FinishAsync(step);
                }
                if (steps.Count == 0)
                    return;
                await WaitAsync(Task.WhenAny(steps.Values), NewsInterval);
            }
        }
        finally
        {
            await ending.CancelAsync();
            await Task.WhenAll(steps.Values).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await channel.CloseAsync();
        }
        await Task.WhenAll(steps.Values);
    }

    protected override Task<bool> MayBeDueAsync(CancellationToken stopping) => watch.MayBeDueAsync(stopping);

    private async Task WaitAsync(Task work, TimeSpan limit) =>
        await work.WaitAsync(limit, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private bool IsOverdue(Sending sending) => time.Now() - sending.Due > Patience;

    // Null if the sending cannot go on now.
    private async Task<Step?> PrepareAsync(Sending sending, PushQueues queues, CancellationTokenSource ending)
    {
        if (IsOverdue(sending))
        {
            await ChangeAsync(sending, now => now.Halt(SendingObstacle.Overdue, now.Reason));
            return null;
        }
        var batch = new SendingBatch(sending, channel, store, recipients, bounces, rendering, timelines, site, time);
        var step = new Step(sending, batch, queues, ending);
        if (sending.IsBegun)
            return step;
        if (await batch.RenderAsync(sending.ListArticleIds(), [], null) is null)
        {
            await step.EndRunAtOutageAsync();
            await ChangeAsync(sending, now => Obstruct(now, batch));
            return null;
        }
        var total = await store.LimitTotalAsync(sending, await channel.CountAsync(sending, default), default);
        await ChangeAsync(sending, now => now with { IsBegun = true, Total = total, Obstacle = null });
        return await PrepareAsync(sending with { IsBegun = true, Obstacle = null }, queues, ending);
    }

    private async Task QueueAsync(Step step, CancellationToken stopping)
    {
        if (step.Sending.IsListed)
        {
            await QueueRetriesAsync(step, stopping);
            return;
        }
        foreach (var service in await channel.ListByServiceAsync(step.Sending, stopping))
            Queue(step, service, isRetry: false);
    }

    private async Task QueueRetriesAsync(Step step, CancellationToken stopping)
    {
        var waiting = await recipients.ListAsync(Recipient.Select(step.Sending.Id, RecipientState.Waiting), stopping);
        var due = waiting.Where(row => StoredTimes.IsDue(row.Time, time.Now())).Select(row => row.GetReaderId());
        foreach (var service in await channel.GroupByServiceAsync([.. due], stopping))
        {
            if (step.Work.GetValueOrDefault(service.Key) is null or { IsCompletedSuccessfully: true })
                Queue(step, service, isRetry: true);
        }
    }

    private void Queue(Step step, IGrouping<string, SendingCandidate> service, bool isRetry) =>
        step.Work[service.Key] = Task.WhenAll(
            service
                .Chunk(BatchSize)
                .Select(devices =>
                    step.Queues.RunAsync(service.Key, step.Sending, () => SendAsync(step, [.. devices], isRetry))
                )
        );

    private async Task SendAsync(Step step, List<SendingCandidate> devices, bool isRetry)
    {
        await step.EndRunAtOutageAsync();
        if (step.Ending.IsCancellationRequested || step.Batch.IsStopped || IsOverdue(step.Sending))
            return;
        try
        {
            // Breaking news has more of the daily limit than the story had before it was marked.
            if (step.Sending.IsBreaking)
                await recipients.RemoveAsync(Recipient.SelectLimited(step.Sending.Id, devices), default);
            await step.Batch.SendAsync(devices, isRetry, step.Ending.Token);
            await step.EndRunAtOutageAsync();
        }
        catch (OperationCanceledException) when (step.Ending.IsCancellationRequested)
        {
            // The next run goes on with the devices that are left.
        }
        catch
        {
            await step.Ending.CancelAsync();
            throw;
        }
    }

    private async Task FinishAsync(Step step)
    {
        var sending = step.Sending;
        try
        {
            // The retries at one service do not wait for the first attempts at another.
            while (step.IsWorking)
            {
                await WaitAsync(Task.WhenAll(step.Work.Values), RetryInterval);
                if (step.IsWorking && !step.Ending.IsCancellationRequested)
                    await QueueRetriesAsync(step, CancellationToken.None);
            }
        }
        finally
        {
            await Task.WhenAll(step.Work.Values);
        }
        if (step.Batch.IsStopped)
            await ChangeAsync(sending, now => Obstruct(now, step.Batch));
        else if (!step.Ending.IsCancellationRequested && !IsOverdue(sending))
            await ConcludeAsync(sending);
    }

    private async Task ConcludeAsync(Sending sending)
    {
        var waiting = Recipient.Select(sending.Id, RecipientState.Waiting);
        if (await recipients.ListAsync(waiting with { OrderBy = Recipient.ByTime, Limit = 1 }, default) is [var next])
        {
            await ChangeAsync(sending, now => Advance(now) with { NotBefore = next.Time, Reason = next.Reply });
            return;
        }
        var counts = await store.CountAsync(sending.Id, isFinished: true);
        await ChangeAsync(sending, now => Advance(now) with { State = SendingState.Done, Counts = counts });
    }

    private Sending Advance(Sending sending) => sending.Activate(time.Now()) with { IsListed = true };

    // After an outage it stays due, so that the next run begins with it. Its story may not be out yet, or be gone.
    private Sending Obstruct(Sending sending, SendingBatch batch) =>
        batch.Obstacle switch
        {
            null => sending,
            SendingObstacle.NoStories when sending.IsBegun => sending.Halt(batch.Obstacle),
            SendingObstacle.NoStories => sending with
            {
                Obstacle = batch.Obstacle,
                NotBefore = time.Now() + RetryInterval,
            },
            _ => sending with { Obstacle = batch.Obstacle },
        };

    private Task ChangeAsync(Sending sending, Func<Sending, Sending> change) =>
        store.RecordStepAsync(sending, change, logger);

    /// <summary>One pass of a sending through the queues. <paramref name="Ending"/> ends the whole run.</summary>
    private sealed record Step(Sending Sending, SendingBatch Batch, PushQueues Queues, CancellationTokenSource Ending)
    {
        /// <summary>The work that it has queued, by push service.</summary>
        public Dictionary<string, Task> Work { get; } = [];

        public bool IsWorking => Work.Values.Any(work => !work.IsCompleted);

        /// <summary>Keeps later notifications from overtaking this one as soon as the outage ends.</summary>
        public Task EndRunAtOutageAsync() =>
            Batch.Obstacle == SendingObstacle.RenderingDown ? Ending.CancelAsync() : Task.CompletedTask;
    }
}
