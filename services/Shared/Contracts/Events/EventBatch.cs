namespace Broadsheet.Contracts;

/// <summary>
/// Several events of one type in one message, which costs the bus little more than a single event. Every consumer of
/// the type also consumes batches. A single event is sent without a batch. The names of this type and its member are
/// part of the wire format.
/// </summary>
/// <typeparam name="T">The kind.</typeparam>
public sealed record EventBatch<T>
    where T : class
{
    /// <summary>The events. Their order has no meaning.</summary>
    public required IReadOnlyList<T> Events { get; init; }
}
