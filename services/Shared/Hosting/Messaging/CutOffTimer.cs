namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Limits the time for which a process without the broker serves content that it cannot verify. Nobody can tell such a
/// process from a dead one, so the kill report relies on this limit.
/// </summary>
public sealed class CutOffTimer(TimeProvider time)
{
    /// <summary>The limit.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    private const long Connected = long.MinValue;
    private long lostAt = time.GetTimestamp();

    /// <summary>Whether the process has been without the broker for longer than the limit.</summary>
    public bool IsExpired =>
        Volatile.Read(ref lostAt) is var since and not Connected && time.GetElapsedTime(since) > Limit;

    /// <summary>Starts the timer, unless it runs.</summary>
    public void OnBusLost() => Interlocked.CompareExchange(ref lostAt, time.GetTimestamp(), Connected);

    /// <summary>Stops the timer.</summary>
    public void OnBusRestored() => Volatile.Write(ref lostAt, Connected);
}
