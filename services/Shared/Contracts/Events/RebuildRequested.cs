namespace Broadsheet.Contracts;

/// <summary>
/// An operator wants a service to read all articles from Storage again, because its own data may be incomplete.
/// </summary>
[SentBy("Admin")]
public sealed record RebuildRequested
{
    /// <summary>Name of the service: <c>search</c> or <c>rendering</c>. Other services ignore the event.</summary>
    public required string Service { get; init; }

    /// <summary>Time at which the operator asked for the rebuild.</summary>
    public required DateTimeOffset RequestedAt { get; init; }
}
