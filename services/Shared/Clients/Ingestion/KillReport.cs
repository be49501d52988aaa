using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>
/// Progress of a kill: every service and process that had the article, and the time at which it removed it.
/// </summary>
public sealed record KillReport
{
    /// <summary>Names the killed article in <c>/api/articles/{id}</c>.</summary>
    public required string Id { get; init; }

    /// <summary>The kind of reason and the note for readers.</summary>
    public required KillNotice Kill { get; init; }

    /// <summary>The reason, which only editors see.</summary>
    public string? Reason { get; init; }

    /// <summary>The key or person that killed the article.</summary>
    public string? By { get; init; }

    /// <summary>Time of the kill.</summary>
    public required DateTimeOffset KilledAt { get; init; }

    /// <summary>Whether the article is gone everywhere.</summary>
    public bool IsComplete => Targets.All(target => target.State == RemovalTarget.Done);

    /// <summary>The messages that had left with the article; absent without Audience, or while it is down.</summary>
    public SentCount? Sent { get; init; }

    /// <summary>The places, in the order in which a kill reaches them.</summary>
    public required IReadOnlyList<RemovalTarget> Targets { get; init; }
}
