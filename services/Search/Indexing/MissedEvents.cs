using Broadsheet.Search.Engines;

namespace Broadsheet.Search.Indexing;

/// <summary>
/// Counts the events that a remote engine could not take. They leave the queue, and Storage's export brings their
/// changes when the engine is back. So an outage of any length loses nothing and fails no message.
/// </summary>
/// <param name="time">The clock.</param>
/// <param name="isRemote">False for an engine within the process, which misses nothing.</param>
internal sealed class MissedEvents(TimeProvider time, bool isRemote)
{
    /// <summary>The time for which an event is tried. The bus gives a consumer 20 seconds.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    private readonly Lock counts = new();

    // An earlier process may have missed a removal just before it stopped.
    private long count = isRemote ? 1 : 0;
    private long lastRemoval = isRemote ? 1 : 0;
    private long settled;

    /// <summary>The number of misses since the start.</summary>
    public long Count => Volatile.Read(ref count);

    /// <summary>Whether the index may lack a change.</summary>
    public bool HasAny => Count > Volatile.Read(ref settled);

    /// <summary>Whether the index may still have a withdrawn article or post. It must not answer then.</summary>
    public bool HasRemoval => Volatile.Read(ref lastRemoval) > Volatile.Read(ref settled);

    /// <summary>Counts a miss.</summary>
    public void Add(bool isRemoval)
    {
        lock (counts)
        {
            if (isRemoval)
                lastRemoval = count + 1;
            count++;
        }
    }

    /// <summary>Notes that an export read is complete which began at this <see cref="Count"/>.</summary>
    public void Settle(long countAtStart) => Volatile.Write(ref settled, countAtStart);

    /// <summary>Repeats the indexing of an event during an outage. Returns false if it is left to the export.</summary>
    public async Task<bool> TryIndexAsync(
        Func<CancellationToken, Task> index,
        bool isRemoval,
        CancellationToken cancellation
    )
    {
        if (!isRemote)
        {
            await index(cancellation);
            return true;
        }
        using var timeout = new CancellationTokenSource(Patience, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation, timeout.Token);
        while (!limit.IsCancellationRequested)
        {
            try
            {
                await index(limit.Token);
                return true;
            }
            catch (Exception exception)
                when (exception is EngineUnavailableException or TimeoutException or OperationCanceledException)
            {
                await Task.Delay(Pause, time, limit.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
        Add(isRemoval);
        cancellation.ThrowIfCancellationRequested();
        return false;
    }
}
