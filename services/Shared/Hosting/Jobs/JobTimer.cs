namespace Broadsheet.Hosting.Jobs;

/// <summary>The pause between two rounds of a job, which others can end early. One loop waits on it.</summary>
public sealed class JobTimer(TimeProvider time)
{
    private readonly Lock gate = new();
    private TaskCompletionSource? pause;
    private bool isWoken;

    /// <summary>Whether the job is in a pause that has not ended.</summary>
    public bool IsWaiting
    {
        get
        {
            lock (gate)
                return pause is { Task.IsCompleted: false };
        }
    }

    /// <summary>Ends the pause. During a round it cancels the next pause, because that round may miss the news.</summary>
    public void Wake()
    {
        lock (gate)
            isWoken |= pause?.TrySetResult() != true;
    }

    /// <summary>Waits for <paramref name="duration"/>, or until <see cref="Wake"/> is called.</summary>
    /// <exception cref="OperationCanceledException">The process is stopping.</exception>
    public async Task WaitAsync(TimeSpan duration, CancellationToken stopping)
    {
        stopping.ThrowIfCancellationRequested();
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var timer = time.CreateTimer(_ => ended.TrySetResult(), null, duration, Timeout.InfiniteTimeSpan);
        lock (gate)
        {
            if (isWoken)
                ended.TrySetResult();
            (pause, isWoken) = (ended, false);
        }
        await ended.Task.WaitAsync(stopping);
    }
}
