using Broadsheet.Audience.Sendings;
using Broadsheet.Site.Newsletters;
using Rank = (bool IsStory, bool IsOrdinary, System.DateTimeOffset Due, long Arrival);

namespace Broadsheet.Audience.Push;

/// <summary>
/// Keeps a queue for each push service, and runs one piece of its work at a time: corrections first, then breaking
/// news, then other stories, each in the order of their times. A device has one service, so it gets them in that order.
/// </summary>
internal sealed class PushQueues : IDisposable
{
    // Browsers use a few dozen hosts, but a stranger can name any number.
    private const int MaxServicesAtOnce = 100;

    private readonly Dictionary<string, PriorityQueue<TaskCompletionSource, Rank>> queues = [];
    private readonly SemaphoreSlim slots = new(MaxServicesAtOnce);
    private readonly Lock gate = new();
    private long arrivals;

    /// <summary>Takes its place in the queue before it returns, and ends when the work has ended.</summary>
    public async Task RunAsync(string service, Sending sending, Func<Task> work)
    {
        await Enqueue(service, sending).Task;
        await slots.WaitAsync();
        try
        {
            await work();
        }
        finally
        {
            slots.Release();
            StartNext(service);
        }
    }

    public void Dispose() => slots.Dispose();

    private TaskCompletionSource Enqueue(string service, Sending sending)
    {
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (gate)
        {
            Rank rank = (sending.Kind != MessageKind.Correction, !sending.IsBreaking, sending.Due, arrivals++);
            if (queues.TryAdd(service, new()))
                turn.SetResult();
            else
                queues[service].Enqueue(turn, rank);
        }
        return turn;
    }

    private void StartNext(string service)
    {
        lock (gate)
        {
            if (queues[service].TryDequeue(out var turn, out _))
                turn.SetResult();
            else
                queues.Remove(service);
        }
    }
}
