namespace Broadsheet.Contracts;

/// <summary>
/// The states of all mirrors: which are switched on, and which can be reached. The newest event replaces all earlier
/// ones.
/// </summary>
[SentBy("Publication")]
public sealed record MirrorsChanged
{
    /// <summary>Every configured mirror.</summary>
    public required IReadOnlyList<Mirror> Mirrors { get; init; }

    /// <summary>
    /// The secret with which a gateway proves that it belongs to this site. Only the services know it.
    /// </summary>
    public required string Secret { get; init; }

    /// <summary>
    /// A number that grows with each change. It shows which event is newer if they arrive in the wrong order.
    /// </summary>
    public required long Revision { get; init; }

    /// <summary>Time of the change.</summary>
    public required DateTimeOffset ChangedAt { get; init; }
}
