using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Broadsheet.Contracts;

namespace Broadsheet.Gateway.Reads;

/// <summary>Counts names that strangers choose, in bounded memory. Counting a known name allocates nothing.</summary>
internal sealed class NameCounts
{
    private const int MaxNames = 5_000;

    private readonly ConcurrentDictionary<string, StrongBox<long>> counts = new(StringComparer.Ordinal);
    private int names;

    public void Count(ReadOnlySpan<char> name)
    {
        if (counts.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(name, out var count))
            Interlocked.Increment(ref count.Value);
        else if (Volatile.Read(ref names) < MaxNames)
        {
            Interlocked.Increment(ref names);
            Interlocked.Increment(ref counts.GetOrAdd(name.ToString(), static _ => new()).Value);
        }
    }

    /// <summary>
    /// The most frequent names. If it is full, it forgets the rarest, so that a flood does not end the count.
    /// </summary>
    public Dictionary<string, long> Report()
    {
        var ranked = counts
            .Select(name => (name.Key, Count: Volatile.Read(ref name.Value.Value)))
            .OrderByDescending(name => name.Count)
            .ToList();
        if (Volatile.Read(ref names) >= MaxNames)
        {
            foreach (var (name, _) in ranked.Skip(MaxNames / 5))
                counts.TryRemove(name, out _);
            Volatile.Write(ref names, counts.Count);
        }
        return ranked.Take(VisitCounts.MaxNames).ToDictionary();
    }
}
