namespace Broadsheet.Fetching;

/// <summary>
/// Keeps track of the hosts with too many polls under way, and of the servers that asked for a pause. A server is an
/// origin: scheme, host and port (RFC 9110 section 4.3.1).
/// </summary>
public sealed class HostThrottle(int maxPollsPerHost, TimeProvider time)
{
    private readonly Lock gate = new();
    private readonly Dictionary<string, int> pollCounts = [];
    private readonly Dictionary<string, DateTimeOffset> pauseEnds = [];

    /// <summary>Lists the hosts with so many polls under way that no other may begin.</summary>
    public IReadOnlyCollection<string> ListBusy()
    {
        lock (gate)
            return [.. pollCounts.Where(host => host.Value >= maxPollsPerHost).Select(host => host.Key)];
    }

    /// <summary>Counts a poll that begins.</summary>
    public void BeginRequest(string host)
    {
        lock (gate)
            pollCounts[host] = pollCounts.GetValueOrDefault(host) + 1;
    }

    /// <summary>
    /// Counts a poll that has ended. True if the host was at its limit, so that other polls may wait.
    /// </summary>
    public bool EndRequest(string host)
    {
        lock (gate)
        {
            var count = pollCounts[host];
            if (count == 1)
                pollCounts.Remove(host);
            else
                pollCounts[host] = count - 1;
            return count >= maxPollsPerHost;
        }
    }

    /// <summary>Pauses polls of a server until a given time. A later end that is already known stays.</summary>
    public void PauseUntil(Uri address, DateTimeOffset until)
    {
        var origin = GetOrigin(address);
        lock (gate)
            pauseEnds[origin] = pauseEnds.TryGetValue(origin, out var known) && known > until ? known : until;
    }

    /// <summary>The time until which the server of an address asked for a pause; null if it may be polled.</summary>
    public DateTimeOffset? FindPauseEnd(Uri address)
    {
        var origin = GetOrigin(address);
        lock (gate)
        {
            if (!pauseEnds.TryGetValue(origin, out var end))
                return null;
            if (end > time.GetUtcNow())
                return end;
            pauseEnds.Remove(origin);
            return null;
        }
    }

    private static string GetOrigin(Uri address) => address.GetLeftPart(UriPartial.Authority).ToLowerInvariant();
}
