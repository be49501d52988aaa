namespace Broadsheet.Stores.Documents;

/// <summary>Says where a record stores its <see cref="RecordLease{T}"/>, and for how long.</summary>
/// <param name="Duration">Time after the last renewal at which another process may take over.</param>
/// <param name="Read">Gets the name of the holder, or null, and the end of the lease.</param>
/// <param name="Write">Sets both.</param>
public sealed record LeaseTerms<T>(
    TimeSpan Duration,
    Func<T, (string? Holder, DateTimeOffset End)> Read,
    Func<T, string?, DateTimeOffset, T> Write
)
{
    /// <summary>Whether the work is still wanted. The lease ends when it is not.</summary>
    public Func<T, bool> IsWanted { get; init; } = _ => true;
}
