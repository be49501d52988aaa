using MassTransit;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Tracks whether events reach this process, and raises an event when that changes. A broker that is connected but
/// does not deliver counts as lost.
/// </summary>
public sealed partial class BusConnectionMonitor(ILogger<BusConnectionMonitor> logger) : IReceiveEndpointObserver
{
    private readonly Dictionary<Uri, (bool Ready, IReceiveEndpoint Endpoint)> queues = [];
    private readonly HashSet<Uri> expectedRestarts = [];
    private bool? connected;
    private volatile bool stopping;
    private volatile bool isStalled;
    private volatile TaskCompletionSource stall = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Whether all queues are connected and the broker delivers. False before the first connection.</summary>
    public bool IsConnected
    {
        get
        {
            lock (queues)
                return connected == true && !isStalled;
        }
    }

    /// <summary>Whether all queues are connected, but the broker does not deliver.</summary>
    public bool IsStalled
    {
        get
        {
            lock (queues)
                return connected == true && isStalled;
        }
    }

    /// <summary>Queues that are not connected now, although they were before or a connection was tried.</summary>
    internal IReadOnlyList<IReceiveEndpoint> DisconnectedQueues
    {
        get
        {
            lock (queues)
                return stopping ? [] : [.. queues.Values.Where(queue => !queue.Ready).Select(queue => queue.Endpoint)];
        }
    }

    /// <summary>Names of the queues that this process shares with others of its service.</summary>
    internal IReadOnlyList<string> DurableQueueNames
    {
        get
        {
            lock (queues)
                return
                [
                    .. queues
                        // The bus has an address of its own for answers, without a queue.
                        .Keys.Where(queue => !queue.Query.Contains("temporary=true", StringComparison.Ordinal))
                        .Select(queue => queue.AbsolutePath.Split('/')[^1])
                        .Where(name => !BusRegistration.BelongsToOneProcess(name)),
                ];
        }
    }

    /// <summary>
    /// Raised when all queues are connected, for the first time or again. Handlers must return at once.
    /// </summary>
    public event Action? Restored;

    /// <summary>
    /// Raised when a queue has lost its connection: events may be missed from now on. Handlers must return at once.
    /// </summary>
    public event Action? Lost;

    /// <summary>
    /// Waits for events to be published, but not through an outage. They then leave once the broker is back.
    /// </summary>
    public async Task WaitWhileConnectedAsync(Task publishing)
    {
        var lost = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Lost += OnLost;
        if (IsConnected)
            await Task.WhenAny(publishing, lost.Task);
        Lost -= OnLost;
        if (publishing.IsCompleted)
            await publishing;

        void OnLost() => lost.TrySetResult();
    }

    /// <summary>
    /// Waits for a consumer's events to be published, but not while the broker blocks publishers. The consumer then
    /// goes on, because its backlog may be the cause. Use it only for events whose loss a sweep or a reconnect repairs.
    /// </summary>
    public async Task WaitUnlessStalledAsync(Task publishing) => await await Task.WhenAny(publishing, stall.Task);

    Task IReceiveEndpointObserver.Ready(ReceiveEndpointReady ready) => UpdateQueueAsync(ready, true);

    Task IReceiveEndpointObserver.Faulted(ReceiveEndpointFaulted faulted) => UpdateQueueAsync(faulted, false);

    // Completed also counts as a loss. MassTransit reports nothing else when the broker closes a connection, or when
    // the first attempt reopens it.
    Task IReceiveEndpointObserver.Completed(ReceiveEndpointCompleted completed) => UpdateQueueAsync(completed, false);

    Task IReceiveEndpointObserver.Stopping(ReceiveEndpointStopping stopping)
    {
        lock (queues)
            this.stopping |= !expectedRestarts.Remove(stopping.InputAddress);
        return Task.CompletedTask;
    }

    /// <summary>
    /// Announces a restart of this queue, so that its next stop is not taken for the end of the process.
    /// </summary>
    internal void ExpectRestart(Uri queue)
    {
        lock (queues)
            expectedRestarts.Add(queue);
    }

    /// <summary>Takes the result of a <see cref="BrokerProbe"/>.</summary>
    internal void SetStalled(bool isStalledNow)
    {
        lock (queues)
        {
            var isChange = isStalled != isStalledNow && connected == true;
            if (isStalledNow)
                stall.TrySetResult();
            else if (isStalled)
                stall = new(TaskCreationOptions.RunContinuationsAsynchronously);
            isStalled = isStalledNow;
            if (!isChange || stopping)
                return;
        }
        if (isStalledNow)
        {
            Log.Stalled(logger);
            Lost?.Invoke();
        }
        else
        {
            Log.Restored(logger);
            Restored?.Invoke();
        }
    }

    private Task UpdateQueueAsync(ReceiveEndpointEvent change, bool ready)
    {
        var queue = change.InputAddress;
        if (stopping)
            return Task.CompletedTask;
        bool? wasConnected;
        bool isConnectedNow;
        lock (queues)
        {
            // Two Ready events in a row mean a reconnect whose loss was not reported.
            var isUnreportedReconnect = ready && queues.TryGetValue(queue, out var previous) && previous.Ready;
            queues[queue] = (ready, change.ReceiveEndpoint);
            wasConnected = isUnreportedReconnect ? false : connected;
            isConnectedNow = queues.Values.All(queue => queue.Ready);
            connected = isConnectedNow;
        }
        if (isConnectedNow && wasConnected != true && !isStalled)
        {
            if (wasConnected is not null)
                Log.Restored(logger);
            Restored?.Invoke();
        }
        else if (!isConnectedNow && wasConnected != false)
        {
            Log.Lost(logger);
            if (wasConnected is not null)
                Lost?.Invoke();
        }
        return Task.CompletedTask;
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Lost the connection to the broker; retrying until it answers"
        )]
        public static partial void Lost(ILogger logger);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "The broker is connected but delivers nothing; check its memory and disk alarms"
        )]
        public static partial void Stalled(ILogger logger);

        [LoggerMessage(Level = LogLevel.Information, Message = "Reconnected to the broker")]
        public static partial void Restored(ILogger logger);
    }
}
