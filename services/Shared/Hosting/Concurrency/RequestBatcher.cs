using System.Diagnostics;

namespace Broadsheet.Hosting.Concurrency;

/// <summary>
/// Batches concurrent requests. The first runs at once; those that arrive meanwhile run as the next batch, in their
/// order. Two batches never run at the same time.
/// </summary>
/// <param name="work">
/// Returns one result for each item, in their order; any other number fails every request of the batch. If the work
/// throws, each item is tried alone, so that one bad item fails no other request. The work must end soon after its
/// token is cancelled: the next batch waits for it.
/// </param>
/// <param name="maxBatchSize">Most items in one batch.</param>
/// <param name="runsFirstInline">
/// Runs a request on the caller's thread if no batch is running. Use it for reads. Writes do better without it: they
/// wait for the disk, so they gain by sharing a commit with requests that arrive in the next moment.
/// </param>
/// <param name="timeout">
/// Time after which a batch is cancelled and its requests fail with a <see cref="TimeoutException"/>; 20 seconds if
/// null. Requests that are queued behind a batch that still does not end fail after the same time again.
/// </param>
/// <typeparam name="TItem">The item of one request.</typeparam>
/// <typeparam name="TResult">The result of one request.</typeparam>
public sealed class RequestBatcher<TItem, TResult>(
    Func<IReadOnlyList<TItem>, CancellationToken, Task<IReadOnlyList<TResult>>> work,
    int maxBatchSize = 64,
    bool runsFirstInline = false,
    TimeSpan? timeout = null
)
{
    // A connection that dies may never answer, and callers must not wait for it for ever.
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(20);

    private readonly TimeSpan timeout = timeout ?? DefaultTimeout;
    private readonly Queue<PendingRequest> queue = [];
    private bool isRunning;

    private sealed record PendingRequest(TItem Item)
    {
        public TaskCompletionSource<TResult> Result { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Activity? Trace { get; } = Activity.Current;
    }

    /// <summary>Runs a request, alone or in a batch. Cancelling ends the wait for the result, not the work.</summary>
    /// <exception cref="TimeoutException">The work did not end in time; it may still have an effect.</exception>
    /// <exception cref="InvalidOperationException">The work returned a wrong number of results.</exception>
    public Task<TResult> SubmitAsync(TItem item, CancellationToken cancellation = default)
    {
        cancellation.ThrowIfCancellationRequested();
        var request = new PendingRequest(item);
        bool isFirst;
        lock (queue)
        {
            isFirst = !isRunning;
            isRunning = true;
            if (!isFirst || !runsFirstInline)
                queue.Enqueue(request);
        }
        if (isFirst)
            _ = runsFirstInline ? RunInlineAsync(request) : Task.Run(ProcessQueueAsync, CancellationToken.None);
        var result = request.Result.Task;
        return cancellation.CanBeCanceled ? result.WaitAsync(cancellation) : result;
    }

    private async Task RunInlineAsync(PendingRequest request)
    {
        await RunBatchAsync([request]);
        lock (queue)
        {
            isRunning = queue.Count > 0;
            if (!isRunning)
                return;
        }
        await Task.Run(ProcessQueueAsync, CancellationToken.None);
    }

    private async Task ProcessQueueAsync()
    {
        while (true)
        {
            var batch = new List<PendingRequest>();
            lock (queue)
            {
                while (batch.Count < maxBatchSize && queue.TryDequeue(out var request))
                    batch.Add(request);
                if (batch.Count == 0)
                {
                    isRunning = false;
                    return;
                }
            }
            await RunBatchAsync(batch);
            // Lets the callers of this batch go on first: in a flood most of them submit another request at once, which
            // then joins the next batch.
            await Task.Yield();
        }
    }

    // Returns only when the work has ended, however long ago its callers gave up.
    private async Task RunBatchAsync(IReadOnlyList<PendingRequest> batch)
    {
        // Otherwise every batch would belong to the trace of the request that started the loop.
        Activity.Current = batch[0].Trace;
        using var cancellation = new CancellationTokenSource();
        await using var timer = new Timer(
            _ =>
            {
                // The first tick ends this batch. Later ticks mean that the work ignores its token.
                Fail(cancellation.IsCancellationRequested ? TakeQueue() : batch, new TimeoutException(TimeoutMessage));
                cancellation.Cancel();
            },
            null,
            timeout,
            timeout
        );
        await CompleteAsync(batch, cancellation.Token);
    }

    private async Task CompleteAsync(IReadOnlyList<PendingRequest> batch, CancellationToken cancellation)
    {
        try
        {
            var results = await work([.. batch.Select(request => request.Item)], cancellation);
            if (results.Count != batch.Count)
                Fail(
                    batch,
                    new InvalidOperationException(
                        $"A batch of {batch.Count} requests returned {results.Count} results; return one for each."
                    )
                );
            else
                foreach (var (request, result) in batch.Zip(results))
                    request.Result.TrySetResult(result);
        }
        catch (Exception exception) when (batch.Count == 1 || cancellation.IsCancellationRequested)
        {
            Fail(batch, exception);
        }
        catch (Exception)
        {
            foreach (var request in batch)
                if (!cancellation.IsCancellationRequested)
                    await CompleteAsync([request], cancellation);
        }
    }

    private string TimeoutMessage => $"The request was not answered within {timeout.TotalSeconds:0.###} seconds.";

    private List<PendingRequest> TakeQueue()
    {
        lock (queue)
        {
            var requests = queue.ToList();
            queue.Clear();
            return requests;
        }
    }

    private static void Fail(IEnumerable<PendingRequest> requests, Exception exception)
    {
        foreach (var request in requests)
            request.Result.TrySetException(exception);
    }
}

/// <summary>
/// Batches concurrent requests that have no result, as <see cref="RequestBatcher{TItem, TResult}"/> does.
/// </summary>
/// <param name="work">Does the work for all items of a batch.</param>
/// <param name="maxBatchSize">Most items in one batch.</param>
/// <typeparam name="TItem">The item of one request.</typeparam>
public sealed class RequestBatcher<TItem>(
    Func<IReadOnlyList<TItem>, CancellationToken, Task> work,
    int maxBatchSize = 64
)
{
    private readonly RequestBatcher<TItem, bool> batcher = new(
        async (items, cancellation) =>
        {
            await work(items, cancellation);
            return new bool[items.Count];
        },
        maxBatchSize
    );

    /// <summary>Runs a request, alone or in a batch. Cancelling ends the wait for the end, not the work.</summary>
    /// <exception cref="TimeoutException">The work did not end in time; it may still have an effect.</exception>
    public Task SubmitAsync(TItem item, CancellationToken cancellation = default) =>
        batcher.SubmitAsync(item, cancellation);
}
